import { getBase64Error, isInt64, maxJsonDepth } from '#shared/apiserver/go/index.ts'
import { type Fields, isMapping, ownValue } from '#shared/kube/index.ts'
import { type GoKind, goKind, goName, jsonKind } from './goTypes.ts'
import { type FieldProblem, undecodable, unknownField } from './problem.ts'
import { referenceOf } from './structural.ts'

/**
 * Simulates decoding a built-in kind, reporting the first type error and all unknown fields. Go type names
 * are derived from schema names, so named string and map types appear as their underlying type.
 */
export function findDecodeErrors(
  schemas: Fields,
  root: string,
  object: unknown,
  path = '',
): readonly FieldProblem[] {
  const decoder = new Decoder(schemas)
  decoder.decode(ownValue(schemas, root), root, object, {
    path,
    names: path === '' ? [] : path.split('.'),
    struct: '',
    depth: 0,
  })
  const { failure, unknown } = decoder
  return [...(failure === null ? [] : [failure]), ...unknown.map(unknownField)]
}

interface DecodeContext {
  /** Includes list indexes. */
  readonly path: string
  /** Field names only. */
  readonly names: readonly string[]
  /** The Go struct that declares the field. */
  readonly struct: string
  readonly depth: number
}

class Decoder {
  readonly #schemas: Fields
  readonly unknown: string[] = []
  failure: FieldProblem | null = null

  constructor(schemas: Fields) {
    this.#schemas = schemas
  }

  /** Null is valid for every type. */
  decode(rawSchema: unknown, schemaName: string, value: unknown, context: DecodeContext): void {
    if (value === null || value === undefined || context.depth > maxJsonDepth) return
    const { schema, name } = this.#resolve(rawSchema, schemaName)
    if (schema === null) return
    const kind = goKind(schema, name, item => this.#getGoType(item))
    if (kind.kind === 'anything') return
    if (kind.kind === 'own') this.#fail(kind.decode(value), context)
    else if (!isOfKind(kind, value)) this.#failTypeMismatch(kind.type, value, context)
    else if (kind.kind === 'bytes') this.#fail(getBase64Error(String(value)), context)
    else if (Array.isArray(value)) this.#decodeList(schema, value, context)
    else if (isMapping(value) && kind.kind === 'struct') this.#decodeStruct(schema, kind.name, value, context)
    else if (isMapping(value)) this.#decodeMap(schema, value, context)
  }

  #decodeStruct(schema: Fields, struct: string, value: Fields, context: DecodeContext): void {
    const declared = ownValue(schema, 'properties')
    const properties = isMapping(declared) ? declared : {}
    for (const [name, field] of Object.entries(value)) {
      const child = {
        path: context.path === '' ? name : `${context.path}.${name}`,
        names: [...context.names, name],
        struct,
        depth: context.depth + 1,
      }
      if (Object.hasOwn(properties, name)) this.decode(properties[name], '', field, child)
      else if (isMapping(declared)) this.unknown.push(child.path)
    }
  }

  #decodeMap(schema: Fields, value: Fields, context: DecodeContext): void {
    const additional = ownValue(schema, 'additionalProperties')
    for (const [name, field] of Object.entries(value))
      this.decode(additional, '', field, {
        ...context,
        path: `${context.path}.${name}`,
        depth: context.depth + 1,
      })
  }

  #decodeList(schema: Fields, value: readonly unknown[], context: DecodeContext): void {
    for (const [index, element] of value.entries())
      this.decode(ownValue(schema, 'items'), '', element, {
        ...context,
        path: `${context.path}[${index}]`,
        depth: context.depth + 1,
      })
  }

  /** Follows a chain of references. */
  #resolve(
    rawSchema: unknown,
    schemaName: string,
  ): { readonly schema: Fields | null; readonly name: string } {
    let [schema, name] = [rawSchema, schemaName]
    for (let steps = 0; steps < 10; steps += 1) {
      if (!isMapping(schema)) return { schema: null, name }
      const reference = referencedName(schema)
      if (reference === null) return { schema, name }
      name = reference
      schema = ownValue(this.#schemas, reference)
    }
    return { schema: null, name }
  }

  #getGoType(rawSchema: Fields): string {
    const { schema, name } = this.#resolve(rawSchema, '')
    if (schema === null) return 'interface {}'
    const kind = goKind(schema, name, item => this.#getGoType(item))
    return kind.kind === 'own' ? goName(name) : kind.kind === 'anything' ? 'interface {}' : kind.type
  }

  #failTypeMismatch(type: string, value: unknown, context: DecodeContext): void {
    const isInvalidInteger = typeof value === 'number' && /^u?int/.test(type)
    const actual = isInvalidInteger ? `number ${value}` : jsonKind(value)
    const target =
      context.struct === ''
        ? `Go value of type ${type}`
        : `Go struct field ${context.struct}.${context.names.join('.')} of type ${type}`
    this.#fail(`json: cannot unmarshal ${actual} into ${target}`, context)
  }

  #fail(message: string | null, context: DecodeContext): void {
    if (message !== null) this.failure ??= undecodable(context.path, message)
  }
}

function isOfKind(kind: Exclude<GoKind, { kind: 'own' | 'anything' }>, value: unknown): boolean {
  switch (kind.kind) {
    case 'text':
    case 'bytes':
      return typeof value === 'string'
    case 'boolean':
      return typeof value === 'boolean'
    case 'number':
      return typeof value === 'number' || typeof value === 'bigint'
    case 'integer': {
      if (typeof value === 'bigint') return value === BigInt.asIntN(64, value) && kind.type === 'int64'
      if (typeof value !== 'number' || !isInt64(value)) return false
      return kind.type !== 'int32' || (value >= -(2 ** 31) && value < 2 ** 31)
    }
    case 'list':
      return Array.isArray(value)
    case 'map':
    case 'struct':
      return isMapping(value)
  }
}

function referencedName(schema: Fields): string | null {
  return referenceOf(schema)?.split('/').at(-1) ?? null
}
