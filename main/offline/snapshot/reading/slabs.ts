const slabBytes = 4 * 1024 * 1024

/** Stores strings as UTF-8 in large buffers outside the JS heap. */
export class SlabAllocator {
  #slab: Buffer = Buffer.alloc(0)
  #offset = 0
  #bytes = 0

  /** Total size of the stored strings. */
  get bytes(): number {
    return this.#bytes
  }

  store(text: string): Buffer {
    const length = Buffer.byteLength(text)
    this.#bytes += length
    if (length > slabBytes / 4) return Buffer.from(text)
    if (this.#offset + length > this.#slab.length) {
      this.#slab = Buffer.allocUnsafeSlow(slabBytes)
      this.#offset = 0
    }
    const slice = this.#slab.subarray(this.#offset, this.#offset + length)
    slice.write(text)
    this.#offset += length
    return slice
  }
}
