import { bisect } from '#shared/async/index.ts'

const maxChunkSize = 512

/**
 * A sorted list stored in chunks. A lookup is two binary searches, and an insert shifts only one chunk.
 * Designed for 1,000 changes per second in 100,000 rows.
 */
export class SortedList<T> {
  readonly #compare: (a: T, b: T) => number
  /** Never contains an empty chunk. */
  #chunks: T[][] = []
  #size = 0

  /** @param compare must define a total order */
  constructor(compare: (a: T, b: T) => number) {
    this.#compare = compare
  }

  get size(): number {
    return this.#size
  }

  /** Replaces any element that compares equal. */
  insert(element: T): void {
    const chunkIndex = this.#findChunk(element)
    const chunk = this.#chunks[chunkIndex]
    if (chunk === undefined) {
      this.#chunks.push([element])
      this.#size++
      return
    }
    const { index, isFound } = this.#search(chunk, element)
    if (isFound) {
      chunk[index] = element
      return
    }
    chunk.splice(index, 0, element)
    this.#size++
    if (chunk.length > maxChunkSize) this.#chunks.splice(chunkIndex + 1, 0, chunk.splice(maxChunkSize / 2))
  }

  /** Returns false if no element compares equal. */
  remove(element: T): boolean {
    const chunkIndex = this.#findChunk(element)
    const chunk = this.#chunks[chunkIndex]
    if (chunk === undefined) return false
    const { index, isFound } = this.#search(chunk, element)
    if (!isFound) return false
    chunk.splice(index, 1)
    this.#size--
    if (chunk.length === 0) this.#chunks.splice(chunkIndex, 1)
    return true
  }

  slice(start: number, count: number): T[] {
    const elements: T[] = []
    let skip = start
    for (const chunk of this.#chunks) {
      if (skip >= chunk.length) {
        skip -= chunk.length
        continue
      }
      for (let index = skip; index < chunk.length && elements.length < count; index++)
        elements.push(chunk[index] as T)
      if (elements.length >= count) break
      skip = 0
    }
    return elements
  }

  /** Returns the index of the last chunk that starts at or before the element, or 0. */
  #findChunk(element: T): number {
    const startsAfter = (index: number): boolean => this.#compare(this.#chunks[index]?.[0] as T, element) > 0
    return Math.max(0, bisect(this.#chunks.length, startsAfter) - 1)
  }

  #search(chunk: readonly T[], element: T): { readonly index: number; readonly isFound: boolean } {
    let low = 0
    let high = chunk.length
    while (low < high) {
      const middle = (low + high) >> 1
      const order = this.#compare(chunk[middle] as T, element)
      if (order === 0) return { index: middle, isFound: true }
      if (order < 0) low = middle + 1
      else high = middle
    }
    return { index: low, isFound: false }
  }
}
