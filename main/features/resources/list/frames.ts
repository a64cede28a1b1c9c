import type { Clock, Timer } from '#shared/async/index.ts'
import type {
  Column,
  Contract,
  OpenState,
  ParamsOf,
  SourceStatus,
  TableFrame,
  UpdateOf,
} from '#shared/ipc/index.ts'
import { rowKey, type StoredRow } from './rowStore.ts'
import { View, type ViewOptions } from './view.ts'

export type ViewParams = ParamsOf<Contract['tables.view']>
export type ViewUpdate = UpdateOf<Contract['tables.view']>

/** At most one notification per display frame. */
const noticeEvery = 16
/**
 * Used while a list is loading and the window is already full. Each page reorders the visible rows, and
 * rendering every step would slow down loading.
 */
const noticeEveryWhileFilling = 100

/** The state of a frame, compared with the next one so that only changes are sent. */
interface Told {
  readonly rows: ReadonlyMap<string, StoredRow>
  readonly keys: readonly string[]
  readonly columns: readonly Column[]
  readonly matching: number
  readonly total: number
  readonly statuses: readonly SourceStatus[]
  readonly changesPerSecond: number
  readonly start: number
}

/** Streams a view's visible window as frames. */
export class ViewFrames implements OpenState<ViewUpdate, TableFrame> {
  readonly #view: View
  readonly #clock: Clock
  readonly #notify: () => void
  #window: { readonly start: number; readonly count: number }
  #told: Told | null = null
  #noticedAt = Number.NEGATIVE_INFINITY
  #timer: Timer | null = null
  /** Whether the pending timer uses `loadingNotifyIntervalMs`. */
  #isPatient = false

  constructor(params: ViewParams, options: Omit<ViewOptions, 'changed'>, notify: () => void) {
    this.#clock = options.environment.clock
    this.#notify = notify
    this.#window = params.window
    this.#view = new View(params, {
      ...options,
      changed: () => this.#changed(),
      statusChanged: () => this.#statusChanged(),
    })
  }

  /** Returns nothing during a re-sort, so the client keeps its current rows. */
  take(): TableFrame | undefined {
    if (this.#view.isArranging) return undefined
    const next = this.#state()
    const told = this.#told
    this.#told = next
    const rows = next.keys.filter(
      key => told?.rows.get(key) !== next.rows.get(key) || told?.columns !== next.columns,
    )
    if (told !== null && rows.length === 0 && isSame(told, next)) return undefined
    return {
      columns: next.columns,
      start: next.start,
      keys: next.keys,
      rows: rows.flatMap(key => {
        const row = next.rows.get(key)
        return row === undefined ? [] : [this.#view.drawn(row)]
      }),
      matching: next.matching,
      total: next.total,
      sources: next.statuses,
      changesPerSecond: next.changesPerSecond,
    }
  }

  update({ filter, sort, window }: ViewUpdate): void {
    // The client may drop in-flight frames for the old parameters, so resend the whole window.
    this.#told = null
    if (window !== undefined) this.#window = window
    this.#view.update(filter, sort)
    this.#changed()
  }

  close(): void {
    this.#timer?.cancel()
    this.#view.close()
  }

  #state(): Told {
    const view = this.#view
    // Clamp the window, because rows may have been removed since it was requested.
    const start = Math.max(0, Math.min(this.#window.start, view.matching - this.#window.count))
    const rows = new Map(view.rows(start, this.#window.count).map(row => [rowKey(row), row]))
    return {
      rows,
      keys: [...rows.keys()],
      columns: view.columns,
      matching: view.matching,
      total: view.total,
      statuses: view.statuses,
      changesPerSecond: view.changesPerSecond,
      start,
    }
  }

  #changed(): void {
    if (this.#timer !== null) return
    this.#isPatient = this.#isFilling()
    const every = this.#isPatient ? noticeEveryWhileFilling : noticeEvery
    const wait = this.#noticedAt + every - this.#clock.elapsed()
    if (wait <= 0) this.#notice()
    else
      this.#timer = this.#clock.after(wait, () => {
        this.#timer = null
        this.#notice()
      })
  }

  /** Skips the longer interval once loading finishes. */
  #statusChanged(): void {
    if (this.#isPatient && this.#view.isSettled) {
      this.#timer?.cancel()
      this.#timer = null
    }
    this.#changed()
  }

  #isFilling(): boolean {
    return this.#told !== null && this.#told.keys.length >= this.#window.count && !this.#view.isSettled
  }

  #notice(): void {
    this.#noticedAt = this.#clock.elapsed()
    this.#notify()
  }
}

function isSame(a: Told, b: Told): boolean {
  return (
    a.columns === b.columns &&
    a.start === b.start &&
    a.matching === b.matching &&
    a.total === b.total &&
    a.changesPerSecond === b.changesPerSecond &&
    a.keys.length === b.keys.length &&
    a.keys.every((key, index) => key === b.keys[index]) &&
    a.statuses.length === b.statuses.length &&
    a.statuses.every(
      ({ status, namespace }, index) =>
        status === b.statuses[index]?.status && namespace === b.statuses[index].namespace,
    )
  )
}
