import type { TimeSlicer } from '#main/cluster/watch/index.ts'
import type { Clock } from '#shared/async/index.ts'
import type { LineTime } from './timestamps.ts'

export interface TailLine {
  readonly bytes: Buffer
  readonly truncatedBytes: number
  readonly time: LineTime
}

/** Per-container buffer limits. Reading pauses while either is reached. */
const maxBufferedLines = 2000
const maxBufferedBytes = 1024 * 1024
/** Stop waiting for a container that sends nothing for this long. */
const idleTimeoutMs = 3000

/** Receives one container's initial lines. */
export interface TailInput {
  push(line: TailLine): void
  /** Resolves when the buffer has space. */
  waitForSpace(): Promise<void>
  end(): void
}

/**
 * Merges the initial lines of several containers by timestamp, using a small buffer for each. Lines from a
 * container that timed out may be emitted out of order.
 */
export class TailMerge {
  readonly #clock: Clock
  readonly #slicer: TimeSlicer
  readonly #emit: (source: number, line: TailLine) => void
  readonly #inputs: BufferedInput[] = []
  #wake: () => void = () => undefined
  #isClosed = false

  constructor(clock: Clock, slicer: TimeSlicer, emit: (source: number, line: TailLine) => void) {
    this.#clock = clock
    this.#slicer = slicer
    this.#emit = emit
  }

  /** Must be called before `run`. */
  add(source: number): TailInput {
    const input = new BufferedInput(source, this.#clock.elapsed(), () => {
      input.lastActivityAt = this.#clock.elapsed()
      this.#wake()
    })
    this.#inputs.push(input)
    return input
  }

  /** Resolves when all inputs have ended and been drained. */
  async run(): Promise<void> {
    while (!this.#isClosed) {
      const inputs = this.#inputs.filter(input => !input.isDone)
      if (inputs.length === 0) return
      const now = this.#clock.elapsed()
      const pending = inputs.filter(input => input.isEmpty && now - input.lastActivityAt < idleTimeoutMs)
      if (pending.length > 0 || inputs.every(input => input.isEmpty)) await this.#waitForInput()
      else this.#emitBatch(inputs)
      if (this.#slicer.shouldYield()) await this.#slicer.pause()
    }
  }

  close(): void {
    this.#isClosed = true
    for (const input of this.#inputs) input.end()
    this.#wake()
  }

  /** Emits up to 200 lines in timestamp order, stopping when an input runs empty. */
  #emitBatch(inputs: readonly BufferedInput[]): void {
    for (let count = 0; count < 200; count++) {
      let earliest: BufferedInput | null = null
      for (const input of inputs) {
        if (input.isEmpty) continue
        if (earliest === null || isEarlier(input.head, earliest.head)) earliest = input
      }
      const line = earliest?.shift()
      if (earliest === null || line === undefined) return
      this.#emit(earliest.source, line)
      if (earliest.isEmpty) return
    }
  }

  async #waitForInput(): Promise<void> {
    await new Promise<void>(resolve => {
      const timer = this.#clock.after(idleTimeoutMs / 4, resolve)
      this.#wake = () => {
        timer.cancel()
        resolve()
      }
    })
    this.#wake = () => undefined
  }
}

class BufferedInput implements TailInput {
  readonly source: number
  readonly #onChange: () => void
  /** A value of `clock.elapsed()`. */
  lastActivityAt: number
  #lines: TailLine[] = []
  #readIndex = 0
  #bytes = 0
  #hasEnded = false
  #resume: () => void = () => undefined

  constructor(source: number, now: number, onChange: () => void) {
    this.source = source
    this.lastActivityAt = now
    this.#onChange = onChange
  }

  get isEmpty(): boolean {
    return this.#readIndex === this.#lines.length
  }

  get isDone(): boolean {
    return this.#hasEnded && this.isEmpty
  }

  get head(): TailLine | undefined {
    return this.#lines[this.#readIndex]
  }

  shift(): TailLine | undefined {
    const line = this.#lines[this.#readIndex++]
    this.#bytes -= line?.bytes.length ?? 0
    if (this.isEmpty) {
      this.#lines = []
      this.#readIndex = 0
      this.#resume()
    }
    return line
  }

  push(line: TailLine): void {
    this.#lines.push(line)
    this.#bytes += line.bytes.length
    this.#onChange()
  }

  async waitForSpace(): Promise<void> {
    const isFull = this.#lines.length - this.#readIndex >= maxBufferedLines || this.#bytes >= maxBufferedBytes
    if (!isFull || this.#hasEnded) return
    await new Promise<void>(resolve => {
      this.#resume = resolve
    })
  }

  end(): void {
    this.#hasEnded = true
    this.#resume()
    this.#onChange()
  }
}

function isEarlier(a: TailLine | undefined, b: TailLine | undefined): boolean {
  if (a === undefined || b === undefined) return false
  if (a.time.second !== b.time.second) return a.time.second < b.time.second
  return a.time.nanosecond < b.time.nanosecond
}
