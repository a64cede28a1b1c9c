import { deepest } from '#shared/apiserver/go/index.ts'
import { isMapping } from '#shared/kube/index.ts'

export class PatchError extends Error {
  /** Whether the error is a failed `test` operation. */
  readonly isTest: boolean

  constructor(message: string, isTest = false) {
    super(message)
    this.isTest = isTest
  }
}

export const isPatchError = (error: unknown): error is PatchError => error instanceof PatchError

/** Mutable JSON. Objects have no prototype. */
export type Node = null | boolean | number | bigint | string | Node[] | Members
interface Members {
  [name: string]: Node
}

/** Deep-copies a value, converting non-JSON values to null. */
export function copyOf(value: unknown, depth = 0): Node {
  if (Array.isArray(value)) return depth > deepest ? null : value.map(element => copyOf(element, depth + 1))
  if (isMapping(value)) {
    const copy: Members = Object.create(null)
    if (depth > deepest) return copy
    for (const [name, field] of Object.entries(value)) copy[name] = copyOf(field, depth + 1)
    return copy
  }
  switch (typeof value) {
    case 'boolean':
    case 'string':
    case 'number':
    case 'bigint':
      return value
    default:
      return null
  }
}

/** An object key or array index that a JSON pointer refers to. */
export class Place {
  readonly #container: Node[] | Members
  readonly key: string

  constructor(container: Node[] | Members, key: string) {
    this.#container = container
    this.key = key
  }

  /** Returns the error for an invalid array index, or null. A missing object key is not an error. */
  missing(): string | null {
    return Array.isArray(this.#container) ? existing(this.key, this.#container.length).why : null
  }

  /** Undefined for a key that is not set. */
  get(): Node | undefined {
    const container = this.#container
    if (!Array.isArray(container)) return Object.hasOwn(container, this.key) ? container[this.key] : undefined
    return container[this.#index(container)]
  }

  /** Overwrites an array element or sets an object key. */
  set(value: Node): void {
    if (Array.isArray(this.#container)) this.#container[this.#index(this.#container)] = value
    else this.#container[this.key] = value
  }

  /** Inserts an array element or sets an object key. */
  add(value: Node): void {
    const container = this.#container
    if (!Array.isArray(container)) {
      container[this.key] = value
      return
    }
    if (this.key === '-') {
      container.push(value)
      return
    }
    const index = wholeNumber(this.key)
    if (typeof index === 'string')
      throw new PatchError(`value was not a proper array index: '${this.key}': ${index}`)
    const places = container.length + 1
    if (index >= places || index < -places) throw new PatchError(outside(index))
    container.splice(index < 0 ? index + places : index, 0, value)
  }

  remove(): void {
    const container = this.#container
    if (Array.isArray(container)) {
      container.splice(this.#index(container), 1)
      return
    }
    if (!Object.hasOwn(container, this.key))
      throw new PatchError(`Unable to remove nonexistent key: ${this.key}: missing value`)
    delete container[this.key]
  }

  #index(list: readonly Node[]): number {
    const { index, why } = existing(this.key, list.length)
    if (why !== null) throw new PatchError(why)
    return index
  }
}

const outside = (index: number): string =>
  `Unable to access invalid index: ${index}: invalid index referenced`

function existing(key: string, length: number): { readonly index: number; readonly why: string | null } {
  const index = wholeNumber(key)
  if (typeof index === 'string') return { index: 0, why: index }
  if (index >= length || index < -length) return { index: 0, why: outside(index) }
  return { index: index < 0 ? index + length : index, why: null }
}

/** Parses like Go's `strconv.Atoi`. Returns the error message on failure. */
function wholeNumber(text: string): number | string {
  if (!/^[+-]?[0-9]+$/.test(text)) return `strconv.Atoi: parsing ${JSON.stringify(text)}: invalid syntax`
  const value = text.length > 20 ? null : BigInt(text.replace(/^\+/, ''))
  if (value === null || value !== BigInt.asIntN(64, value))
    return `strconv.Atoi: parsing "${text}": value out of range`
  return Number(value)
}

/** Returns null if a parent is missing. Text before the first `/` is ignored. */
export function placeAt(document: Node, path: string): Place | null {
  const parts = path.split('/')
  if (parts.length < 2) return null
  let at = container(document)
  for (const part of parts.slice(1, -1)) {
    if (at === null) return null
    const place = new Place(at, decodeKey(part))
    if (place.missing() !== null) return null
    at = container(place.get())
  }
  return at === null ? null : new Place(at, decodeKey(parts.at(-1) ?? ''))
}

const container = (node: Node | undefined): Node[] | Members | null =>
  typeof node === 'object' && node !== null ? node : null

/** `~1` is `/` and `~0` is `~`, read from left to right. */
const decodeKey = (part: string): string => part.replace(/~[01]/g, code => (code === '~1' ? '/' : '~'))
