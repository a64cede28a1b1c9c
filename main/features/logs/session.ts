import type { ViewDependencies } from '#main/cluster/live/index.ts'
import type { TimeSlicer } from '#main/cluster/watch/index.ts'
import { SlidingCount } from '#main/platform/diagnostics/slidingCount.ts'
import type { Timer } from '#shared/async/index.ts'
import { type AppErrorBody, isAppError } from '#shared/errors/index.ts'
import type { Contract, LogViewParams, ParamsOf, PodLogFrame, StreamSource } from '#shared/ipc/index.ts'
import { JsonKeySampler } from './keys.ts'
import { LineStore } from './lineStore.ts'
import { LogSources } from './logSources.ts'
import { LogTargetWatcher } from './targets.ts'
import { getLevelCounts, LinesView } from './view.ts'

export type FollowParams = ParamsOf<Contract['logs.follow']>

export interface SessionDependencies extends ViewDependencies {
  readonly random: () => number
  readonly slicer: TimeSlicer
  /** Snapshot logs are static and cannot be followed. */
  readonly isSnapshot: (context: string) => boolean
  readonly onInternalError: (error: unknown) => void
}

/** Faster updates would be unreadable, and rendering competes with reading for CPU. */
const notifyIntervalMs = 50
/** Batches the frequent Pod updates during startup. */
const podSyncDelayMs = 50
/** Retry interval while the context is not open. */
const openRetryMs = 500
const rateIntervalMs = 1000

/** A log session, with its sources, line buffer and view. */
export class LogSession implements StreamSource<{ readonly view: LogViewParams }, PodLogFrame> {
  readonly store = new LineStore()
  readonly view: LinesView
  readonly #params: FollowParams
  readonly #deps: SessionDependencies
  readonly #notify: () => void
  readonly #linesInLastSecond = new SlidingCount({ bucketMs: 100, bucketCount: 10 })
  readonly #keySampler = new JsonKeySampler()
  readonly #timers = new Map<string, Timer>()
  #targetPods: LogTargetWatcher | null = null
  #sources: LogSources | null = null
  #openError: AppErrorBody | null = null
  #notifiedAt = Number.NEGATIVE_INFINITY
  #isChanged = true
  #isClosed = false
  /** Lines received in the current event loop iteration. */
  #newLineCount = 0
  #isUpdateScheduled = false

  /** @throws AppError `invalid` for an invalid filter or search */
  constructor(params: FollowParams, deps: SessionDependencies, notify: () => void) {
    this.#params = params
    this.#deps = deps
    this.#notify = notify
    this.view = new LinesView(this.store, params.view, deps.slicer, () => this.#markChanged())
    this.#open()
    queueMicrotask(notify)
  }

  nextValue(): PodLogFrame | undefined {
    if (!this.#isChanged || this.#isClosed) return undefined
    this.#isChanged = false
    const linesPerSecond = this.#linesInLastSecond.total(this.#deps.clock.elapsed())
    // Refresh later so that the rate drops to zero if lines stop arriving.
    if (linesPerSecond > 0) this.#scheduleOnce('rate', rateIntervalMs, () => this.#markChanged())
    return {
      sources: this.#sources?.list ?? [],
      problems: this.#collectProblems(),
      ...this.view.render(),
      bufferedCount: this.store.lineCount,
      droppedCount: this.store.droppedLines,
      bytes: this.store.bytes,
      linesPerSecond,
      jsonKeys: this.#keySampler.topKeys,
      levelCounts: getLevelCounts(this.store),
    }
  }

  update({ view }: { readonly view: LogViewParams }): void {
    this.view.update(view)
    this.#isChanged = true
    this.#notifiedAt = Number.NEGATIVE_INFINITY
    this.#markChanged()
  }

  /** Returns each source's Pod and container name, for saved and copied text. */
  sourceNames(): ReadonlyMap<number, string> {
    return new Map(this.#sources?.list.map(({ id, pod, container }) => [id, `${pod} ${container}`]))
  }

  get title(): string {
    const { target } = this.#params
    return target.type === 'object' ? target.ref.name : target.labelSelector || 'pods'
  }

  close(): void {
    if (this.#isClosed) return
    this.#isClosed = true
    for (const timer of this.#timers.values()) timer.cancel()
    this.view.close()
    this.#sources?.close()
    this.#targetPods?.close()
  }

  #open(): void {
    const { contexts, watches, clock, random, slicer, isSnapshot, onInternalError } = this.#deps
    const { context, target, options } = this.#params
    try {
      const api = contexts.get(context)
      this.#openError = null
      this.#sources = new LogSources({
        ...{ api, clock, random, slicer, onInternalError },
        logOptions: isSnapshot(context) ? { ...options, follow: false } : options,
        onLine: (source, { bytes, time, truncatedBytes }) =>
          this.#addLine(source, bytes, time.prefixLength, truncatedBytes),
        onNotice: notice => {
          this.store.addNotice(notice)
          this.#scheduleViewUpdate()
        },
        onChange: () => this.#markChanged(),
      })
      const schedulePodSync = (): void =>
        this.#scheduleOnce('syncPods', podSyncDelayMs, () => this.#syncPods())
      this.#targetPods = new LogTargetWatcher(target, { api, watches, clock, onChange: schedulePodSync })
      schedulePodSync()
    } catch (error) {
      if (!isAppError(error)) throw error
      this.#openError = error.body
      this.#scheduleOnce('open', openRetryMs, () => this.#open())
    }
    this.#markChanged()
  }

  #syncPods(): void {
    if (this.#targetPods?.isSynced === true) this.#sources?.sync(this.#targetPods.pods)
    this.#markChanged()
  }

  #collectProblems(): readonly AppErrorBody[] {
    const openErrors = this.#openError === null ? [] : [this.#openError]
    return [...openErrors, ...(this.#targetPods?.problems ?? []), ...(this.#sources?.problems ?? [])]
  }

  #addLine(sourceId: number, bytes: Buffer, prefixLength: number, truncatedBytes: number): void {
    this.store.addLine(sourceId, bytes, prefixLength, truncatedBytes)
    this.#keySampler.sample(bytes, prefixLength)
    this.#newLineCount++
    this.#scheduleViewUpdate()
  }

  /** Updates the view at most once per event loop iteration. */
  #scheduleViewUpdate(): void {
    if (this.#isUpdateScheduled) return
    this.#isUpdateScheduled = true
    setImmediate(() => {
      this.#isUpdateScheduled = false
      if (this.#isClosed) return
      this.#linesInLastSecond.add(this.#newLineCount, this.#deps.clock.elapsed())
      this.#newLineCount = 0
      this.view.advance()
      this.#markChanged()
    })
  }

  #markChanged(): void {
    this.#isChanged = true
    if (this.#isClosed) return
    const waitMs = this.#notifiedAt + notifyIntervalMs - this.#deps.clock.elapsed()
    if (waitMs <= 0) this.#notifyNow()
    else this.#scheduleOnce('notify', waitMs, () => this.#notifyNow())
  }

  #notifyNow(): void {
    this.#notifiedAt = this.#deps.clock.elapsed()
    this.#notify()
  }

  /** Does nothing if a timer with this key is already pending. */
  #scheduleOnce(key: string, delayMs: number, run: () => void): void {
    if (this.#timers.has(key) || this.#isClosed) return
    const timer = this.#deps.clock.after(delayMs, () => {
      this.#timers.delete(key)
      run()
    })
    this.#timers.set(key, timer)
  }
}
