import type { Clock, Timer } from '#shared/async/index.ts'
import type { Contract, ParamsOf, StreamSource, TableFrame, UpdateOf } from '#shared/ipc/index.ts'
import { rowKey, type StoredRow } from './rowStore.ts'
import { RowView, type ViewOptions } from './rowView.ts'

export type ViewParams = ParamsOf<Contract['tables.view']>
export type ViewUpdate = UpdateOf<Contract['tables.view']>

/** At most one notification per screen refresh. */
const notifyIntervalMs = 16
/**
 * Used while a list is loading and the window is already full. Each page reorders the visible rows, and
 * rendering every step would slow down loading.
 */
const loadingNotifyIntervalMs = 100

/** The state of a frame, compared with the next one so that only changes are sent. */
interface FrameState extends Omit<TableFrame, 'rows'> {
  readonly rows: ReadonlyMap<string, StoredRow>
}

/** Streams the visible rows (the window) of a table as incremental updates (frames). */
export class TableViewStream implements StreamSource<ViewUpdate, TableFrame> {
  readonly #view: RowView
  readonly #clock: Clock
  readonly #notify: () => void
  #window: { readonly start: number; readonly count: number }
  #lastSent: FrameState | null = null
  #notifiedAt = Number.NEGATIVE_INFINITY
  #timer: Timer | null = null
  /** Whether the pending timer uses `loadingNotifyIntervalMs`. */
  #isSlowTimer = false

  constructor(params: ViewParams, options: Omit<ViewOptions, 'onChange'>, notify: () => void) {
    this.#clock = options.deps.clock
    this.#notify = notify
    this.#window = params.window
    this.#view = new RowView(params, {
      ...options,
      onChange: () => this.#scheduleNotify(),
      onStatusChange: () => this.#handleStatusChange(),
    })
  }

  /** Returns nothing during a re-sort, so the client keeps its current rows. */
  nextValue(): TableFrame | undefined {
    if (this.#view.isSorting) return undefined
    const next = this.#captureState()
    const previous = this.#lastSent
    this.#lastSent = next
    const changedKeys = next.keys.filter(
      key => previous?.rows.get(key) !== next.rows.get(key) || previous?.columns !== next.columns,
    )
    if (previous !== null && changedKeys.length === 0 && isSameState(previous, next)) return undefined
    return {
      ...next,
      rows: changedKeys.flatMap(key => {
        const row = next.rows.get(key)
        return row === undefined ? [] : [this.#view.toRow(row)]
      }),
    }
  }

  update({ filter, sort, window }: ViewUpdate): void {
    // The client may drop in-flight frames for the old parameters, so resend the whole window.
    this.#lastSent = null
    if (window !== undefined) this.#window = window
    this.#view.update(filter, sort)
    this.#scheduleNotify()
  }

  close(): void {
    this.#timer?.cancel()
    this.#view.close()
  }

  #captureState(): FrameState {
    const view = this.#view
    // Clamp the window, because rows may have been removed since it was requested.
    const start = Math.max(0, Math.min(this.#window.start, view.matchCount - this.#window.count))
    const rows = new Map(view.rows(start, this.#window.count).map(row => [rowKey(row), row]))
    return {
      rows,
      keys: [...rows.keys()],
      columns: view.columns,
      matchCount: view.matchCount,
      total: view.total,
      sources: view.statuses,
      changesPerSecond: view.changesPerSecond,
      start,
    }
  }

  #scheduleNotify(): void {
    if (this.#timer !== null) return
    this.#isSlowTimer = this.#isLoadingWithFullWindow()
    const intervalMs = this.#isSlowTimer ? loadingNotifyIntervalMs : notifyIntervalMs
    const waitMs = this.#notifiedAt + intervalMs - this.#clock.elapsed()
    if (waitMs <= 0) this.#notifyNow()
    else
      this.#timer = this.#clock.after(waitMs, () => {
        this.#timer = null
        this.#notifyNow()
      })
  }

  /** Skips the longer interval once loading finishes. */
  #handleStatusChange(): void {
    if (this.#isSlowTimer && this.#view.isSettled) {
      this.#timer?.cancel()
      this.#timer = null
    }
    this.#scheduleNotify()
  }

  #isLoadingWithFullWindow(): boolean {
    const isFull = this.#lastSent !== null && this.#lastSent.keys.length >= this.#window.count
    return isFull && !this.#view.isSettled
  }

  #notifyNow(): void {
    this.#notifiedAt = this.#clock.elapsed()
    this.#notify()
  }
}

function isSameState(a: FrameState, b: FrameState): boolean {
  return (
    a.columns === b.columns &&
    a.start === b.start &&
    a.matchCount === b.matchCount &&
    a.total === b.total &&
    a.changesPerSecond === b.changesPerSecond &&
    a.keys.length === b.keys.length &&
    a.keys.every((key, index) => key === b.keys[index]) &&
    a.sources.length === b.sources.length &&
    a.sources.every(
      ({ status, namespace }, index) =>
        status === b.sources[index]?.status && namespace === b.sources[index].namespace,
    )
  )
}
