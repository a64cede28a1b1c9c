import type { ClusterSession } from '#main/cluster/session/index.ts'
import type { TimeSlicer } from '#main/cluster/watch/index.ts'
import { type Backoff, backoffDelays, type Clock } from '#shared/async/index.ts'
import type { AppErrorBody } from '#shared/errors/index.ts'
import type { LogNotice, LogOptions, LogSource } from '#shared/ipc/index.ts'
import type { ContainerRef } from '#shared/kube/index.ts'
import {
  classifyLogError,
  describeInlineError,
  gapMessage,
  podDeletedMessage,
  restartMessage,
  waitingError,
} from './messages.ts'
import type { ContainerRecord } from './pods.ts'
import { type LogQuery, type ReadLogResult, readLog } from './readLog.ts'
import { SeenLines } from './seenLines.ts'
import type { TailInput } from './tailMerge.ts'
import { type LineTime, TimestampParser } from './timestamps.ts'

/** Receives a follower's lines, notices and phase changes. */
export interface FollowerSink {
  onLine(bytes: Buffer, time: LineTime, truncatedBytes: number): void
  onNotice(text: string, tone: LogNotice['tone']): void
  onPhase(phase: LogSource['phase'], reason?: AppErrorBody): void
}

export interface FollowerOptions {
  readonly session: ClusterSession
  readonly clock: Clock
  readonly random: () => number
  readonly slicer: TimeSlicer
  readonly source: ContainerRef
  readonly logOptions: LogOptions
  /** True if the Pod appeared after the session started, so its whole log is read. */
  readonly isNewPod: boolean
  /** Receives the initial lines when several logs are merged by timestamp. */
  readonly tail: { readonly input: TailInput; readonly merged: Promise<void> } | null
  readonly sink: FollowerSink
}

const backoff: Backoff = { initialMs: 500, factor: 2, maxMs: 15_000, jitter: 0.3 }
/** How long the kubelet may take to report termination after a container's log ends. */
const statusDelayMs = 2500
const maxDrainAttempts = 5

/**
 * Follows one container's log across restarts. After a disconnect, it resumes from the last line and drops
 * duplicates. If lines may be missing or repeated, it inserts a warning.
 */
export class Follower {
  readonly #options: FollowerOptions
  readonly #timestampParser = new TimestampParser()
  readonly #abortController = new AbortController()
  #container: ContainerRecord | null
  #podUid: string
  /** Ends the current wait, if that wait can be interrupted by updates. */
  #wake: () => void = () => undefined
  /** Ends the current wait unconditionally. */
  #stopWaiting: () => void = () => undefined
  readonly #seenLines = new SeenLines()
  #delays: Generator<number, never>
  /** Whether the backoff has advanced since the last line. */
  #hasBackedOff = false
  /** Server time of the first response. Used to resume if the connection drops before any line. */
  #openedAt = Number.NaN
  #hasOpened = false
  #isTailDone = false
  #lastNotice = ''
  /** Why the last attempt failed; undefined once one succeeds. */
  #lastError: AppErrorBody | undefined
  /** The connection was lost, and later reads have not yet confirmed that no lines were missed. */
  #hasPossibleGap = false

  constructor(container: ContainerRecord, uid: string, options: FollowerOptions) {
    this.#container = container
    this.#podUid = uid
    this.#options = options
    this.#delays = this.#createDelays()
  }

  /** Follows until the container finishes or `close` is called. Rejects only on internal errors. */
  async run(): Promise<void> {
    const { logOptions } = this.#options
    try {
      if (logOptions.previous) await this.#readOnce({ previous: true, ...toInitialQuery(logOptions) })
      else if (!logOptions.follow) await this.#readOnce(toInitialQuery(logOptions))
      else await this.#follow()
    } finally {
      this.#options.tail?.input.end()
    }
  }

  /** Updates the container's state. `container` is null if the Pod was deleted. */
  update(container: ContainerRecord | null, uid: string): void {
    if (container !== null) this.#podUid = uid
    this.#container = container
    this.#wake()
  }

  close(): void {
    this.#abortController.abort()
    this.#stopWaiting()
  }

  get #isClosed(): boolean {
    return this.#abortController.signal.aborted
  }

  async #follow(): Promise<void> {
    const { isNewPod, logOptions } = this.#options
    let query = isNewPod ? {} : toInitialQuery(logOptions)
    while (!this.#isClosed) {
      const run = await this.#waitForStart()
      if (run === null) return
      this.#seenLines.onRestart()
      if (!(await this.#followRun(run, query))) return
      if (!(await this.#waitForNextRun(run))) return
      query = {}
    }
  }

  /** Returns null if the container will never start. */
  async #waitForStart(): Promise<ContainerRun | null> {
    for (;;) {
      const container = this.#container
      if (this.#isClosed || container === null) {
        this.#setPhase('ended')
        return null
      }
      if (container.restartCount !== null) return { uid: this.#podUid, restartCount: container.restartCount }
      this.#setPhase('waiting', waitingError(this.#options.source, container.waitingReason))
      await this.#waitForChange()
    }
  }

  /** Reads one run to its end. Returns false if following should stop. */
  async #followRun(run: ContainerRun, initialQuery: LogQuery): Promise<boolean> {
    await this.#readTail(initialQuery)
    this.#hasPossibleGap = false
    while (!this.#isClosed) {
      const wasRunning = this.#isRunning(run)
      const query = { ...this.#getResumeQuery(initialQuery), follow: wasRunning || undefined }
      const result = await this.#read(query, !wasRunning)
      if (result.type === 'closed') return false
      if (result.type === 'ended') {
        if (!wasRunning) return true
        if (this.#isRunning(run)) await this.#waitForChange(statusDelayMs)
      } else if (!(await this.#waitToRetry(result, this.#hasOpened))) return false
      if (!this.#isRunning(run)) return this.#drainRun(run, initialQuery)
      if (result.type === 'ended') await this.#waitForChange(this.#nextDelayMs())
    }
    return false
  }

  /** Reads the initial lines and waits until they are merged with the other logs. */
  async #readTail(initialQuery: LogQuery): Promise<void> {
    const { tail } = this.#options
    if (tail === null || this.#isTailDone) return
    await this.#read(initialQuery, false)
    this.#isTailDone = true
    tail.input.end()
    await tail.merged
  }

  /**
   * Fetches lines that a dropped connection may have missed at the end of a run. Returns false if following
   * should stop.
   */
  async #drainRun(run: ContainerRun, initialQuery: LogQuery): Promise<boolean> {
    for (let attempt = 0; attempt < maxDrainAttempts && !this.#isClosed; attempt++) {
      const container = this.#container
      if (container === null) break
      const isSameRun = this.#podUid === run.uid && container.restartCount === run.restartCount
      const isPrevious = this.#podUid === run.uid && container.restartCount === run.restartCount + 1
      if (!isSameRun && !isPrevious) break
      const query = { ...this.#getResumeQuery(initialQuery), previous: isPrevious || undefined }
      const result = await this.#read(query, true)
      if (result.type === 'closed') return false
      if (result.type === 'ended') {
        this.#hasPossibleGap = this.#seenLines.hasGap
        break
      }
      if (classifyLogError(result.error, this.#options.source).type === 'fatal') break
      await this.#waitForChange(this.#nextDelayMs())
    }
    if (this.#hasPossibleGap) {
      const message = this.#container === null ? podDeletedMessage(this.#options.source) : gapMessage
      this.#addNotice(message, 'warning')
    }
    this.#hasPossibleGap = false
    return true
  }

  /** Returns false if the container will not restart. */
  async #waitForNextRun(run: ContainerRun): Promise<boolean> {
    const { source } = this.#options
    for (;;) {
      const container = this.#container
      if (this.#isClosed || container === null) {
        this.#setPhase('ended')
        return false
      }
      if (this.#podUid !== run.uid) {
        this.#addNotice(`Pod ${source.pod} was recreated.`, 'unknown')
        return true
      }
      if (container.restartCount !== null && container.restartCount !== run.restartCount) {
        const missedRuns = container.restartCount - run.restartCount - 1
        const tone = container.termination?.exitCode === 0 ? 'unknown' : 'warning'
        this.#addNotice(restartMessage(source, container.termination, missedRuns), tone)
        return true
      }
      if (!container.willRestart && !container.isRunning) {
        this.#setPhase('ended')
        return false
      }
      this.#setPhase('waiting', waitingError(source, container.waitingReason))
      await this.#waitForChange()
    }
  }

  /** Reads the log without following it, retrying transient errors. */
  async #readOnce(query: LogQuery): Promise<void> {
    while (!this.#isClosed) {
      const result = await this.#read({ ...query, ...this.#getResumeQuery(query) }, true)
      if (result.type === 'closed') return
      if (result.type === 'ended') return this.#setPhase('ended')
      const failure = classifyLogError(result.error, this.#options.source)
      if (failure.type === 'waiting') return this.#setPhase('ended', failure.error)
      if (!(await this.#waitToRetry(result))) return
    }
  }

  #isRunning({ uid, restartCount }: ContainerRun): boolean {
    const container = this.#container
    return container?.isRunning === true && container.restartCount === restartCount && this.#podUid === uid
  }

  #getResumeQuery(initialQuery: LogQuery): LogQuery {
    const epochSeconds = this.#seenLines.resumeFromSeconds
    if (epochSeconds !== null)
      return { sinceTime: new Date(epochSeconds * 1000).toISOString().replace('.000Z', 'Z') }
    // No lines yet. Resume from the first response, since `tailLines` could skip lines written since.
    if (initialQuery.tailLines === undefined || Number.isNaN(this.#openedAt)) return initialQuery
    return { sinceTime: new Date(this.#openedAt - 1000).toISOString() }
  }

  async #read(query: LogQuery, flushPartialLine: boolean): Promise<ReadLogResult> {
    const { session, slicer, source, tail } = this.#options
    const input = this.#isTailDone ? null : (tail?.input ?? null)
    this.#seenLines.resume()
    this.#setPhase(this.#hasPossibleGap ? 'retrying' : 'connecting', this.#lastError)
    const result = await readLog({
      session,
      slicer,
      source,
      query,
      flushPartialLine,
      signal: this.#abortController.signal,
      onOpen: date => {
        this.#hasOpened = true
        this.#openedAt = Number.isNaN(this.#openedAt) ? date : this.#openedAt
        this.#setPhase('live')
      },
      onLine: (bytes, truncatedBytes) => this.#handleLine(bytes, truncatedBytes, input),
      waitForDrain: () => input?.waitForSpace() ?? Promise.resolve(),
    })
    if (result.type === 'streamFailed') this.#hasPossibleGap = true
    if (result.type === 'ended' && !this.#seenLines.hasGap) this.#hasPossibleGap = false
    return result
  }

  #handleLine(bytes: Buffer, truncatedBytes: number, input: TailInput | null): void {
    const { source, sink } = this.#options
    const time = this.#timestampParser.parse(bytes)
    const warning =
      time.prefixLength === 0 ? describeInlineError(bytes.toString('utf8', 0, 1000), source) : null
    if (warning !== null) {
      this.#addNotice(warning, 'warning')
      return
    }
    const kind = this.#seenLines.add(bytes, time)
    if (kind === 'repeat') return
    if (kind === 'gap') {
      this.#addNotice(this.#seenLines.takeWarning() || gapMessage, 'warning')
      this.#hasPossibleGap = false
    }
    this.#lastNotice = ''
    // Reset the backoff now that lines are arriving.
    if (this.#hasBackedOff) this.#delays = this.#createDelays()
    this.#hasBackedOff = false
    if (input !== null) input.push({ bytes, truncatedBytes, time })
    else sink.onLine(bytes, time, truncatedBytes)
  }

  /**
   * Waits before the next attempt. Returns false if the error is final.
   * @param retryNotFound a 404 can arrive before the watch reports that the Pod was deleted or recreated
   */
  async #waitToRetry(
    result: Extract<ReadLogResult, { readonly error: AppErrorBody }>,
    retryNotFound = false,
  ): Promise<boolean> {
    const failure =
      result.type === 'streamFailed' || (retryNotFound && result.error.kind === 'gone')
        ? ({ type: 'retryable', error: result.error } as const)
        : classifyLogError(result.error, this.#options.source)
    if (failure.type === 'fatal') {
      this.#setPhase(this.#container === null ? 'ended' : 'failed', failure.error)
      return false
    }
    this.#lastError = failure.error
    this.#setPhase(failure.type === 'waiting' ? 'waiting' : 'retrying', failure.error)
    const delayMs = Math.max(this.#nextDelayMs(), (failure.error.retryAfterSeconds ?? 0) * 1000)
    await this.#waitForChange(delayMs, failure.error.kind !== 'throttled')
    return !this.#isClosed
  }

  #nextDelayMs(): number {
    this.#hasBackedOff = true
    return this.#delays.next().value
  }

  #createDelays(): Generator<number, never> {
    return backoffDelays(backoff, this.#options.random)
  }

  #setPhase(phase: LogSource['phase'], reason?: AppErrorBody): void {
    if (phase === 'live') this.#lastError = undefined
    if (!this.#isClosed) this.#options.sink.onPhase(phase, reason)
  }

  /** Suppresses consecutive duplicate notices. */
  #addNotice(text: string, tone: LogNotice['tone']): void {
    if (this.#isClosed || text === this.#lastNotice) return
    this.#lastNotice = text
    this.#options.sink.onNotice(text, tone)
  }

  /** Waits for a container update, a session reconnect or the timeout. */
  async #waitForChange(timeoutMs?: number, isInterruptible = true): Promise<void> {
    if (this.#isClosed) return
    const { clock, session } = this.#options
    const { promise, resolve } = Promise.withResolvers<void>()
    const timer = timeoutMs === undefined ? null : clock.after(timeoutMs, resolve)
    const unsubscribe = isInterruptible ? session.resumeCount.subscribe(() => resolve()) : () => undefined
    this.#wake = isInterruptible ? resolve : () => undefined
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
interface ContainerRun {
  readonly uid: string
  readonly restartCount: number
}

function toInitialQuery({ tail, sinceSeconds }: LogOptions): LogQuery {
  return { tailLines: tail ?? undefined, sinceSeconds: sinceSeconds ?? undefined }
}
