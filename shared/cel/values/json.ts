import { PlainList } from './containers.ts'
import { MapValue, type Value } from './value.ts'

/**
 * Converts untyped JSON as the API server does for policies: integers become `int` and other numbers
 * `double`. Objects and arrays are wrapped, not copied. Large integers can be passed as bigints, and
 * undefined becomes null.
 */
export function fromJson(json: unknown): Value {
  switch (typeof json) {
    case 'string':
    case 'boolean':
    case 'bigint':
      return json
    case 'number':
      return Number.isInteger(json) && Math.abs(json) < 2 ** 63 ? BigInt(json) : json
    case 'object':
      if (json === null) return null
      return Array.isArray(json) ? new JsonList(json) : new JsonMap(json as Readonly<Record<string, unknown>>)
    default:
      return null
  }
}

class JsonList extends PlainList {
  override get isNative(): boolean {
    return true
  }

  readonly #json: readonly unknown[]

  constructor(json: readonly unknown[]) {
    super()
    this.#json = json
  }

  get size(): number {
    return this.#json.length
  }

  at(index: number): Value {
    return fromJson(this.#json[index])
  }
}

export class JsonMap extends MapValue {
  override get isNative(): boolean {
    return true
  }

  readonly #json: Readonly<Record<string, unknown>>

  constructor(json: Readonly<Record<string, unknown>>) {
    super()
    this.#json = json
  }

  get size(): number {
    return Object.keys(this.#json).length
  }

  get(key: Value): Value | undefined {
    // Ignore inherited properties such as `constructor`.
    if (typeof key !== 'string' || !Object.hasOwn(this.#json, key)) return undefined
    return fromJson(this.#json[key])
  }

  /** Follows nested objects without wrapping each one. Undefined if a key is missing or a parent is not an object. */
  getNested(path: readonly string[]): Value | undefined {
    let json: unknown = this.#json
    for (const key of path) {
      if (typeof json !== 'object' || json === null || Array.isArray(json) || !Object.hasOwn(json, key))
        return undefined
      json = (json as Readonly<Record<string, unknown>>)[key]
    }
    return fromJson(json)
  }

  keys(): Iterable<Value> {
    return Object.keys(this.#json)
  }
}
