import type { Buffer } from 'node:buffer'
import { type ApiClient, listPages } from '#main/cluster/api/index.ts'
import { type ApiRequest, getSnapshotGap } from '#main/cluster/session/index.ts'
import { type AppErrorBody, isAppError } from '#shared/errors/index.ts'
import type { WatchFallback } from '#shared/ipc/index.ts'
import type { ProbeSource } from './bufferingDetector.ts'
import { deliversEvents, detectMissedEvents } from './checks.ts'
import { checkVersionReached } from './checkVersionReached.ts'
import { CollectionRequests } from './collectionRequests.ts'
import type { Step, WatchOutcome } from './decisions.ts'
import { type Decoder, getTotalCount, type WatchEvent } from './decode.ts'
import type { WatchDependencies } from './dependencies.ts'
import type { ReflectorHandover } from './handover.ts'
import type { MonitoredStream } from './heartbeat.ts'
import { LineSplitter, LineTooLong } from './lines.ts'
import type { PhaseTracker } from './phaseTracker.ts'
import { StallGuard } from './stallGuard.ts'
import {
  countRequest,
  listRequest,
  type ObjectName,
  objectWatchRequest,
  shortWatchRequest,
  streamingListRequest,
  targetKey,
  versionCheckRequest,
  watchRequest,
} from './target.ts'
import type { RequestFormat, WatchSink, WatchTarget } from './types.ts'
import { connectionError, headerTimeoutReason, WatchConnection } from './watchConnection.ts'

const pageSize = 500
/** Stall timeouts for streaming lists. The shorter one applies until a streaming list has succeeded. */
const firstStreamTimeoutMs = 1200
const streamTimeoutMs = 5000
/** Doubles after each timeout, for slow servers. */
const watchHeaderTimeoutMs = 4000
/** The API server itself gives up on a request after 60 seconds. */
const requestTimeoutMs = 65_000
const versionCheckJitterMs = 500

/**
 * Sends the list and watch requests for one collection and writes the results to its store. The reflector
 * chooses each step (streaming list, paginated list, watch or poll) from the previous step's outcome.
 */
export class CollectionReader implements MonitoredStream, ProbeSource {
  readonly #api: ApiClient
  readonly #requests: CollectionRequests
  readonly #sink: WatchSink
  readonly #phases: PhaseTracker
  readonly #environment: WatchDependencies
  /** Aborts the current step's requests. */
  #stepController = new AbortController()
  readonly #lifetime = new AbortController()
  #interruption: WatchOutcome | null = null
  /** Monotonic time from `clock.elapsed()`, as are `#openedAt` and `lastByteAt`. */
  #startedAt = 0
  #connection: WatchConnection | null = null
  #openedAt: number | null = null
  #itemCount = 0
  /** The resourceVersion to watch from; empty while there is no complete list. */
  version = ''
  lastByteAt = 0
  /** The server may have been replaced, so the next watch verifies the resourceVersion. */
  needsVersionCheck = false
  #headerTimeoutMs = watchHeaderTimeoutMs
  /** An existing object to watch when testing whether a proxy buffers events. */
  #probeObject: ObjectName | null = null
  #probeController: AbortController | null = null
  #usedStreamingList = false

  constructor(
    api: ApiClient,
    target: WatchTarget,
    options: RequestFormat,
    sink: WatchSink,
    phases: PhaseTracker,
    environment: WatchDependencies,
  ) {
    this.#api = api
    this.#requests = new CollectionRequests(api, target, options)
    this.#sink = sink
    this.#phases = phases
    this.#environment = environment
  }

  get isBackground(): boolean {
    return this.#sink.isBackground
  }

  get canGet(): boolean {
    return this.#requests.objectName !== null
  }

  get isWatching(): boolean {
    return this.#connection !== null && this.version !== ''
  }

  get canProbe(): boolean {
    const isWatchable = this.#api.find(this.#requests.target.resource)?.verbs.includes('watch') ?? true
    return isWatchable && this.#probeObject !== null && this.version !== ''
  }

  async probe(signal: AbortSignal): Promise<boolean> {
    const probeObject = this.#probeObject
    if (probeObject === null) return false
    this.#probeController = new AbortController()
    const combinedSignal = AbortSignal.any([signal, this.#probeController.signal])
    return this.#open(requestTimeoutMs, combinedSignal, requestSignal =>
      objectWatchRequest(this.#requests.options(requestSignal), probeObject),
    )
      .then(connection => deliversEvents(connection, this.#environment.clock))
      .catch(() => false)
  }

  getHandover(): ReflectorHandover {
    return {
      target: this.#requests.target,
      phases: this.#phases,
      version: this.version,
      needsVersionCheck: this.needsVersionCheck,
      usedStreamingList: this.#usedStreamingList,
      probeObject: this.#probeObject && {
        namespace: this.#probeObject.namespace,
        name: this.#probeObject.name,
      },
    }
  }

  resumeFrom(handover: ReflectorHandover): void {
    this.version = handover.version
    this.needsVersionCheck = handover.needsVersionCheck
    this.#usedStreamingList = handover.usedStreamingList
    // A narrower watch might not see the probe object's deletion.
    if (targetKey(handover.target) === targetKey(this.#requests.target))
      this.#probeObject = handover.probeObject
  }

  /** Returns the step's outcome and how long its connection was open. */
  async perform(step: Step): Promise<{ readonly outcome: WatchOutcome; readonly openMs: number }> {
    this.#stepController = new AbortController()
    this.#interruption = null
    this.#startedAt = this.#now()
    this.#openedAt = null
    const outcome = await this.#runStep(step)
    return { outcome, openMs: this.#openedAt === null ? 0 : this.#now() - this.#openedAt }
  }

  /** Interrupts the current step, unless its request is younger than `minAgeMs`. */
  interrupt(outcome: WatchOutcome, minAgeMs: number): void {
    if (this.#now() - (this.#openedAt ?? this.#startedAt) < minAgeMs) return
    if (this.#connection !== null) this.#connection.interrupt(outcome)
    else {
      this.#interruption = outcome
      this.#stepController.abort()
    }
  }

  onDeliveryChange(): void {
    if (!this.isWatching || this.#environment.buffering.state.get() !== 'direct') return
    this.#markLive(this.#getFallback())
    this.#sink.onProgress()
  }

  async check(timeoutMs: number): Promise<'alive' | 'unresponsive'> {
    const connection = this.#connection
    const { version, lastByteAt } = this
    if (connection === null || version === '') return 'alive'
    try {
      const testWatch = await this.#open(timeoutMs, this.#lifetime.signal, signal =>
        shortWatchRequest(this.#requests.options(signal), version),
      )
      // The headers show that the server is alive. Read the body in the background.
      void detectMissedEvents(testWatch, this.#environment.clock).then(hasMissed => {
        const isStillSilent = this.#connection === connection && this.lastByteAt === lastByteAt
        if (!hasMissed || !isStillSilent) return
        this.#environment.buffering.verify()
        connection.interrupt({ type: 'renewed' })
      })
      return 'alive'
    } catch (error) {
      if (!isAppError(error)) return 'alive'
      // Servers authorize a watch only when it starts, so a revoked permission does not end it.
      if (error.body.kind === 'denied' || error.body.status === 410)
        connection.interrupt({ type: 'failed', error: error.body })
      // Any HTTP response means the server is alive, so the existing stream can continue.
      return error.body.kind === 'unreachable' ? 'unresponsive' : 'alive'
    }
  }

  onStall(error: AppErrorBody, lostAt?: number): void {
    this.#phases.setStalled(error, lostAt)
    this.#connection?.interrupt({ type: 'stalled', error })
  }

  close(): void {
    this.#environment.heartbeat.remove(this)
    this.#lifetime.abort()
    this.#stepController.abort()
    this.#connection?.interrupt({ type: 'ended' })
  }

  get #isClosed(): boolean {
    return this.#lifetime.signal.aborted
  }

  #now(): number {
    return this.#environment.clock.elapsed()
  }

  async #runStep(step: Step): Promise<WatchOutcome> {
    try {
      switch (step) {
        case 'stream':
          return await this.#stream()
        case 'watch':
          return await this.#watch()
        case 'pages':
        case 'poll':
          return await this.#list(step)
        case 'get':
          return await this.#get()
      }
    } catch (error) {
      if (this.#interruption !== null) return this.#interruption
      if (error instanceof LineTooLong) return this.#requests.malformed(error.message)
      // Do not use the parser's message, which quotes untrusted response content.
      if (error instanceof SyntaxError) return this.#requests.malformed('invalid JSON')
      if (!isAppError(error)) throw error
      if (error.body.reason === headerTimeoutReason) {
        if (step === 'stream') return { type: 'incompleteStream' }
        this.#headerTimeoutMs = Math.min(this.#headerTimeoutMs * 2, requestTimeoutMs)
        this.#environment.buffering.verify()
      }
      return { type: 'failed', error: error.body }
    }
  }

  async #stream(): Promise<WatchOutcome> {
    this.version = ''
    this.#itemCount = 0
    this.#usedStreamingList = true
    this.#probeObject = null
    this.#phases.startList()
    const countController = new AbortController()
    if (this.#requests.isTable) void this.#fetchTotal(countController.signal)
    try {
      const connection = await this.#open(this.#streamTimeoutMs(), this.#stepController.signal, signal =>
        streamingListRequest(this.#requests.options(signal), this.#randomTimeoutSeconds()),
      )
      this.#sink.begin()
      return await this.#consume(connection)
    } finally {
      countController.abort()
    }
  }

  async #watch(): Promise<WatchOutcome> {
    const { version } = this
    const connection = await this.#open(this.#headerTimeoutMs, this.#stepController.signal, signal =>
      watchRequest(this.#requests.options(signal), version, this.#randomTimeoutSeconds()),
    )
    this.#headerTimeoutMs = watchHeaderTimeoutMs
    this.#markLive(this.#getFallback())
    // Delay the version check so that reconnecting watches finish their TLS handshakes first.
    const { clock, random } = this.#environment
    const delayMs = this.#now() - this.#startedAt + random() * versionCheckJitterMs
    const timer = this.needsVersionCheck
      ? clock.after(delayMs, () => void this.#verifyVersion(connection, version))
      : null
    return this.#consume(connection).finally(() => timer?.cancel())
  }

  async #verifyVersion(connection: WatchConnection, version: string): Promise<void> {
    // The new connection may pass through a different proxy.
    this.#environment.buffering.verify()
    const request = versionCheckRequest(this.#requests.options(this.#stepController.signal), version)
    const isOpen = (): boolean => this.#connection === connection
    const result = await checkVersionReached(this.#api.session, this.#environment.clock, request, isOpen)
    if (result === 'unknown') return
    this.needsVersionCheck = false
    if (result !== 'reached') connection.interrupt({ type: 'failed', error: result })
    else if (isOpen()) this.#sink.onProgress()
  }

  async #list(step: 'pages' | 'poll'): Promise<WatchOutcome> {
    // Later polls refresh silently. Only the first list shows progress.
    const isQuiet = step === 'poll' && this.#phases.isSynced
    if (!isQuiet) this.#phases.startList()
    const decoder = this.#requests.createDecoder()
    let receivedCount = 0
    let version = ''
    this.version = ''
    this.#usedStreamingList = false
    this.#probeObject = null
    this.#sink.begin()
    const pages = listPages(async continueToken => {
      const response = await this.#api.session.request(this.#pageRequest(continueToken))
      this.#openedAt ??= this.#now()
      const page = decoder.decodePage(decoder.parseJson(await response.text()))
      return { page, continue: page?.continue ?? '' }
    })
    for await (const { page } of pages) {
      if (page === null) return this.#requests.malformed('not a list')
      if (page.unnamedCount > 0) return this.#requests.malformed('the list has items without metadata')
      if (page.columns !== null) this.#sink.setColumns(page.columns)
      for (const item of page.items) {
        this.#sink.put(item)
        if (this.#environment.timeSlicer.shouldYield()) await this.#environment.timeSlicer.pause()
        if (this.#isClosed) return { type: 'ended' }
      }
      receivedCount += page.items.length
      if (!isQuiet) this.#phases.reportProgress(receivedCount, getTotalCount(page, receivedCount))
      this.#probeObject = page.items[0] ?? this.#probeObject
      version = page.version
    }
    this.version = version
    this.#sink.commit()
    this.#markLive(step === 'poll' ? 'polling' : this.#getFallback())
    return { type: 'listed' }
  }

  async #get(): Promise<WatchOutcome> {
    this.version = ''
    const items = await this.#requests.getObject(this.#stepController.signal)
    if (items === null) return this.#requests.malformed('not an object')
    this.#sink.begin()
    for (const item of items) this.#sink.put(item)
    this.#sink.commit()
    this.#phases.setLive('polling')
    return { type: 'listed' }
  }

  /** Reads a watch to its end. Without a version, it begins with the initial events. */
  async #consume(connection: WatchConnection): Promise<WatchOutcome> {
    const decoder = this.#requests.createDecoder()
    const lines = new LineSplitter()
    this.#connection = connection
    this.lastByteAt = this.#now()
    this.#openedAt = this.lastByteAt
    const guard = new StallGuard(this.#environment.clock, this.#streamTimeoutMs(), () =>
      this.#handleStall(connection),
    )
    let isInitialList = this.version === ''
    try {
      for (;;) {
        if (this.version !== '') this.#sink.onProgress()
        if (this.version === '') guard.startTimer('initialEvents')
        else if (lines.hasPartialLine) guard.startTimer('restOfLine')
        const chunk = await connection.next()
        if (chunk.type === 'interrupted') {
          if (chunk.outcome.type !== 'stalled') this.#phases.markUpToDate()
          return chunk.outcome
        }
        this.#phases.markUpToDate()
        if (chunk.type === 'end') return this.#requests.getEndOutcome(lines.flush(), this.version)
        this.lastByteAt = this.#now()
        guard.recordBytes(chunk.bytes.length)
        const outcome = await this.#applyLines(decoder, lines.push(chunk.bytes))
        if (outcome !== null) return outcome
        if (this.version === '') continue
        if (isInitialList && !lines.hasPartialLine) {
          isInitialList = false
          this.#environment.buffering.recordStreamSuccess()
        }
        this.#markLive(this.#getFallback())
      }
    } catch (error) {
      if (error instanceof LineTooLong) throw error
      this.#phases.markUpToDate()
      this.needsVersionCheck = true
      const purpose = `watch ${this.#requests.description}`
      return { type: 'disconnected', error: connectionError(error, this.#api.session, purpose) }
    } finally {
      guard.cancel()
      this.#connection = null
      connection.close()
    }
  }

  /** Applies watch events. Returns an outcome if the stream must end. */
  async #applyLines(decoder: Decoder, lines: Iterable<Buffer>): Promise<WatchOutcome | null> {
    const { timeSlicer } = this.#environment
    for (const line of lines) {
      for (const event of decoder.decodeEvents(line)) {
        if (this.version === '' && decoder.hasSeenChange) return { type: 'incompleteStream' }
        const outcome = this.#applyEvent(event)
        if (outcome !== null) return outcome
      }
      if (timeSlicer.shouldYield()) await timeSlicer.pause()
      if (this.#isClosed) return { type: 'ended' }
    }
    if (this.version === '' && this.#itemCount > 0) this.#phases.reportProgress(this.#itemCount, null)
    return null
  }

  #applyEvent(event: WatchEvent): WatchOutcome | null {
    switch (event.type) {
      case 'columns':
        this.#sink.setColumns(event.columns)
        return null
      case 'put':
        this.#probeObject ??= event.item
        this.#sink.put(event.item)
        return this.#advanceVersion(event.item.version)
      case 'remove':
        if (this.#probeObject?.name === event.item.name) {
          this.#probeObject = null
          this.#probeController?.abort()
        }
        this.#sink.remove(event.item)
        return this.#advanceVersion(event.item.version)
      case 'bookmark':
        return this.#handleBookmark(event.version, event.endsInitialEvents)
      case 'error':
        return { type: 'failed', error: this.#requests.withContext(event.error) }
      case 'malformed':
        return this.#requests.malformed(event.reason)
    }
  }

  /** The version of an initial event is not a valid resume point. */
  #advanceVersion(version: string): null {
    if (this.version === '') this.#itemCount++
    else if (version !== '') this.version = version
    return null
  }

  #handleBookmark(version: string, endsInitialEvents: boolean): WatchOutcome | null {
    if (version === '') return this.#requests.malformed('a bookmark has no resourceVersion')
    if (this.version === '') {
      if (!endsInitialEvents) return null
      this.needsVersionCheck = false
      this.#sink.commit()
    }
    this.version = version
    return null
  }

  #handleStall(connection: WatchConnection): void {
    if (this.version === '') connection.interrupt({ type: 'incompleteStream' })
    else {
      const message = 'The watch stopped in the middle of an event.'
      this.#environment.buffering.verify()
      connection.interrupt({
        type: 'stalled',
        error: this.#requests.withContext({ kind: 'unreachable', message }),
      })
    }
  }

  #getFallback(): WatchFallback | undefined {
    if (this.#environment.buffering.state.get() !== 'direct') return 'unconfirmed'
    return this.#usedStreamingList ? undefined : 'listWatch'
  }

  #markLive(fallback: WatchFallback | undefined): void {
    if (this.#isClosed) return
    const { heartbeat, buffering } = this.#environment
    heartbeat.add(this)
    if (fallback === 'unconfirmed' || buffering.state.get() === 'buffered') buffering.verify()
    this.#phases.setLive(fallback, getSnapshotGap(this.#api.session, this.#requests.target.resource))
  }

  #streamTimeoutMs(): number {
    return this.#environment.buffering.hasStreamed ? streamTimeoutMs : firstStreamTimeoutMs
  }

  /** Fetches the total for the progress indicator, on a best-effort basis. */
  async #fetchTotal(signal: AbortSignal): Promise<void> {
    try {
      const response = await this.#api.session.request(countRequest(this.#requests.options(signal)))
      const page = this.#requests.createDecoder().decodePage(await response.json())
      // `remainingItemCount` is omitted with selectors, and when there is only one page.
      if (page?.remaining == null || signal.aborted || this.version !== '') return
      this.#phases.reportProgress(this.#itemCount, page.remaining + 1)
    } catch (error) {
      if (!signal.aborted) this.#environment.log('info', `cannot count ${this.#requests.description}`, error)
    }
  }

  #open(
    timeoutMs: number,
    signal: AbortSignal,
    request: (signal: AbortSignal) => ApiRequest,
  ): Promise<WatchConnection> {
    return WatchConnection.open(this.#api.session, this.#environment.clock, timeoutMs, signal, request)
  }

  #pageRequest(continueToken: string): ApiRequest {
    const request = listRequest(this.#requests.options(this.#stepController.signal), pageSize, continueToken)
    return { ...request, idleTimeoutMs: requestTimeoutMs }
  }

  /** 30 to 60 minutes, like the server's own default, so that renewals are rare and spread out. */
  #randomTimeoutSeconds(): number {
    return Math.round(1800 + 1800 * this.#environment.random())
  }
}
