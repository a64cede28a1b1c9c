import type { Clock, Timer } from '#shared/async/index.ts'
import type { LiveRows, TableSnapshot } from './snapshot.ts'

const throttleMs = 250

/**
 * Delivers every row update to subscribers, but throttles `onChange` so that a busy list does not constantly
 * re-render the page. Significant changes, such as the first rows, are not throttled.
 */
export class RowFeed implements LiveRows {
  readonly #clock: Clock
  readonly #onChange: (snapshot: TableSnapshot) => void
  readonly #listeners = new Set<() => void>()
  #current: TableSnapshot
  #lastEmitted: TableSnapshot
  #lastEmittedAt = Number.NEGATIVE_INFINITY
  #timer: Timer | null = null

  constructor(initial: TableSnapshot, clock: Clock, onChange: (snapshot: TableSnapshot) => void) {
    this.#clock = clock
    this.#onChange = onChange
    this.#current = { ...initial, live: this }
    this.#lastEmitted = this.#current
  }

  get current(): TableSnapshot {
    return this.#current
  }

  subscribe(listener: () => void): () => void {
    this.#listeners.add(listener)
    return () => this.#listeners.delete(listener)
  }

  set(next: TableSnapshot): void {
    this.#current = { ...next, live: this }
    for (const listener of [...this.#listeners]) listener()
    const waitMs = this.#lastEmittedAt + throttleMs - this.#clock.elapsed()
    if (waitMs <= 0 || isSignificantChange(this.#lastEmitted, next)) this.#emit()
    else this.#timer ??= this.#clock.after(waitMs, () => this.#emit())
  }

  close(): void {
    this.#timer?.cancel()
    this.#timer = null
  }

  #emit(): void {
    this.close() // Only cancels the pending timer.
    this.#lastEmitted = this.#current
    this.#lastEmittedAt = this.#clock.elapsed()
    this.#onChange(this.#current)
  }
}

function isSignificantChange(previous: TableSnapshot, next: TableSnapshot): boolean {
  return (
    previous.columns !== next.columns ||
    previous.isLoaded !== next.isLoaded ||
    previous.error !== next.error ||
    (previous.matchCount === 0) !== (next.matchCount === 0) ||
    previous.sources.length !== next.sources.length ||
    previous.sources.some((source, index) => source.status.phase !== next.sources[index]?.status.phase)
  )
}
