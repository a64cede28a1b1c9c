import { engine } from '#renderer/platform/bridge/index.ts'
import type { Clock, Timer } from '#shared/async/index.ts'
import type { AppErrorBody } from '#shared/errors/index.ts'
import type { LogEntry, LogView, PodLogFrame } from '#shared/ipc/index.ts'

/** A frame's metadata, without its lines. */
export type LogFacts = Omit<PodLogFrame, 'entries' | 'start'>

export interface LogState {
  /** Null until the first frame arrives. */
  readonly facts: LogFacts | null
  /** The error that ended the stream or prevented it from starting. */
  readonly error: AppErrorBody | null
}

/** The minimum interval between updates that change only counters. */
const pace = 250

interface Opened {
  update(update: { readonly view: LogView }): void
}

export interface HeldFrame {
  readonly frame: PodLogFrame
  /** True if the frame predates the latest filter or pause change. */
  readonly isBefore: boolean
}

/**
 * Distributes the frames of one log stream. Subscribers receive every frame. `onState` is called immediately
 * for significant changes and is throttled for counter updates.
 */
export class LogFeed {
  /** Identifies this stream in calls to the main process. */
  readonly session: string
  readonly #clock: Clock
  readonly #tell: (state: LogState) => void
  readonly #listeners = new Set<() => void>()
  #view: LogView
  #opened: Opened | null = null
  #held: HeldFrame | null = null
  /** True if the filter or pause state has changed and no frame reflects that yet. */
  #isChanging = false
  /** True until a frame arrives for the latest view request. */
  #isPending = false
  #error: AppErrorBody | null = null
  #told: LogState = { facts: null, error: null }
  #toldAt = Number.NEGATIVE_INFINITY
  #timer: Timer | null = null
  #generation = 0

  constructor(session: string, view: LogView, clock: Clock, tell: (state: LogState) => void) {
    this.session = session
    this.#view = view
    this.#clock = clock
    this.#tell = tell
  }

  get view(): LogView {
    return this.#view
  }

  get isPending(): boolean {
    return this.#isPending
  }

  get latest(): HeldFrame | null {
    return this.#held
  }

  /** Incremented when the stream reopens, which resets line numbers and indexes. */
  get generation(): number {
    return this.#generation
  }

  connect(opened: Opened): void {
    this.#opened = opened
  }

  /** Calls the listener for every frame. Returns a function that unsubscribes. */
  subscribe(listener: () => void): () => void {
    this.#listeners.add(listener)
    return () => this.#listeners.delete(listener)
  }

  /** Requests a different window, filter, search or pause state. */
  show(change: Partial<LogView>): void {
    const next = { ...this.#view, ...change }
    // Always resend a window, because its contents shift as old lines are evicted.
    if (change.window === undefined && JSON.stringify(next) === JSON.stringify(this.#view)) return
    const isOther =
      next.isPaused !== this.#view.isPaused ||
      JSON.stringify(next.filter) !== JSON.stringify(this.#view.filter)
    this.#isChanging ||= isOther
    this.#isPending = true
    this.#view = next
    this.#opened?.update({ view: next })
  }

  /** Returns the index of the next search match, starting at `from`, or null if there is none. */
  find(from: number, isBackward: boolean): Promise<number | null> {
    return engine.call('logs.find', { session: this.session, from, isBackward })
  }

  take(frame: PodLogFrame, isOutdated: boolean): void {
    if (!isOutdated) {
      this.#isChanging = false
      this.#isPending = false
    }
    this.#held = { frame, isBefore: this.#isChanging }
    this.#error = null
    for (const listener of [...this.#listeners]) listener()
    this.#tellInTime()
  }

  end(error: AppErrorBody | null): void {
    this.#error = error
    this.#tellNow()
  }

  reopened(): void {
    this.#generation += 1
    this.#held = null
    // Defer the listeners, so that the stream is reopened before they update its view.
    queueMicrotask(() => {
      for (const listener of [...this.#listeners]) listener()
    })
  }

  close(): void {
    this.#timer?.cancel()
    this.#timer = null
  }

  #tellInTime(): void {
    const wait = this.#toldAt + pace - this.#clock.elapsed()
    const facts = this.#held?.frame ?? null
    if (wait <= 0 || matters(this.#told.facts, facts)) this.#tellNow()
    else this.#timer ??= this.#clock.after(wait, () => this.#tellNow())
  }

  #tellNow(): void {
    this.close()
    this.#toldAt = this.#clock.elapsed()
    this.#told = { facts: factsOf(this.#held?.frame ?? null), error: this.#error }
    this.#tell(this.#told)
  }
}

function factsOf(frame: PodLogFrame | null): LogFacts | null {
  if (frame === null) return null
  const { entries: _entries, start: _start, ...facts } = frame
  return facts
}

function matters(told: LogFacts | null, next: PodLogFrame | null): boolean {
  if (told === null || next === null) return told !== null || next !== null
  return (
    (told.total === 0) !== (next.total === 0) ||
    (told.pending === undefined) !== (next.pending === undefined) ||
    told.hits !== next.hits ||
    told.problems.length !== next.problems.length ||
    told.sources.length !== next.sources.length ||
    told.sources.some((source, index) => source.phase !== next.sources[index]?.phase)
  )
}

/** Returns the entry at an index, or undefined if it is outside the frame. */
export function entryAt(frame: PodLogFrame | null, place: number): LogEntry | undefined {
  return frame?.entries[place - frame.start]
}
