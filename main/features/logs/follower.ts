import type { ClusterSession } from '#main/cluster/session/index.ts'
import type { Slicer } from '#main/cluster/watch/index.ts'
import { type Backoff, backoffDelays, type Clock } from '#shared/async/index.ts'
import type { AppErrorBody } from '#shared/errors/index.ts'
import type { LogMark, LogOptions, LogSource } from '#shared/ipc/index.ts'
import type { ContainerRecord } from './pods.ts'
import { type LogQuery, type ReadingEnd, readLog } from './reading.ts'
import { SeenLines } from './seenLines.ts'
import type { TailInput } from './tailMerge.ts'
import { type LineTime, TimeReader } from './times.ts'
import {
  gapText,
  goneText,
  refusalOf,
  restartText,
  type SourcePlace,
  troubleText,
  waitingError,
} from './words.ts'

/** Receives a follower's lines, markers and phase changes. */
export interface SourceSink {
  line(bytes: Buffer, time: LineTime, cut: number): void
  mark(text: string, meaning: LogMark['meaning']): void
  phase(phase: LogSource['phase'], reason?: AppErrorBody): void
}

export interface FollowerOptions {
  readonly session: ClusterSession
  readonly clock: Clock
  readonly random: () => number
  readonly slicer: Slicer
  readonly place: SourcePlace
  readonly options: LogOptions
  /** True if the Pod appeared after the session started, so its whole log is read. */
  readonly isLate: boolean
  /** Receives the initial lines when several logs are merged by timestamp. */
  readonly tail: { readonly input: TailInput; readonly merged: Promise<void> } | null
  readonly sink: SourceSink
}

const retries: Backoff = { initial: 500, factor: 2, maximum: 15_000, jitter: 0.3 }
/** How long the kubelet may take to report termination after a container's log ends. */
const settleMillis = 2500
const triesToFinish = 5

/**
 * Follows one container's log across restarts. After a disconnect, it resumes from the last line and drops
 * duplicates. If lines may be missing or repeated, it inserts a warning marker.
 */
export class Follower {
  readonly #options: FollowerOptions
  readonly #times = new TimeReader()
  readonly #closing = new AbortController()
  #record: ContainerRecord | null
  #uid: string
  /** Ends the current wait, if that wait can be interrupted by updates. */
  #wake: () => void = () => undefined
  /** Ends the current wait unconditionally. */
  #stopWaiting: () => void = () => undefined
  readonly #seen = new SeenLines()
  #delays: Generator<number, never>
  /** Whether the backoff has advanced since the last line. */
  #hasWaited = false
  /** Server time of the first response. Used to resume if the connection drops before any line. */
  #openedAt = Number.NaN
  #hasOpened = false
  #isTailOver = false
  #lastMark = ''
  /** Why the last attempt failed; undefined once one succeeds. */
  #lastError: AppErrorBody | undefined
  /** The connection was lost, and later reads have not yet confirmed that no lines were missed. */
  #isUnsure = false

  constructor(record: ContainerRecord, uid: string, options: FollowerOptions) {
    this.#record = record
    this.#uid = uid
    this.#options = options
    this.#delays = this.#newDelays()
  }

  /** Follows until the container finishes or `close` is called. Rejects only on internal errors. */
  async run(): Promise<void> {
    const { options } = this.#options
    try {
      if (options.previous) await this.#readOnce({ previous: true, ...firstQuery(options) })
      else if (!options.follow) await this.#readOnce(firstQuery(options))
      else await this.#follow()
    } finally {
      this.#options.tail?.input.end()
    }
  }

  /** Updates the container's state. `record` is null if the Pod was deleted. */
  update(record: ContainerRecord | null, uid: string): void {
    if (record !== null && uid !== this.#uid) this.#uid = uid
    this.#record = record
    this.#wake()
  }

  close(): void {
    this.#closing.abort()
    this.#stopWaiting()
  }

  get #isClosed(): boolean {
    return this.#closing.signal.aborted
  }

  async #follow(): Promise<void> {
    const { isLate, options } = this.#options
    let query = isLate ? {} : firstQuery(options)
    while (!this.#isClosed) {
      const run = await this.#begun()
      if (run === null) return
      this.#seen.newRun()
      if (!(await this.#followRun(run, query))) return
      if (!(await this.#nextRun(run))) return
      query = {}
    }
  }

  /** Returns null if the container will never start. */
  async #begun(): Promise<Run | null> {
    for (;;) {
      const record = this.#record
      if (this.#isClosed || record === null) {
        this.#phase('ended')
        return null
      }
      if (record.run !== null) return { uid: this.#uid, number: record.run }
      this.#phase('waiting', waitingError(this.#options.place, record.waiting))
      await this.#change()
    }
  }

  /** Reads one run to its end. Returns false if following should stop. */
  async #followRun(run: Run, first: LogQuery): Promise<boolean> {
    await this.#readTail(first)
    this.#isUnsure = false
    while (!this.#isClosed) {
      const wasRunning = this.#isRunning(run)
      const end = await this.#read({ ...this.#resumed(first), follow: wasRunning || undefined }, !wasRunning)
      if (end.type === 'closed') return false
      if (end.type === 'ended') {
        if (!wasRunning) return true
        if (this.#isRunning(run)) await this.#change(settleMillis)
      } else if (!(await this.#mayGoOn(end, this.#hasOpened))) return false
      if (!this.#isRunning(run)) return this.#finish(run, first)
      if (end.type === 'ended') await this.#change(this.#nextDelay())
    }
    return false
  }

  /** Reads the initial lines and waits until they are merged with the other logs. */
  async #readTail(first: LogQuery): Promise<void> {
    const { tail } = this.#options
    if (tail === null || this.#isTailOver) return
    await this.#read(first, false)
    this.#isTailOver = true
    tail.input.end()
    await tail.merged
  }

  /**
   * Fetches lines that a dropped connection may have missed at the end of a run. Returns false if following
   * should stop.
   */
  async #finish(run: Run, first: LogQuery): Promise<boolean> {
    for (let tries = 0; tries < triesToFinish && !this.#isClosed; tries++) {
      const record = this.#record
      if (record === null) break
      const isSame = this.#uid === run.uid && record.run === run.number
      const isPrevious = this.#uid === run.uid && record.run === run.number + 1
      if (!isSame && !isPrevious) break
      const end = await this.#read({ ...this.#resumed(first), previous: isPrevious || undefined }, true)
      if (end.type === 'closed') return false
      if (end.type === 'ended') {
        this.#isUnsure = this.#seen.isApart
        break
      }
      if (refusalOf(end.error, this.#options.place).type === 'never') break
      await this.#change(this.#nextDelay())
    }
    if (this.#isUnsure) this.#mark(this.#record === null ? goneText(this.#options.place) : gapText, 'warning')
    this.#isUnsure = false
    return true
  }

  /** Returns false if the container will not restart. */
  async #nextRun(run: Run): Promise<boolean> {
    const { place } = this.#options
    for (;;) {
      const record = this.#record
      if (this.#isClosed || record === null) {
        this.#phase('ended')
        return false
      }
      const isOther = this.#uid !== run.uid || (record.run !== null && record.run !== run.number)
      if (isOther) {
        const isAnew = this.#uid !== run.uid
        const unseen = (record.run ?? 0) - run.number - 1
        this.#mark(
          isAnew ? `Pod ${place.pod} was recreated.` : restartText(place, record.end, unseen),
          isAnew || record.end?.exitCode === 0 ? 'unknown' : 'warning',
        )
        return true
      }
      if (!record.isRestarted && !record.isRunning) {
        this.#phase('ended')
        return false
      }
      this.#phase('waiting', waitingError(place, record.waiting))
      await this.#change()
    }
  }

  /** Reads the log without following it, retrying transient errors. */
  async #readOnce(query: LogQuery): Promise<void> {
    while (!this.#isClosed) {
      const end = await this.#read({ ...query, ...this.#resumed(query) }, true)
      if (end.type === 'closed') return
      if (end.type === 'ended') return this.#phase('ended')
      const refusal = refusalOf(end.error, this.#options.place)
      if (refusal.type === 'waiting') return this.#phase('ended', refusal.error)
      if (!(await this.#mayGoOn(end))) return
    }
  }

  #isRunning(run: Run): boolean {
    const record = this.#record
    return record?.isRunning === true && record.run === run.number && this.#uid === run.uid
  }

  #resumed(first: LogQuery): LogQuery {
    const from = this.#seen.resumeFrom
    if (from !== null) return { sinceTime: new Date(from * 1000).toISOString().replace('.000Z', 'Z') }
    // No lines yet. Resume from the first response, since `tailLines` could skip lines written since.
    if (first.tailLines === undefined || Number.isNaN(this.#openedAt)) return first
    return { sinceTime: new Date(this.#openedAt - 1000).toISOString() }
  }

  async #read(query: LogQuery, takesRest: boolean): Promise<ReadingEnd> {
    const { session, slicer, place, tail } = this.#options
    const input = this.#isTailOver ? null : (tail?.input ?? null)
    this.#seen.resume()
    this.#phase(this.#isUnsure ? 'retrying' : 'connecting', this.#lastError)
    const end = await readLog({
      session,
      slicer,
      place,
      query,
      takesRest,
      signal: this.#closing.signal,
      opened: date => {
        this.#hasOpened = true
        this.#openedAt = Number.isNaN(this.#openedAt) ? date : this.#openedAt
        this.#phase('live')
      },
      line: (bytes, cut) => this.#line(bytes, cut, input),
      pause: () => input?.room() ?? Promise.resolve(),
    })
    if (end.type === 'lost') this.#isUnsure = true
    if (end.type === 'ended' && !this.#seen.isApart) this.#isUnsure = false
    return end
  }

  #line(bytes: Buffer, cut: number, input: TailInput | null): void {
    const { place, sink } = this.#options
    const time = this.#times.read(bytes)
    const trouble = time.prefix === 0 ? troubleText(bytes.toString('utf8', 0, 1000), place) : null
    if (trouble !== null) {
      this.#mark(trouble, 'warning')
      return
    }
    const kind = this.#seen.take(bytes, time)
    if (kind === 'repeat') return
    if (kind === 'gap') {
      this.#mark(this.#seen.takeDoubt() || gapText, 'warning')
      this.#isUnsure = false
    }
    this.#lastMark = ''
    // Reset the backoff now that lines are arriving.
    if (this.#hasWaited) this.#delays = this.#newDelays()
    this.#hasWaited = false
    if (input !== null) input.put({ bytes, cut, time })
    else sink.line(bytes, time, cut)
  }

  /**
   * Waits before the next attempt. Returns false if the error is final.
   * @param retryNotFound a 404 can arrive before the watch reports that the Pod was deleted or recreated
   */
  async #mayGoOn(
    end: Extract<ReadingEnd, { readonly error: AppErrorBody }>,
    retryNotFound = false,
  ): Promise<boolean> {
    const refusal =
      end.type === 'lost' || (retryNotFound && end.error.kind === 'gone')
        ? ({ type: 'later', error: end.error } as const)
        : refusalOf(end.error, this.#options.place)
    if (refusal.type === 'never') {
      this.#phase(this.#record === null ? 'ended' : 'failed', refusal.error)
      return false
    }
    this.#lastError = refusal.error
    this.#phase(refusal.type === 'waiting' ? 'waiting' : 'retrying', refusal.error)
    const delay = Math.max(this.#nextDelay(), (refusal.error.retryAfterSeconds ?? 0) * 1000)
    await this.#change(delay, refusal.error.kind !== 'throttled')
    return !this.#isClosed
  }

  #nextDelay(): number {
    this.#hasWaited = true
    return this.#delays.next().value
  }

  #newDelays(): Generator<number, never> {
    return backoffDelays(retries, this.#options.random)
  }

  #phase(phase: LogSource['phase'], reason?: AppErrorBody): void {
    if (phase === 'live') this.#lastError = undefined
    if (!this.#isClosed) this.#options.sink.phase(phase, reason)
  }

  /** Suppresses consecutive duplicate markers. */
  #mark(text: string, meaning: LogMark['meaning']): void {
    if (this.#isClosed || text === this.#lastMark) return
    this.#lastMark = text
    this.#options.sink.mark(text, meaning)
  }

  /** Waits for a container update, a session reconnect or the timeout. */
  async #change(milliseconds?: number, wakes = true): Promise<void> {
    if (this.#isClosed) return
    const { clock, session } = this.#options
    const { promise, resolve } = Promise.withResolvers<void>()
    const timer = milliseconds === undefined ? null : clock.after(milliseconds, resolve)
    const unsubscribe = wakes ? session.wakeups.subscribe(() => resolve()) : () => undefined
    this.#wake = wakes ? resolve : () => undefined
    this.#stopWaiting = resolve
    try {
      await promise
    } finally {
      timer?.cancel()
      unsubscribe()
    }
  }
}

/** One run of a container, identified by Pod UID and restart count. */
interface Run {
  readonly uid: string
  readonly number: number
}

function firstQuery({ tail, sinceSeconds }: LogOptions): LogQuery {
  return { tailLines: tail ?? undefined, sinceSeconds: sinceSeconds ?? undefined }
}
