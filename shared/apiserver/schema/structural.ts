import { type Fields, isMapping, type Json, ownValue } from '#shared/kube/index.ts'

/** A structural schema node for pruning, defaulting and validation. Children are parsed lazily. */
export interface Structural {
  readonly json: Fields
  /** The referenced schema's name, or empty for an inline schema. */
  readonly name: string
  readonly type: string
  readonly isNullable: boolean
  readonly isIntOrString: boolean
  readonly preservesUnknown: boolean
  readonly isEmbeddedResource: boolean
  readonly listType: string
  readonly listKeys: readonly string[]
  readonly mapType: string
  /** A null default counts as no default. */
  readonly default: Json | undefined
  readonly properties: PropertySchemas
  /** Undefined if `additionalProperties` is unset, and null if it is a boolean. */
  readonly additional: Structural | null | undefined
  readonly items: Structural | null
  readonly rules: readonly ValidationRule[]
  readonly allOf: readonly Structural[]
}

export interface PropertySchemas {
  readonly names: readonly string[]
  get(name: string): Structural | undefined
}

/** A rule of `x-kubernetes-validations`. */
export interface ValidationRule {
  readonly rule: string
  readonly message: string
  readonly messageExpression: string
  readonly reason: string
  readonly fieldPath: string
  readonly hasOptionalOldSelf: boolean
}
export type Resolve = (reference: string) => unknown

/** Parses a CRD schema, or an OpenAPI schema if `resolve` is given. Tolerates malformed input. */
export function readStructural(json: unknown, resolve: Resolve = () => undefined): Structural {
  const { fields, name } = followReferences(isMapping(json) ? json : {}, resolve)
  return new Node(fields, name, resolve)
}

/** Follows a chain of references to the final schema. */
function followReferences(
  json: Fields,
  resolve: Resolve,
): { readonly fields: Fields; readonly name: string } {
  let fields = json
  let name = ''
  for (let steps = 0; steps < 10; steps += 1) {
    const reference = referenceOf(fields)
    if (reference === null) return { fields, name }
    const target = resolve(reference)
    if (!isMapping(target)) return { fields: {}, name }
    fields = target
    name = reference.slice(reference.lastIndexOf('/') + 1)
  }
  return { fields, name }
}

export function referenceOf(json: Fields): string | null {
  const allOf = ownValue(json, 'allOf')
  const [soleSchema] = Array.isArray(allOf) && allOf.length === 1 ? allOf : []
  const reference =
    ownValue(json, '$ref') ?? (isMapping(soleSchema) ? ownValue(soleSchema, '$ref') : undefined)
  return typeof reference === 'string' ? reference : null
}

class Node implements Structural {
  readonly json: Fields
  readonly name: string
  readonly #resolve: Resolve
  #properties: PropertySchemas | undefined
  #additional: { readonly value: Structural | null | undefined } | undefined
  #items: { readonly value: Structural | null } | undefined
  #rules: readonly ValidationRule[] | undefined
  #allOf: readonly Structural[] | undefined

  constructor(json: Fields, name: string, resolve: Resolve) {
    this.json = json
    this.name = name
    this.#resolve = resolve
  }

  #getString(name: string): string {
    const value = ownValue(this.json, name)
    return typeof value === 'string' ? value : ''
  }

  #isSet(name: string): boolean {
    return ownValue(this.json, name) === true
  }

  #read(json: unknown): Structural {
    return readStructural(json, this.#resolve)
  }

  get type(): string {
    return this.#getString('type')
  }

  get isNullable(): boolean {
    return this.#isSet('nullable')
  }

  get isIntOrString(): boolean {
    return this.#isSet('x-kubernetes-int-or-string')
  }

  get preservesUnknown(): boolean {
    return this.#isSet('x-kubernetes-preserve-unknown-fields')
  }

  get isEmbeddedResource(): boolean {
    return this.#isSet('x-kubernetes-embedded-resource')
  }

  get listType(): string {
    return this.#getString('x-kubernetes-list-type')
  }

  get listKeys(): readonly string[] {
    const keys = ownValue(this.json, 'x-kubernetes-list-map-keys')
    return Array.isArray(keys) ? keys.filter(key => typeof key === 'string') : []
  }

  get mapType(): string {
    return this.#getString('x-kubernetes-map-type')
  }

  get default(): Json | undefined {
    return (ownValue(this.json, 'default') ?? undefined) as Json | undefined
  }

  get properties(): PropertySchemas {
    this.#properties ??= this.#readProperties()
    return this.#properties
  }

  #readProperties(): PropertySchemas {
    const properties = ownValue(this.json, 'properties')
    const declared = isMapping(properties) ? properties : {}
    const cache = new Map<string, Structural | undefined>()
    const read = (name: string): Structural | undefined => {
      const json = ownValue(declared, name)
      return isMapping(json) ? this.#read(json) : undefined
    }
    return {
      names: Object.keys(declared),
      get: name => {
        if (!cache.has(name)) cache.set(name, read(name))
        return cache.get(name)
      },
    }
  }

  get additional(): Structural | null | undefined {
    if (this.#additional === undefined) {
      const json = ownValue(this.json, 'additionalProperties')
      const value = isMapping(json) ? this.#read(json) : json === true || json === false ? null : undefined
      this.#additional = { value }
    }
    return this.#additional.value
  }

  get items(): Structural | null {
    if (this.#items === undefined) {
      const json = ownValue(this.json, 'items')
      this.#items = { value: isMapping(json) ? this.#read(json) : null }
    }
    return this.#items.value
  }

  get rules(): readonly ValidationRule[] {
    this.#rules ??= readRules(ownValue(this.json, 'x-kubernetes-validations'))
    return this.#rules
  }

  get allOf(): readonly Structural[] {
    if (this.#allOf === undefined) {
      const allOf = ownValue(this.json, 'allOf')
      this.#allOf = Array.isArray(allOf) ? allOf.filter(isMapping).map(json => this.#read(json)) : []
    }
    return this.#allOf
  }
}

function readRules(json: unknown): readonly ValidationRule[] {
  if (!Array.isArray(json)) return []
  return json.filter(isMapping).map(fields => {
    const getString = (name: string): string => {
      const value = ownValue(fields, name)
      return typeof value === 'string' ? value : ''
    }
    return {
      rule: getString('rule'),
      message: getString('message'),
      messageExpression: getString('messageExpression'),
      reason: getString('reason'),
      fieldPath: getString('fieldPath'),
      hasOptionalOldSelf: ownValue(fields, 'optionalOldSelf') === true,
    }
  })
}
