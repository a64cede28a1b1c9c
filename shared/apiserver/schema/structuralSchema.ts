import {
  type Fields,
  fieldsOf,
  isMapping,
  type Json,
  listOf,
  maxJsonDepth,
  ownValue,
  referenceOf,
  stringOf,
  stringsOf,
} from '#shared/kube/index.ts'
import type { FieldProblem } from './problem.ts'

/** A rule of `x-kubernetes-validations`. */
export interface ValidationRule {
  readonly rule: string
  readonly message: string
  readonly messageExpression: string
  readonly reason: string
  readonly fieldPath: string
  readonly hasOptionalOldSelf: boolean
}
export type RefResolver = (reference: string) => unknown

/** Parses a CRD schema, or an OpenAPI schema if `resolve` is given. Tolerates malformed input. */
export function readStructural(json: unknown, resolve: RefResolver = () => undefined): StructuralSchema {
  let fields = fieldsOf(json)
  let name = ''
  for (let refDepth = 0; refDepth < 10; refDepth += 1) {
    const reference = referenceOf(fields)
    if (reference === null) break
    const target = resolve(reference)
    fields = fieldsOf(target)
    name = isMapping(target) ? lastSegment(reference) : ''
  }
  return new StructuralSchema(fields, name, resolve)
}

const lastSegment = (reference: string): string => reference.slice(reference.lastIndexOf('/') + 1)

export const createResolver =
  (schemas: Fields): RefResolver =>
  reference =>
    ownValue(schemas, lastSegment(reference))

/** A structural schema node for decoding, pruning, defaulting and validation. Children are parsed lazily. */
export class StructuralSchema {
  readonly json: Fields
  /** The referenced schema's name, or empty for an inline schema. */
  readonly name: string
  readonly type: string
  readonly isNullable: boolean
  readonly preservesUnknown: boolean
  readonly isEmbeddedResource: boolean
  readonly listType: string
  readonly listKeys: readonly string[]
  readonly mapType: string
  /** A null default counts as no default. */
  readonly default: Json | undefined
  readonly properties: { readonly names: readonly string[]; get(name: string): StructuralSchema | undefined }
  readonly #resolve: RefResolver
  readonly #children = new Map<Fields, StructuralSchema>()

  constructor(json: Fields, name: string, resolve: RefResolver) {
    this.json = json
    this.name = name
    this.#resolve = resolve
    this.type = stringOf(json.type)
    this.isNullable = json.nullable === true
    this.preservesUnknown = json['x-kubernetes-preserve-unknown-fields'] === true
    this.isEmbeddedResource = json['x-kubernetes-embedded-resource'] === true
    this.listType = stringOf(json['x-kubernetes-list-type'])
    this.listKeys = stringsOf(json['x-kubernetes-list-map-keys'])
    this.mapType = stringOf(json['x-kubernetes-map-type'])
    this.default = (json.default ?? undefined) as Json | undefined
    const properties = fieldsOf(json.properties)
    this.properties = {
      names: Object.keys(properties),
      get: field => this.#child(ownValue(properties, field)),
    }
  }

  /** Undefined if `additionalProperties` is unset, and null if it is a boolean. */
  get additional(): StructuralSchema | null | undefined {
    const json = this.json.additionalProperties
    return typeof json === 'boolean' ? null : this.#child(json)
  }

  get items(): StructuralSchema | null {
    return this.#child(this.json.items) ?? null
  }

  get allOf(): readonly StructuralSchema[] {
    return listOf(this.json.allOf).flatMap(json => this.#child(json) ?? [])
  }

  get rules(): readonly ValidationRule[] {
    return listOf(this.json['x-kubernetes-validations']).filter(isMapping).map(readRule)
  }

  #child(json: unknown): StructuralSchema | undefined {
    if (!isMapping(json)) return undefined
    if (!this.#children.has(json)) this.#children.set(json, readStructural(json, this.#resolve))
    return this.#children.get(json)
  }
}

const readRule = (rule: Fields): ValidationRule => ({
  rule: stringOf(rule.rule),
  message: stringOf(rule.message),
  messageExpression: stringOf(rule.messageExpression),
  reason: stringOf(rule.reason),
  fieldPath: stringOf(rule.fieldPath),
  hasOptionalOldSelf: rule.optionalOldSelf === true,
})

/** The root path is the empty string. */
export const childPath = (path: string, name: string): string => (path === '' ? name : `${path}.${name}`)

/** Runs a check on every list and object that has a schema, parents first. */
export function checkCollections(
  root: unknown,
  rootSchema: StructuralSchema,
  check: (value: object, schema: StructuralSchema, path: string) => Iterable<FieldProblem>,
  rootPath = '',
): readonly FieldProblem[] {
  const problems: FieldProblem[] = []
  const visit = (
    value: unknown,
    schema: StructuralSchema | null | undefined,
    path: string,
    depth: number,
  ) => {
    if (!schema || depth > maxJsonDepth || typeof value !== 'object' || value === null) return
    for (const problem of check(value, schema, path)) problems.push(problem)
    const isList = Array.isArray(value)
    for (const [key, child] of Object.entries(value)) {
      const property = isList ? undefined : schema.properties.get(key)
      if (property) visit(child, property, childPath(path, key), depth + 1)
      else visit(child, isList ? schema.items : schema.additional, `${path}[${key}]`, depth + 1)
    }
  }
  visit(root, rootSchema, rootPath, 0)
  return problems
}
