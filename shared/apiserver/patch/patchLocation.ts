import { isMapping, isScalar, maxJsonDepth } from '#shared/kube/index.ts'

export class PatchError extends Error {
  /** Whether the error is a failed `test` operation. */
  readonly isTestFailure: boolean

  constructor(message: string, isTestFailure = false) {
    super(message)
    this.isTestFailure = isTestFailure
  }
}

export const isPatchError = (error: unknown): error is PatchError => error instanceof PatchError

/** Mutable JSON. Objects have no prototype. */
export type JsonNode = null | boolean | number | bigint | string | JsonNode[] | ObjectNode
interface ObjectNode {
  [name: string]: JsonNode
}

/** Deep-copies a value, converting non-JSON values to null. */
export function cloneNode(value: unknown, depth = 0): JsonNode {
  if (Array.isArray(value))
    return depth > maxJsonDepth ? null : value.map(element => cloneNode(element, depth + 1))
  if (isMapping(value)) {
    const copy: ObjectNode = Object.create(null)
    if (depth > maxJsonDepth) return copy
    for (const [name, field] of Object.entries(value)) copy[name] = cloneNode(field, depth + 1)
    return copy
  }
  return isScalar(value) ? value : null
}

/** The object key or array index that a JSON pointer refers to. Error messages match the API server's. */
export class PatchLocation {
  readonly #container: JsonNode[] | ObjectNode
  readonly key: string

  constructor(container: JsonNode[] | ObjectNode, key: string) {
    this.#container = container
    this.key = key
  }

  /** Returns the error for an invalid array index, or null. A missing object key is not an error. */
  getIndexError(): string | null {
    return Array.isArray(this.#container) ? resolveIndex(this.key, this.#container.length).error : null
  }

  /** Undefined for a key that is not set. */
  get(): JsonNode | undefined {
    const container = this.#container
    if (!Array.isArray(container)) return Object.hasOwn(container, this.key) ? container[this.key] : undefined
    return container[this.#requireIndex(container)]
  }

  /** Overwrites an array element or sets an object key. */
  set(value: JsonNode): void {
    if (Array.isArray(this.#container)) this.#container[this.#requireIndex(this.#container)] = value
    else this.#container[this.key] = value
  }

  /** Inserts an array element or sets an object key. */
  add(value: JsonNode): void {
    const container = this.#container
    if (!Array.isArray(container)) {
      container[this.key] = value
      return
    }
    if (this.key === '-') {
      container.push(value)
      return
    }
    const index = atoi(this.key)
    if (typeof index === 'string')
      throw new PatchError(`value was not a proper array index: '${this.key}': ${index}`)
    const slotCount = container.length + 1
    if (index >= slotCount || index < -slotCount) throw new PatchError(invalidIndexMessage(index))
    container.splice(index < 0 ? index + slotCount : index, 0, value)
  }

  remove(): void {
    const container = this.#container
    if (Array.isArray(container)) {
      container.splice(this.#requireIndex(container), 1)
      return
    }
    if (!Object.hasOwn(container, this.key))
      throw new PatchError(`Unable to remove nonexistent key: ${this.key}: missing value`)
    delete container[this.key]
  }

  #requireIndex(list: readonly JsonNode[]): number {
    const { index, error } = resolveIndex(this.key, list.length)
    if (error !== null) throw new PatchError(error)
    return index
  }
}

const invalidIndexMessage = (index: number): string =>
  `Unable to access invalid index: ${index}: invalid index referenced`

function resolveIndex(
  key: string,
  length: number,
): { readonly index: number; readonly error: string | null } {
  const index = atoi(key)
  if (typeof index === 'string') return { index: 0, error: index }
  if (index >= length || index < -length) return { index: 0, error: invalidIndexMessage(index) }
  return { index: index < 0 ? index + length : index, error: null }
}

/** Parses like Go's `strconv.Atoi`. Returns the error message on failure. */
function atoi(text: string): number | string {
  if (!/^[+-]?[0-9]+$/.test(text)) return `strconv.Atoi: parsing ${JSON.stringify(text)}: invalid syntax`
  const value = text.length > 20 ? null : BigInt(text.replace(/^\+/, ''))
  if (value === null || value !== BigInt.asIntN(64, value))
    return `strconv.Atoi: parsing "${text}": value out of range`
  return Number(value)
}

/** Returns null if a parent is missing. Text before the first `/` is ignored. */
export function resolvePointer(document: JsonNode, path: string): PatchLocation | null {
  const parts = path.split('/')
  if (parts.length < 2) return null
  let parent = asContainer(document)
  for (const part of parts.slice(1, -1)) {
    if (parent === null) return null
    const location = new PatchLocation(parent, decodeKey(part))
    if (location.getIndexError() !== null) return null
    parent = asContainer(location.get())
  }
  return parent === null ? null : new PatchLocation(parent, decodeKey(parts.at(-1) ?? ''))
}

const asContainer = (node: JsonNode | undefined): JsonNode[] | ObjectNode | null =>
  typeof node === 'object' && node !== null ? node : null

/** `~1` is `/` and `~0` is `~`, read from left to right. */
const decodeKey = (part: string): string => part.replace(/~[01]/g, code => (code === '~1' ? '/' : '~'))
