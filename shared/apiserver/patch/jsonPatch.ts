import { jsonByteSize, unmarshalError } from '#shared/apiserver/go/index.ts'
import { isEqual, type Json, textAt } from '#shared/kube/index.ts'
import {
  cloneNode,
  isPatchError,
  type JsonNode,
  PatchError,
  type PatchLocation,
  resolvePointer,
} from './patchLocation.ts'
import type { PatchOptions, PatchResult } from './result.ts'

/** The API server's default limit on the total size of `copy` operations in one patch. */
const maxCopyBytes = 3 * 1024 * 1024

/**
 * Applies a JSON patch like evanphx/json-patch v4, which the API server uses: `replace` adds a missing key,
 * `add` fails on a missing parent, and negative indexes count from the end. Errors use the library's
 * messages, without the API server's prefix.
 */
export function applyJsonPatch(
  document: Json,
  patch: readonly unknown[],
  { ignoreTestFailure = false }: PatchOptions = {},
): PatchResult {
  const operations: Operation[] = []
  for (const element of patch) {
    const operation = readOperation(element)
    if (typeof operation === 'string') return { type: 'undecodable', message: operation }
    operations.push(operation)
  }
  const patcher = new Patcher(document, ignoreTestFailure)
  try {
    for (const operation of operations) patcher.apply(operation)
  } catch (error) {
    if (!isPatchError(error)) throw error
    if (error.isTestFailure && ignoreTestFailure) return { type: 'patched', document }
    return { type: 'failed', message: error.message }
  }
  return { type: 'patched', document: patcher.document }
}

/** Returns the patch's operations, or an error message like that of Go's JSON decoder. */
export function decodePatch(
  patch: readonly unknown[] | { readonly text: string },
): readonly unknown[] | string {
  if (Array.isArray(patch)) return patch
  try {
    const value: unknown = JSON.parse(textAt(patch, 'text')) ?? []
    return Array.isArray(value) ? value : unmarshalError(value, 'jsonpatch.Patch')
  } catch {
    return 'the patch is not valid JSON'
  }
}

type Operation = ReadonlyMap<string, unknown>

/** Returns an error message if the element is not an operation. */
function readOperation(element: unknown): Operation | string {
  if (element === null || element === undefined) return new Map()
  if (typeof element !== 'object' || Array.isArray(element))
    return unmarshalError(element, 'jsonpatch.Operation')
  return new Map(Object.entries(element))
}

const missingValueMessage = 'missing value'

class Patcher {
  /** True for mutating policies, which set `ignoreTestFailure`. Webhook patches treat null as absent. */
  readonly #nullIsValue: boolean
  #document: JsonNode
  #copiedBytes = 0

  constructor(document: Json, nullIsValue: boolean) {
    this.#document = cloneNode(document)
    this.#nullIsValue = nullIsValue
  }

  get document(): Json {
    return this.#document
  }

  apply(operation: Operation): void {
    const kind = operation.get('op')
    if (kind === 'add') this.#add(operation)
    else if (kind === 'remove') this.#remove(operation)
    else if (kind === 'replace') this.#replace(operation)
    else if (kind === 'move') this.#move(operation)
    else if (kind === 'test') this.#test(operation)
    else if (kind === 'copy') this.#copy(operation)
    else throw new PatchError(`Unexpected kind: ${typeof kind === 'string' ? kind : 'unknown'}`)
  }

  #add(operation: Operation): void {
    const path = readPointer(operation, 'path', `add operation failed to decode path: ${missingValueMessage}`)
    const location = this.#resolve('add', path, `doc is missing path: "${path}"`)
    withErrorPrefix(`error in add for path: '${path}'`, () => location.add(readValue(operation)))
  }

  #remove(operation: Operation): void {
    const path = readPointer(
      operation,
      'path',
      `remove operation failed to decode path: ${missingValueMessage}`,
    )
    const location = this.#resolve('remove', path, `doc is missing path: "${path}"`)
    withErrorPrefix(`error in remove for path: '${path}'`, () => location.remove())
  }

  #replace(operation: Operation): void {
    const path = readPointer(operation, 'path', 'replace operation failed to decode path: ')
    if (path === '') {
      this.#replaceRoot(operation)
      return
    }
    const location = this.#resolve('replace', path, `doc is missing path: ${path}`)
    if (location.getIndexError() !== null)
      throw new PatchError(
        `replace operation does not apply: doc is missing key: ${path}: ${missingValueMessage}`,
      )
    location.set(readValue(operation))
  }

  #replaceRoot(operation: Operation): void {
    const value = operation.get('value')
    if (value === undefined)
      throw new PatchError('runtime error: invalid memory address or nil pointer dereference')
    if (typeof value !== 'object' || (value === null && !this.#nullIsValue))
      throw new PatchError('replace operation value must be object or array: %!w(<nil>)')
    this.#document = readValue(operation)
  }

  #move(operation: Operation): void {
    const from = readPointer(operation, 'from', 'move operation failed to decode from: ')
    const source = this.#resolve('move', from, `doc is missing from path: ${from}`)
    const value = withErrorPrefix(`error in move for path: '${source.key}'`, () => {
      const moved = source.get()
      source.remove()
      return moved
    })
    const path = readPointer(operation, 'path', 'move operation failed to decode path: ')
    const location = this.#resolve('move', path, `doc is missing destination path: ${path}`)
    withErrorPrefix(`error in move for path: '${path}'`, () => location.add(value ?? null))
  }

  #copy(operation: Operation): void {
    const from = readPointer(operation, 'from', 'copy operation failed to decode from: ')
    const source = this.#resolve('copy', from, `doc is missing from path: ${from}`)
    const value = withErrorPrefix(`error in copy for from: '${from}'`, () => source.get()) ?? null
    const path = readPointer(
      operation,
      'path',
      `copy operation failed to decode path: ${missingValueMessage}`,
    )
    const location = this.#resolve('copy', path, `doc is missing destination path: ${path}`)
    if (value !== null) this.#copiedBytes += jsonByteSize(value)
    if (this.#copiedBytes > maxCopyBytes)
      throw new PatchError(
        `Unable to complete the copy, the accumulated size increase of copy is ${this.#copiedBytes}, exceeding the limit ${maxCopyBytes}`,
      )
    withErrorPrefix('error while adding value during copy', () => location.add(cloneNode(value)))
  }

  #test(operation: Operation): void {
    const path = readPointer(operation, 'path', 'test operation failed to decode path: ')
    const testError = new PatchError(`testing value ${path} failed: test failed`, true)
    const expected = operation.get('value')
    if (path === '') {
      if (!isEqual(this.#document, expected)) throw testError
      return
    }
    const location = this.#resolve('test', path, `is missing path: ${path}`)
    const actual = withErrorPrefix(`error in test for path: '${path}'`, () => location.get())
    // Testing for null passes on a null or missing field in a webhook patch, but never in a policy patch.
    const expectsAbsent = expected === undefined || (expected === null && !this.#nullIsValue)
    if (
      actual === undefined || actual === null ? !expectsAbsent : expectsAbsent || !isEqual(actual, expected)
    )
      throw testError
  }

  #resolve(kind: string, path: string, detail: string): PatchLocation {
    const location = resolvePointer(this.#document, path)
    if (location === null)
      throw new PatchError(`${kind} operation does not apply: ${detail}: ${missingValueMessage}`)
    return location
  }
}

/** @param errorMessage If it ends with a space, the decoding error is appended. */
function readPointer(operation: Operation, name: 'path' | 'from', errorMessage: string): string {
  const value = operation.get(name)
  if (typeof value === 'string') return value
  const comma = name === 'from' ? ',' : ''
  const reason =
    value === undefined || value === null
      ? `operation${comma} missing ${name} field: ${missingValueMessage}`
      : unmarshalError(value, 'string')
  throw new PatchError(errorMessage.endsWith(' ') ? errorMessage + reason : errorMessage)
}

function withErrorPrefix<T>(prefix: string, action: () => T): T {
  try {
    return action()
  } catch (error) {
    throw isPatchError(error) ? new PatchError(`${prefix}: ${error.message}`) : error
  }
}

const readValue = (operation: Operation): JsonNode => cloneNode(operation.get('value'))
