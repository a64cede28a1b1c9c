/** A tick is the sequence number of a metrics poll. Above this limit, the oldest are dropped in batches. */
const maxTicks = 256
const dropBatchSize = 64
const retentionMs = 3_600_000

/** Records the time of each poll. Ticks start at 0. */
export class Timeline {
  #times: number[] = []
  #firstTick = 0

  /**
   * Records a poll and returns its tick.
   * @param time milliseconds since the epoch
   */
  add(time: number): number {
    if (this.#times.length >= maxTicks) {
      this.#times = this.#times.slice(dropBatchSize)
      this.#firstTick += dropBatchSize
    }
    this.#times.push(time)
    return this.#firstTick + this.#times.length - 1
  }

  /** The latest tick, or -1 if there is none. */
  get lastTick(): number {
    return this.#firstTick + this.#times.length - 1
  }

  /** Returns milliseconds since the epoch, or 0 if the tick was dropped. */
  timeOf(tick: number): number {
    return this.#times[tick - this.#firstTick] ?? 0
  }

  /** Returns the ticks within an hour of the latest one. */
  recent(): { readonly from: number; readonly times: readonly number[] } {
    const latestTime = this.#times.at(-1) ?? 0
    const start = this.#times.findIndex(time => time >= latestTime - retentionMs)
    return start < 0
      ? { from: this.#firstTick, times: [] }
      : { from: this.#firstTick + start, times: this.#times.slice(start) }
  }
}

/** CPU and memory by tick. Grows on demand, because most series are short-lived. */
export class Series {
  #firstTick = 0
  #length = 0
  #cpu = new Float32Array(8)
  #memory = new Float32Array(8)

  write(tick: number, cpu: number, memory: number): void {
    if (this.#length === 0) this.#firstTick = tick
    if (tick - this.#firstTick >= maxTicks) this.#dropOldest(tick)
    const index = tick - this.#firstTick
    this.#grow(index + 1)
    this.#cpu.fill(Number.NaN, this.#length, index)
    this.#memory.fill(Number.NaN, this.#length, index)
    this.#cpu[index] = cpu
    this.#memory[index] = memory
    this.#length = index + 1
  }

  cpuAt(tick: number): number | null {
    return this.#valueAt(this.#cpu, tick)
  }

  memoryAt(tick: number): number | null {
    return this.#valueAt(this.#memory, tick)
  }

  #valueAt(values: Float32Array, tick: number): number | null {
    const index = tick - this.#firstTick
    const value = index >= 0 && index < this.#length ? values[index] : undefined
    return value === undefined || Number.isNaN(value) ? null : value
  }

  #dropOldest(tick: number): void {
    const dropCount = Math.min(this.#length, tick - this.#firstTick - maxTicks + 1 + dropBatchSize)
    this.#cpu.copyWithin(0, dropCount, this.#length)
    this.#memory.copyWithin(0, dropCount, this.#length)
    this.#length -= dropCount
    this.#firstTick = this.#length === 0 ? tick : this.#firstTick + dropCount
  }

  #grow(length: number): void {
    if (length <= this.#cpu.length) return
    const size = Math.min(maxTicks, Math.max(length, this.#cpu.length * 2))
    const [cpu, memory] = [new Float32Array(size), new Float32Array(size)]
    cpu.set(this.#cpu)
    memory.set(this.#memory)
    this.#cpu = cpu
    this.#memory = memory
  }
}
