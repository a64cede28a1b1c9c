import type { Buffer } from 'node:buffer'
import type { ApiClient } from '#main/cluster/api/index.ts'
import type { ApiRequest } from '#main/cluster/session/index.ts'
import { type AppErrorBody, isAppError } from '#shared/errors/index.ts'
import type { WatchFallback } from '#shared/ipc/index.ts'
import { deliversEvents, detectMissedEvents } from './checks.ts'
import { checkVersionReached } from './checkVersionReached.ts'
import { Connection, connectionError, headerTimeoutReason } from './connection.ts'
import type { Outcome, Step } from './decisions.ts'
import { Decoder, totalOf, type WatchEvent } from './decode.ts'
import type { ProbeSource } from './delivery.ts'
import type { WatchEnvironment } from './environment.ts'
import type { MonitoredStream } from './heartbeat.ts'
import { LineSplitter, LineTooLong } from './lines.ts'
import type { PhaseTracker } from './phaseTracker.ts'
import { StallGuard } from './stallGuard.ts'
import {
  checkRequest,
  countRequest,
  describeTarget,
  listRequest,
  type ObjectName,
  probeRequest,
  streamRequest,
  versionCheckRequest,
  watchRequest,
} from './target.ts'
import type { StoreFactory, WatchStore, WatchTarget } from './types.ts'

const pageSize = 500
/** Stall timeouts for streaming lists. The shorter one applies until a streaming list has succeeded. */
const firstStreamTimeoutMs = 1200
const streamTimeoutMs = 5000
/** Doubles after each timeout, for slow servers. */
const watchHeaderTimeoutMs = 4000
/** The API server itself gives up on a request after 60 seconds. */
const requestTimeoutMs = 65_000
const verifyJitterMs = 500
const openingBrace = 0x7b

/**
 * Sends the list and watch requests for one collection and writes the results to its store. The reflector
 * chooses each step (streaming list, paginated list, watch or poll) from the previous step's outcome.
 */
export class CollectionReader implements MonitoredStream, ProbeSource {
  readonly #api: ApiClient
  readonly #target: WatchTarget
  readonly #factory: StoreFactory<WatchStore>
  readonly isBackground: boolean
  readonly #store: WatchStore
  readonly #phases: PhaseTracker
  readonly #environment: WatchEnvironment
  /** Aborts the current step's requests. */
  #stepController = new AbortController()
  readonly #lifetime = new AbortController()
  #interruption: Outcome | null = null
  /** Monotonic time from `clock.elapsed()`, as are `#openedAt` and `lastByteAt`. */
  #startedAt = 0
  #connection: Connection | null = null
  #openedAt: number | null = null
  #itemCount = 0
  /** The resourceVersion to watch from; empty while there is no complete list. */
  version = ''
  lastByteAt = 0
  #needsVersionCheck = false
  #headerTimeoutMs = watchHeaderTimeoutMs
  /** An existing object to watch when testing whether a proxy buffers events. */
  #probeObject: ObjectName | null = null
  #probeAbort: AbortController | null = null
  #isStreamed = false

  constructor(
    api: ApiClient,
    target: WatchTarget,
    factory: StoreFactory<WatchStore>,
    store: WatchStore,
    phases: PhaseTracker,
    environment: WatchEnvironment,
  ) {
    this.#api = api
    this.#target = target
    this.#factory = factory
    this.isBackground = factory.isBackground === true
    this.#store = store
    this.#phases = phases
    this.#environment = environment
  }

  get isWatching(): boolean {
    return this.#connection !== null && this.version !== ''
  }

  get canProbe(): boolean {
    const isWatchable = this.#api.find(this.#target.resource)?.verbs.includes('watch') ?? true
    return isWatchable && this.#probeObject !== null && this.version !== ''
  }

  async probe(signal: AbortSignal): Promise<boolean> {
    const sample = this.#probeObject
    if (sample === null) return false
    this.#probeAbort = new AbortController()
    const combinedSignal = AbortSignal.any([signal, this.#probeAbort.signal])
    return this.#open(requestTimeoutMs, combinedSignal, requestSignal =>
      probeRequest(this.#requestOptions(requestSignal), sample),
    )
      .then(connection => deliversEvents(connection, this.#environment.clock))
      .catch(() => false)
  }

  /** The server may have been replaced, so the next watch verifies the resource version. */
  requireVersionCheck(): void {
    this.#needsVersionCheck = true
  }

  /** Returns the step's outcome and how long its connection was open. */
  async perform(step: Step): Promise<{ readonly outcome: Outcome; readonly openMs: number }> {
    this.#stepController = new AbortController()
    this.#interruption = null
    this.#startedAt = this.#now()
    this.#openedAt = null
    const outcome = await this.#attempt(step)
    return { outcome, openMs: this.#openedAt === null ? 0 : this.#now() - this.#openedAt }
  }

  /** Interrupts the current step, unless its request is younger than `minAgeMs`. */
  interrupt(outcome: Outcome, minAgeMs: number): void {
    if (this.#now() - (this.#openedAt ?? this.#startedAt) < minAgeMs) return
    if (this.#connection !== null) this.#connection.interrupt(outcome)
    else {
      this.#interruption = outcome
      this.#stepController.abort()
    }
  }

  onDeliveryChange(): void {
    if (this.isWatching && this.#environment.delivery.state.get() === 'direct')
      this.#markLive(this.#getFallback())
  }

  async check(timeoutMs: number): Promise<'alive' | 'silent'> {
    const connection = this.#connection
    const { version, lastByteAt } = this
    if (connection === null || version === '') return 'alive'
    try {
      const testWatch = await this.#open(timeoutMs, this.#lifetime.signal, signal =>
        checkRequest(this.#requestOptions(signal), version),
      )
      // The headers show that the server is alive. Read the body in the background.
      void detectMissedEvents(testWatch, this.#environment.clock).then(hasMissed => {
        const isStillSilent = this.#connection === connection && this.lastByteAt === lastByteAt
        if (!hasMissed || !isStillSilent) return
        this.#environment.delivery.verify()
        connection.interrupt({ type: 'renewed' })
      })
      return 'alive'
    } catch (error) {
      if (!isAppError(error)) return 'alive'
      // Servers authorize a watch only when it starts, so a revoked permission does not end it.
      if (error.body.kind === 'denied' || error.body.status === 410)
        connection.interrupt({ type: 'failed', error: error.body })
      // Any HTTP response means the server is alive, so the existing stream can continue.
      return error.body.kind === 'unreachable' ? 'silent' : 'alive'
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

  async #attempt(step: Step): Promise<Outcome> {
    try {
      switch (step) {
        case 'stream':
          return await this.#stream()
        case 'watch':
          return await this.#watch()
        case 'pages':
        case 'poll':
          return await this.#list(step)
      }
    } catch (error) {
      if (this.#interruption !== null) return this.#interruption
      if (error instanceof LineTooLong) return this.#malformedOutcome(error.message)
      // Do not use the parser's message, which quotes untrusted response content.
      if (error instanceof SyntaxError) return this.#malformedOutcome('invalid JSON')
      if (!isAppError(error)) throw error
      if (error.body.reason === headerTimeoutReason) {
        if (step === 'stream') return { type: 'incompleteStream' }
        this.#headerTimeoutMs = Math.min(this.#headerTimeoutMs * 2, requestTimeoutMs)
        this.#environment.delivery.verify()
      }
      return { type: 'failed', error: error.body }
    }
  }

  async #stream(): Promise<Outcome> {
    this.version = ''
    this.#itemCount = 0
    this.#isStreamed = true
    this.#probeObject = null
    this.#phases.startList()
    const countController = new AbortController()
    if (this.#factory.format === 'table') void this.#fetchTotal(countController.signal)
    try {
      const connection = await this.#open(this.#streamTimeoutMs(), this.#stepController.signal, signal =>
        streamRequest(this.#requestOptions(signal), this.#randomTimeoutSeconds()),
      )
      this.#store.begin()
      return await this.#consume(connection)
    } finally {
      countController.abort()
    }
  }

  async #watch(): Promise<Outcome> {
    const { version } = this
    const connection = await this.#open(this.#headerTimeoutMs, this.#stepController.signal, signal =>
      watchRequest(this.#requestOptions(signal), version, this.#randomTimeoutSeconds()),
    )
    this.#headerTimeoutMs = watchHeaderTimeoutMs
    this.#markLive(this.#getFallback())
    // Delay the version check so that reconnecting watches finish their TLS handshakes first.
    const { clock, random } = this.#environment
    const delayMs = this.#now() - this.#startedAt + random() * verifyJitterMs
    const timer = this.#needsVersionCheck
      ? clock.after(delayMs, () => void this.#verifyVersion(connection, version))
      : null
    return this.#consume(connection).finally(() => timer?.cancel())
  }

  async #verifyVersion(connection: Connection, version: string): Promise<void> {
    // The new connection may pass through a different proxy.
    this.#environment.delivery.verify()
    const request = versionCheckRequest(this.#requestOptions(this.#stepController.signal), version)
    const isOpen = (): boolean => this.#connection === connection
    const result = await checkVersionReached(this.#api.session, this.#environment.clock, request, isOpen)
    if (result === 'unknown') return
    this.#needsVersionCheck = false
    if (result !== 'reached') connection.interrupt({ type: 'failed', error: result })
  }

  async #list(step: 'pages' | 'poll'): Promise<Outcome> {
    // Later polls refresh silently. Only the first list shows progress.
    const isQuiet = step === 'poll' && this.#phases.isSynced
    if (!isQuiet) this.#phases.startList()
    const decoder = this.#createDecoder()
    let token = ''
    let received = 0
    let version = ''
    this.version = ''
    this.#isStreamed = false
    this.#probeObject = null
    this.#store.begin()
    do {
      const response = await this.#api.session.request(this.#pageRequest(token))
      this.#openedAt ??= this.#now()
      const page = decoder.page(decoder.parseJson(await response.text()))
      if (page === null) return this.#malformedOutcome('not a list')
      if (page.unnamedCount > 0) return this.#malformedOutcome('the list has items without metadata')
      if (page.columns !== null) this.#store.setColumns(page.columns)
      for (const item of page.items) {
        this.#store.put(item)
        if (this.#environment.slicer.shouldYield()) await this.#environment.slicer.pause()
        if (this.#isClosed) return { type: 'ended' }
      }
      received += page.items.length
      if (!isQuiet) this.#phases.reportProgress(received, totalOf(page, received))
      this.#probeObject = page.items[0] ?? this.#probeObject
      version = page.version
      token = page.continue
    } while (token !== '')
    this.version = version
    this.#store.commit()
    this.#markLive(step === 'poll' ? 'polling' : this.#getFallback())
    return { type: 'listed' }
  }

  /** Reads a watch to its end. Without a version, it begins with the initial events. */
  async #consume(connection: Connection): Promise<Outcome> {
    const decoder = this.#createDecoder()
    const lines = new LineSplitter()
    this.#connection = connection
    this.lastByteAt = this.#now()
    this.#openedAt = this.lastByteAt
    const guard = new StallGuard(this.#environment.clock, this.#streamTimeoutMs(), () =>
      this.#handleStall(connection),
    )
    let isStreaming = this.version === ''
    try {
      for (;;) {
        if (this.version === '') guard.expect('initialEvents')
        else if (lines.hasPartialLine) guard.expect('restOfLine')
        const chunk = await connection.next()
        if (chunk.type === 'interrupted') {
          if (chunk.outcome.type !== 'stalled') this.#phases.markUpToDate()
          return chunk.outcome
        }
        this.#phases.markUpToDate()
        if (chunk.type === 'end') return this.#getEndOutcome(lines.rest())
        this.lastByteAt = this.#now()
        guard.recordBytes(chunk.bytes.length)
        const outcome = await this.#applyLines(decoder, lines.push(chunk.bytes))
        if (outcome !== null) return outcome
        if (this.version === '') continue
        if (isStreaming && !lines.hasPartialLine) {
          isStreaming = false
          this.#environment.delivery.recordStreamSuccess()
        }
        this.#markLive(this.#getFallback())
      }
    } catch (error) {
      if (error instanceof LineTooLong) throw error
      this.#phases.markUpToDate()
      this.#needsVersionCheck = true
      return { type: 'disconnected', error: connectionError(error, this.#api.session, this.#purpose()) }
    } finally {
      guard.cancel()
      this.#connection = null
      connection.close()
    }
  }

  /** Applies watch events. Returns an outcome if the stream must end. */
  async #applyLines(decoder: Decoder, lines: Iterable<Buffer>): Promise<Outcome | null> {
    const { slicer } = this.#environment
    for (const line of lines) {
      for (const event of decoder.events(line)) {
        if (this.version === '' && decoder.hasSeenChange) return { type: 'incompleteStream' }
        const outcome = this.#applyEvent(event)
        if (outcome !== null) return outcome
      }
      if (slicer.shouldYield()) await slicer.pause()
      if (this.#isClosed) return { type: 'ended' }
    }
    if (this.version === '' && this.#itemCount > 0) this.#phases.reportProgress(this.#itemCount, null)
    return null
  }

  #applyEvent(event: WatchEvent): Outcome | null {
    switch (event.type) {
      case 'columns':
        this.#store.setColumns(event.columns)
        return null
      case 'put':
        this.#probeObject ??= event.item
        this.#store.put(event.item)
        return this.#advance(event.item.version)
      case 'remove':
        if (this.#probeObject?.name === event.item.name) {
          this.#probeObject = null
          this.#probeAbort?.abort()
        }
        this.#store.remove(event.item.namespace, event.item.name)
        return this.#advance(event.item.version)
      case 'bookmark':
        return this.#handleBookmark(event.version, event.endsInitialEvents)
      case 'error':
        return { type: 'failed', error: this.#withContext(event.error) }
      case 'malformed':
        return this.#malformedOutcome(event.reason)
    }
  }

  /** The version of an initial event is not a valid resume point. */
  #advance(version: string): null {
    if (this.version === '') this.#itemCount++
    else if (version !== '') this.version = version
    return null
  }

  #handleBookmark(version: string, endsInitialEvents: boolean): Outcome | null {
    if (version === '') return this.#malformedOutcome('a bookmark has no resourceVersion')
    if (this.version === '') {
      if (!endsInitialEvents) return null
      this.#store.commit()
    }
    this.version = version
    return null
  }

  #handleStall(connection: Connection): void {
    if (this.version === '') connection.interrupt({ type: 'incompleteStream' })
    else {
      const message = 'The watch stopped in the middle of an event.'
      this.#environment.delivery.verify()
      connection.interrupt({ type: 'stalled', error: this.#withContext({ kind: 'unreachable', message }) })
    }
  }

  #getFallback(): WatchFallback | undefined {
    if (this.#environment.delivery.state.get() !== 'direct') return 'unconfirmed'
    return this.#isStreamed ? undefined : 'listWatch'
  }

  #markLive(fallback: WatchFallback | undefined): void {
    if (this.#isClosed) return
    const { heartbeat, delivery } = this.#environment
    heartbeat.add(this)
    if (fallback === 'unconfirmed' || delivery.state.get() === 'buffered') delivery.verify()
    this.#phases.setLive(fallback, this.#api.session.state.get().snapshotError)
  }

  #streamTimeoutMs(): number {
    return this.#environment.delivery.hasStreamed ? streamTimeoutMs : firstStreamTimeoutMs
  }

  /** Fetches the total for the progress indicator, on a best-effort basis. */
  async #fetchTotal(signal: AbortSignal): Promise<void> {
    try {
      const response = await this.#api.session.request(countRequest(this.#requestOptions(signal)))
      const page = this.#createDecoder().page(await response.json())
      // `remainingItemCount` is omitted with selectors, and when there is only one page.
      if (page?.remaining == null || signal.aborted || this.version !== '') return
      this.#phases.reportProgress(this.#itemCount, page.remaining + 1)
    } catch (error) {
      if (!signal.aborted) this.#environment.log('info', `cannot count ${this.#describeTarget()}`, error)
    }
  }

  #open(
    timeoutMs: number,
    signal: AbortSignal,
    request: (signal: AbortSignal) => ApiRequest,
  ): Promise<Connection> {
    return Connection.open(this.#api.session, this.#environment.clock, timeoutMs, signal, request)
  }

  #pageRequest(token: string): ApiRequest {
    const request = listRequest(this.#requestOptions(this.#stepController.signal), pageSize, token)
    return { ...request, idleTimeout: requestTimeoutMs }
  }

  #requestOptions(signal: AbortSignal) {
    const { format, needsRowObjects } = this.#factory
    const hasRowObjects = needsRowObjects?.(this.#target.resource) === true
    return { target: this.#target, format, hasRowObjects, isNamespaced: this.#isNamespaced(), signal }
  }

  /** 30 to 60 minutes, like the server's own default, so that renewals are rare and spread out. */
  #randomTimeoutSeconds(): number {
    return Math.round(1800 + 1800 * this.#environment.random())
  }

  #createDecoder(): Decoder {
    const { resource, namespace } = this.#target
    return new Decoder(this.#factory.format, this.#target, this.#api.find(resource)?.kind ?? '', {
      ...(this.#factory.needsRowObjects?.(resource) ? { keepRowObjects: true } : this.#factory),
      // Across namespaces, a name alone does not identify an object.
      allowBareRows: namespace !== '' || !this.#isNamespaced(),
    })
  }

  #isNamespaced(): boolean {
    return this.#api.find(this.#target.resource)?.namespaced ?? true
  }

  #describeTarget(): string {
    return describeTarget(this.#target, this.#isNamespaced())
  }

  #purpose(): string {
    return `watch ${this.#describeTarget()}`
  }

  #malformedOutcome(reason: string): Outcome {
    const message = `Invalid response from the API server (${reason}). Reloading the list.`
    return { type: 'malformed', error: this.#withContext({ kind: 'serverFault', message }) }
  }

  /** @param rest the bytes after the last newline */
  #getEndOutcome(rest: Buffer): Outcome {
    if (rest.length === 0) return { type: this.version === '' ? 'incompleteStream' : 'ended' }
    if (rest[0] !== openingBrace) return this.#malformedOutcome('invalid JSON at the end of the stream')
    const message = 'The connection was lost in the middle of a watch event.'
    return { type: 'disconnected', error: this.#withContext({ kind: 'unreachable', message }) }
  }

  #withContext(error: AppErrorBody): AppErrorBody {
    return { context: this.#api.context, resource: this.#purpose(), ...error }
  }
}
