import { engine } from '#renderer/platform/bridge/index.ts'
import type { Clock, Timer } from '#shared/async/index.ts'
import type { AppErrorBody } from '#shared/errors/index.ts'
import type { LogEntry, LogViewParams, PodLogFrame } from '#shared/ipc/index.ts'

/** A frame's metadata, without its lines. */
export type LogStats = Omit<PodLogFrame, 'entries' | 'start'>

export interface LogState {
  /** Null until the first frame arrives. */
  readonly stats: LogStats | null
  /** The error that ended the stream or prevented it from starting. */
  readonly error: AppErrorBody | null
}

/** The minimum interval between `onState` calls for minor changes, such as a growing line count. */
const throttleMs = 250

interface UpdatableStream {
  update(update: { readonly view: LogViewParams }): void
}

export interface ReceivedFrame {
  readonly frame: PodLogFrame
  /** True if the frame predates the latest filter or pause change. */
  readonly isStale: boolean
}

/**
 * Distributes the frames of one log stream. A frame is a snapshot of the requested lines plus statistics.
 * Subscribers receive every frame. `onState` is called immediately if the stream ends or
 * `isSignificantChange` is true, and otherwise at most once per `throttleMs`.
 */
export class LogFeed {
  /** Identifies this stream in calls to the main process. */
  readonly session: string
  readonly #clock: Clock
  readonly #onState: (state: LogState) => void
  readonly #listeners = new Set<() => void>()
  #view: LogViewParams
  #stream: UpdatableStream | null = null
  #latest: ReceivedFrame | null = null
  /** True if the filter or pause state has changed and no frame reflects that yet. */
  #isFrameStale = false
  /** True until a frame arrives for the latest view request. */
  #isPending = false
  #error: AppErrorBody | null = null
  #lastState: LogState = { stats: null, error: null }
  #lastEmitAt = Number.NEGATIVE_INFINITY
  #timer: Timer | null = null
  #generation = 0

  constructor(session: string, view: LogViewParams, clock: Clock, onState: (state: LogState) => void) {
    this.session = session
    this.#view = view
    this.#clock = clock
    this.#onState = onState
  }

  get view(): LogViewParams {
    return this.#view
  }

  get isPending(): boolean {
    return this.#isPending
  }

  get latest(): ReceivedFrame | null {
    return this.#latest
  }

  /** Incremented when the stream reopens, which resets line numbers and indexes. */
  get generation(): number {
    return this.#generation
  }

  connect(stream: UpdatableStream): void {
    this.#stream = stream
  }

  /** Calls the listener for every frame. Returns a function that unsubscribes. */
  subscribe(listener: () => void): () => void {
    this.#listeners.add(listener)
    return () => this.#listeners.delete(listener)
  }

  /** Requests a different window, filter, search or pause state. */
  updateView(change: Partial<LogViewParams>): void {
    const next = { ...this.#view, ...change }
    // Always resend a window, because its contents shift as old lines are evicted.
    if (change.window === undefined && JSON.stringify(next) === JSON.stringify(this.#view)) return
    const affectsLines =
      next.isPaused !== this.#view.isPaused ||
      JSON.stringify(next.filter) !== JSON.stringify(this.#view.filter)
    this.#isFrameStale ||= affectsLines
    this.#isPending = true
    this.#view = next
    this.#stream?.update({ view: next })
  }

  /** Returns the index of the next search match, starting at `from`, or null if there is none. */
  find(from: number, isBackward: boolean): Promise<number | null> {
    return engine.call('logs.find', { session: this.session, from, isBackward })
  }

  receive(frame: PodLogFrame, predatesLastUpdate: boolean): void {
    if (!predatesLastUpdate) {
      this.#isFrameStale = false
      this.#isPending = false
    }
    this.#latest = { frame, isStale: this.#isFrameStale }
    this.#error = null
    for (const listener of [...this.#listeners]) listener()
    this.#emitThrottled()
  }

  end(error: AppErrorBody | null): void {
    this.#error = error
    this.#emit()
  }

  onReopened(): void {
    this.#generation += 1
    this.#latest = null
    // Defer the listeners, so that the stream is reopened before they update its view.
    queueMicrotask(() => {
      for (const listener of [...this.#listeners]) listener()
    })
  }

  close(): void {
    this.#timer?.cancel()
    this.#timer = null
  }

  #emitThrottled(): void {
    const delayMs = this.#lastEmitAt + throttleMs - this.#clock.elapsed()
    const stats = this.#latest?.frame ?? null
    if (delayMs <= 0 || isSignificantChange(this.#lastState.stats, stats)) this.#emit()
    else this.#timer ??= this.#clock.after(delayMs, () => this.#emit())
  }

  #emit(): void {
    this.close()
    this.#lastEmitAt = this.#clock.elapsed()
    this.#lastState = { stats: toStats(this.#latest?.frame ?? null), error: this.#error }
    this.#onState(this.#lastState)
  }
}

function toStats(frame: PodLogFrame | null): LogStats | null {
  if (frame === null) return null
  const { entries: _entries, start: _start, ...stats } = frame
  return stats
}

function isSignificantChange(previous: LogStats | null, next: PodLogFrame | null): boolean {
  if (previous === null || next === null) return previous !== null || next !== null
  return (
    (previous.total === 0) !== (next.total === 0) ||
    (previous.unscannedCount === undefined) !== (next.unscannedCount === undefined) ||
    previous.matchCount !== next.matchCount ||
    previous.problems.length !== next.problems.length ||
    previous.sources.length !== next.sources.length ||
    previous.sources.some((source, index) => source.phase !== next.sources[index]?.phase)
  )
}

/** Returns the entry at an index, or undefined if it is outside the frame. */
export function entryAt(frame: PodLogFrame | null, index: number): LogEntry | undefined {
  return frame?.entries[index - frame.start]
}
