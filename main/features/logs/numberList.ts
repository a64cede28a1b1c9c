import { bisect } from '#shared/async/index.ts'

const chunkLength = 8192

/** A sorted list of numbers that is appended to at the end and trimmed from the front. */
export class NumberList {
  #chunks: Float64Array[] = []
  /** Index of the first number within the first chunk. */
  #offset = 0
  #length = 0

  get length(): number {
    return this.#length
  }

  push(value: number): void {
    const position = this.#offset + this.#length
    const chunkIndex = Math.floor(position / chunkLength)
    if (chunkIndex === this.#chunks.length) this.#chunks.push(new Float64Array(chunkLength))
    const lastChunk = this.#chunks[chunkIndex]
    if (lastChunk !== undefined) lastChunk[position % chunkLength] = value
    this.#length++
  }

  at(index: number): number {
    const position = this.#offset + index
    return this.#chunks[Math.floor(position / chunkLength)]?.[position % chunkLength] ?? Number.NaN
  }

  /** Returns the index of the first element that is at least `value`. */
  lowerBound(value: number): number {
    return bisect(this.#length, index => this.at(index) >= value)
  }

  /** Removes the elements below `value` and returns how many were removed. */
  dropBelow(value: number): number {
    const count = this.lowerBound(value)
    this.#offset += count
    this.#length -= count
    const emptyChunkCount = Math.floor(this.#offset / chunkLength)
    if (emptyChunkCount > 0) {
      this.#chunks = this.#chunks.slice(emptyChunkCount)
      this.#offset -= emptyChunkCount * chunkLength
    }
    return count
  }
}
