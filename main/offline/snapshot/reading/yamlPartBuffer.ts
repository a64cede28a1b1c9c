const empty = Buffer.alloc(0)

/** Collects the lines of one document or item, merging adjacent ranges to avoid allocations. */
export class YamlPartBuffer {
  firstLine = 0
  byteLength = 0
  #pieces: Buffer[] = []
  #chunk: Buffer = empty
  #from = 0
  #to = 0

  add(chunk: Buffer, from: number, to: number, line: number): void {
    if (this.byteLength === 0) this.firstLine = line
    this.byteLength += to - from
    if (chunk !== this.#chunk || from !== this.#to) {
      this.#flush()
      this.#chunk = chunk
      this.#from = from
    }
    this.#to = to
  }

  /** Returns the text, and leaves the part empty. */
  take(): Buffer {
    this.#flush()
    const text = Buffer.concat(this.#pieces)
    this.clear()
    return text
  }

  clear(): void {
    this.byteLength = 0
    this.#pieces = []
    this.#from = this.#to
  }

  #flush(): void {
    if (this.#to > this.#from) this.#pieces.push(this.#chunk.subarray(this.#from, this.#to))
  }
}
