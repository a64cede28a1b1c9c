import { isInt64 } from '#shared/apiserver/go/index.ts'
import { getOrCreate } from '#shared/async/index.ts'
import { isEqual, isMapping, maxJsonDepth, ownValue } from '#shared/kube/index.ts'
import type { StructuralSchema } from './structuralSchema.ts'

/** Pairs a value with its old value for CRD validation ratcheting. Source: `pkg/cel/common/equality.go`. */
export class Correlation {
  readonly value: unknown
  readonly old: unknown
  readonly #schema: StructuralSchema
  readonly #depth: number
  readonly #children = new Map<string | number, Correlation | null>()
  #isUnchanged: boolean | undefined
  #oldByKey: ReadonlyMap<string, unknown> | undefined

  constructor(value: unknown, old: unknown, schema: StructuralSchema, depth = 0) {
    this.value = value
    this.old = old
    this.#schema = schema
    this.#depth = depth
  }

  /** Whether the value is unchanged. Element order is ignored in lists of type `map`. */
  get isUnchanged(): boolean {
    this.#isUnchanged ??= this.#compare()
    return this.#isUnchanged
  }

  #compare(): boolean {
    const { value, old } = this
    if (value === null || value === undefined || old === null || old === undefined)
      return (value ?? null) === (old ?? null)
    if (this.#depth > maxJsonDepth) return false
    if (Array.isArray(value) && Array.isArray(old)) {
      if (value.length !== old.length) return false
      if (this.#schema.listType !== 'map') return isEqual(value, old)
      return value.every((_, index) => this.index(index)?.isUnchanged === true)
    }
    if (isMapping(value) && isMapping(old)) {
      const names = Object.keys(value)
      return (
        names.length === Object.keys(old).length && names.every(name => this.key(name)?.isUnchanged === true)
      )
    }
    return isEqual(value, old)
  }

  /** Returns null unless both values have the field. */
  key(name: string): Correlation | null {
    return getOrCreate(this.#children, name, () => {
      if (!isMapping(this.value) || !isMapping(this.old)) return null
      if (!Object.hasOwn(this.value, name) || !Object.hasOwn(this.old, name)) return null
      const schema = this.#schema.properties.get(name) ?? this.#schema.additional ?? null
      return schema === null
        ? null
        : new Correlation(ownValue(this.value, name), ownValue(this.old, name), schema, this.#depth + 1)
    })
  }

  /** Returns null if no old element has the same key. Sets and atomic lists never correlate. */
  index(index: number): Correlation | null {
    return getOrCreate(this.#children, index, () => {
      if (!Array.isArray(this.value) || !Array.isArray(this.old) || this.#schema.items === null) return null
      if (this.#schema.listType !== 'map') return null
      this.#oldByKey ??= indexByKey(this.old, this.#schema.listKeys)
      const key = keyOf(this.value[index], this.#schema.listKeys)
      const old = key === null ? undefined : this.#oldByKey.get(key)
      return old === undefined
        ? null
        : new Correlation(this.value[index], old, this.#schema.items, this.#depth + 1)
    })
  }
}

/** The first element wins if keys are duplicated. */
export function indexByKey(
  list: readonly unknown[],
  keyFields: readonly string[],
): ReadonlyMap<string, unknown> {
  const elements = new Map<string, unknown>()
  for (const element of list) {
    const key = keyOf(element, keyFields)
    if (key !== null && !elements.has(key)) elements.set(key, element)
  }
  return elements
}

/** Returns null unless the element is an object with a scalar in every key field. */
export function keyOf(element: unknown, keyFields: readonly string[]): string | null {
  if (!isMapping(element) || keyFields.length === 0) return null
  const parts: string[] = []
  for (const key of keyFields) {
    const value = ownValue(element, key)
    if (typeof value === 'string' || typeof value === 'boolean') parts.push(JSON.stringify(value))
    else if (typeof value === 'bigint') parts.push(`${value}`)
    else if (typeof value === 'number') parts.push(isInt64(value) ? `${value}` : `${value}f`)
    else return null
  }
  return parts.join('\0')
}
