import type { RequestRecording } from '#main/platform/diagnostics/requestRecorder.ts'
import { type Backoff, backoffDelays, Observable, type Timer, type Unsubscribe } from '#shared/async/index.ts'
import { AppError, type AppErrorBody } from '#shared/errors/index.ts'
import type { ConnectionStats, SessionDegradation, SessionPhase, SessionState } from '#shared/ipc/index.ts'
import { omitUndefined, ownValue } from '#shared/kube/index.ts'
import { Channels } from './channels.ts'
import type { Credentials } from './credentialProvider.ts'
import { toErrorBody, toNetworkError } from './failure.ts'
import { createPluginPathLoader } from './loginShell.ts'
import type { SessionOptions } from './options.ts'
import { OwnReads } from './ownReads.ts'
import { isReachable, readUserName, readVersion } from './probe.ts'
import { raceWithAbort } from './raceWithAbort.ts'
import { isReadOnly } from './readOnly.ts'
import { assertWithinLimit } from './requestLimit.ts'
import { flattenHeaders, isUnexpectedHtml, readLimitedText, toResponse, webPageError } from './response.ts'
import { canResend, getRetryDelayMs, waitToRetry } from './retry.ts'
import { send } from './send.ts'
import { ServerErrorTracker } from './serverErrorTracker.ts'
import { assertProxyAllowed, toProxiedError } from './serviceProxy.ts'
import { SignIns } from './signIns.ts'
import { RequestStats } from './stats.ts'
import { statusError } from './statusError.ts'
import { type RequestConfig, Transport } from './transport.ts'
import type {
  ApiRequest,
  ApiResponse,
  ChannelRequest,
  ChannelSocket,
  OwnedSession,
  SessionTarget,
} from './types.ts'
import { explainUnauthorized } from './unauthorized.ts'
import { describeCertValidity, formatUtcDate } from './validity.ts'
import { isProxiedRequest } from './writeGuard.ts'

const reconnectBackoff: Backoff = { initialMs: 500, factor: 2, maxMs: 30_000, jitter: 0.3 }
/** Minimum delay before a response triggers an early reconnect. The response may come from a proxy. */
const minReconnectIntervalMs = 1000
const wakeDebounceMs = 1000
/** How often a session that needs a sign-in checks its files for new credentials. */
const credentialPollMs = 10_000

/** Opens a session that connects immediately and reconnects until it is closed. */
export function openSession(options: SessionOptions): OwnedSession {
  return new Session(options)
}

class Session implements OwnedSession {
  readonly context: string
  readonly state: Observable<SessionState>
  /** Incremented when the computer wakes from sleep and when the session becomes ready. */
  readonly resumeCount = new Observable(0)
  readonly lastError = new Observable<AppErrorBody | null>(null)
  lastResponseAt = Number.NEGATIVE_INFINITY
  readonly #options: SessionOptions
  readonly ownReads = new OwnReads()
  readonly #stats = new RequestStats()
  readonly #pluginPath: () => Promise<string>
  #target: SessionTarget
  #transport: Transport
  #backoffDelays: Generator<number, never>
  #timer: Timer | null = null
  /** Incremented for each connection attempt, so that outdated results can be ignored. */
  #attempt = 0
  #activeProbes = 0
  /** Monotonic time, from `clock.elapsed()`. */
  #wokeAt = Number.NEGATIVE_INFINITY
  /** Monotonic time of the last connection attempt. */
  #lastAttemptAt = Number.NEGATIVE_INFINITY
  /** Avoids logging the same failure on every attempt. */
  #lastLoggedError = ''
  /** Callbacks that destroy replaced connections once the new ones have been tested. */
  readonly #staleConnectionClosers: (() => void)[] = []
  #rejectedCredentials: Credentials | null = null
  readonly #errorTracker: ServerErrorTracker
  readonly #channels: Channels
  /** Aborted on close, to cancel pending retry delays. */
  readonly #abortController = new AbortController()

  constructor(options: SessionOptions) {
    this.#options = options
    this.context = options.entry.id
    this.#pluginPath = options.pluginPath ?? createPluginPathLoader(options.env, options.clock)
    this.state = new Observable<SessionState>({
      context: this.context,
      phase: 'connecting',
      since: options.clock.now(),
    })
    this.#errorTracker = new ServerErrorTracker(options.clock, degradation =>
      this.#setDegradation(degradation),
    )
    this.#channels = new Channels({
      context: this.context,
      clock: options.clock,
      settings: options.settings,
      recorder: options.recorder,
      isReadOnly: () => this.isReadOnly,
      explainAuthError: (error, config) => this.#explainAuthError(error, config),
      isServerReachable: () => isReachable(request => this.#send(request)),
    })
    this.#target = options.target
    this.#transport = this.#createTransport(options.target)
    this.#backoffDelays = this.#createBackoffDelays()
    void this.#connect()
  }

  get isReadOnly(): boolean {
    return isReadOnly(this.#options)
  }

  knownNamespaces(): readonly string[] {
    const { defaultNamespaces, namespaces, usedNamespaces: recent } = this.#options.settings.value.get()
    const configured = [defaultNamespaces, namespaces, recent].flatMap(
      byContext => ownValue(byContext, this.context) ?? [],
    )
    const contextNamespace =
      this.#target.type === 'socket' ? '' : this.#target.resolved.namespace || 'default'
    return [...new Set([contextNamespace, ...configured])].filter(name => name !== '')
  }

  onKnownNamespacesChange(listener: (added: readonly string[]) => void): Unsubscribe {
    let current = this.knownNamespaces()
    return this.#options.settings.value.subscribe(() => {
      const previous = current
      current = this.knownNamespaces()
      if (current.join() !== previous.join()) listener(current.filter(name => !previous.includes(name)))
    })
  }

  async request(request: ApiRequest): Promise<ApiResponse> {
    assertWithinLimit(request, this.#options.requestLimit)
    assertProxyAllowed(
      request,
      this.isReadOnly,
      ownValue(this.#options.settings.value.get().prometheus, this.context),
    )
    const response = await this.#runIfOpen(request, () => this.#send(this.ownReads.mark(request)))
    this.lastResponseAt = this.#options.clock.elapsed()
    this.#reconnectIfRecovered()
    this.#measureClockSkew(response)
    this.#options.onSuccess?.(request)
    return response
  }

  /** Reports a skew of a minute or more. Ignores changes under 30 s and a missing Date header (NaN). */
  #measureClockSkew({ headers }: ApiResponse): void {
    const { clockSkewMs = 0, ...state } = this.state.get()
    const skewMs = Date.parse(headers.date ?? '') - this.#options.clock.now()
    if (state.phase !== 'ready' || !(Math.abs(skewMs - clockSkewMs) >= 30_000)) return
    if (Math.abs(skewMs) >= 60_000) this.state.set({ ...state, clockSkewMs: skewMs })
    else if (clockSkewMs !== 0) this.state.set(state)
  }

  connect(request: ChannelRequest): Promise<ChannelSocket> {
    return this.#runIfOpen(request, () => this.#channels.connect(request, this.#transport))
  }

  /** Runs a request if the session is usable. An error's `resource` field describes the failed request. */
  async #runIfOpen<T>({ purpose }: Pick<ApiRequest, 'purpose'>, action: () => Promise<T>): Promise<T> {
    const { phase, reason } = this.state.get()
    if (phase === 'closed') throw this.#notOpenError(purpose)
    if (phase === 'loginNeeded' && reason !== undefined) throw new AppError({ ...reason, resource: purpose })
    const transport = this.#transport
    try {
      return await action()
    } catch (error) {
      if (error instanceof AppError && transport === this.#transport) this.#handleRequestError(error)
      if (error instanceof AppError) this.lastError.set(error.body)
      throw error
    }
  }

  wake(): void {
    const now = this.#options.clock.elapsed()
    // The OS event and the clock jump can both report the same wake-up.
    if (this.#isClosed || now - this.#wokeAt < wakeDebounceMs) return
    this.#wokeAt = now
    this.resumeCount.set(this.resumeCount.get() + 1)
    // Do not rerun the exec plugin, which could open a browser unprompted.
    const { phase, reason } = this.state.get()
    if (phase === 'loginNeeded') {
      if (reason !== undefined) void this.#checkCredentials(reason)
      return
    }
    this.#staleConnectionClosers.push(this.#transport.replaceConnections())
    this.#resetBackoff()
    void this.#probe()
  }

  reportUnresponsive(reason: AppErrorBody, lostAt?: number): void {
    const state = this.state.get()
    if (state.lostAt !== undefined && lostAt !== undefined) this.state.set({ ...state, lostAt })
    // During a sign-in, requests wait for the user and not for the server.
    const isSigningIn = this.#options.signIns?.running.get().some(({ context }) => context === this.context)
    if (state.phase !== 'ready' || isSigningIn) return
    this.#staleConnectionClosers.push(this.#transport.replaceConnections())
    this.#resetBackoff()
    this.#logOnce(reason)
    this.#setPhase('connecting', reason, lostAt)
    void this.#connect()
  }

  retry(): void {
    if (this.#isClosed) return
    const destroyOldConnections = this.#transport.replaceConnections()
    destroyOldConnections()
    this.#resetBackoff()
    this.#setPhase('connecting')
    void this.#connect()
  }

  retarget(target: SessionTarget): void {
    if (this.#isClosed) return
    this.#channels.abortOnContextChange()
    this.#transport.close()
    this.#target = target
    this.#transport = this.#createTransport(target)
    this.retry()
  }

  getStats(): ConnectionStats {
    return this.#stats.read(this.context)
  }

  close(): void {
    if (this.#isClosed) return
    this.#attempt++
    this.#timer?.cancel()
    this.#setPhase('closed')
    this.#abortController.abort()
    this.#channels.close()
    this.#transport.close()
  }

  get #isClosed(): boolean {
    return this.state.get().phase === 'closed'
  }

  #createTransport(target: SessionTarget): Transport {
    const { clock, env, signIns = new SignIns(), recorder } = this.#options
    return new Transport(this.context, target, {
      clock,
      env,
      signIns,
      onSignInFailure: ({ body }) => {
        if (this.state.get().phase === 'ready') this.#fail(body)
      },
      pluginPath: this.#pluginPath,
      warn: message => this.#options.log.warn(message, { context: this.context }),
      ...(recorder && {
        onCertificates: certificates => recorder.recordCertificates(this.context, certificates),
        onSecret: value => recorder.secrets.add(value),
      }),
    })
  }

  /** Makes one connection attempt and sets the phase from its result. */
  async #connect(): Promise<void> {
    const attempt = ++this.#attempt
    this.#lastAttemptAt = this.#options.clock.elapsed()
    this.#timer?.cancel()
    const isOutdated = (): boolean => attempt !== this.#attempt || this.#isClosed
    try {
      const version = await readVersion(request => this.#send(request))
      if (isOutdated()) return
      this.#closeStaleConnections()
      this.#setReady(version)
      const userName = await readUserName(request => this.#send(request)).catch(() => '')
      if (!isOutdated() && this.state.get().phase === 'ready' && userName !== '')
        this.state.set({ ...this.state.get(), userName })
    } catch (error) {
      const reason = await this.#addCertificateDetails(toErrorBody(error))
      if (isOutdated()) return
      this.#closeStaleConnections()
      this.#fail(reason)
    }
  }

  /** Tests the connection without switching to the `connecting` phase. */
  async #probe(): Promise<void> {
    this.#activeProbes++
    try {
      await this.#connect()
    } finally {
      this.#activeProbes--
    }
  }

  /** Destroys replaced connections and any requests still waiting on them. */
  #closeStaleConnections(): void {
    for (const destroy of this.#staleConnectionClosers.splice(0)) destroy()
  }

  #setReady(serverVersion: string): void {
    this.#resetBackoff()
    this.#rejectedCredentials = null
    this.#lastLoggedError = ''
    const { phase, userName } = this.state.get()
    if (phase === 'ready') return
    this.#options.log.info('context ready', { context: this.context, serverVersion })
    this.state.set({
      context: this.context,
      phase: 'ready',
      since: this.#options.clock.now(),
      ...(this.#target.type === 'socket' && this.#target.getGaps?.()),
      ...(serverVersion === '' ? {} : { serverVersion }),
      ...(userName === undefined ? {} : { userName }),
    })
    this.resumeCount.set(this.resumeCount.get() + 1)
  }

  async #addCertificateDetails(reason: AppErrorBody): Promise<AppErrorBody> {
    const { destination, clientCertExpiry } = this.#transport
    const isClientExpired = /CERTIFICATE_EXPIRED/.test(reason.reason ?? '') && clientCertExpiry !== null
    const details = isClientExpired
      ? ` The client certificate expired on ${formatUtcDate(clientCertExpiry)}.`
      : await describeCertValidity(reason.reason, destination, this.#abortController.signal)
    return details === '' ? reason : { ...reason, message: `${reason.message}${details}` }
  }

  #fail(reason: AppErrorBody): void {
    this.#logOnce(reason)
    if (reason.kind === 'loginNeeded') {
      this.#requireLogin(reason)
      return
    }
    this.#setPhase('unreachable', reason)
    const delayMs = Math.max(this.#backoffDelays.next().value, (reason.retryAfterSeconds ?? 0) * 1000)
    this.#timer = this.#options.clock.after(delayMs, () => this.#reconnectNow())
  }

  #logOnce(reason: AppErrorBody): void {
    const key = `${reason.kind} ${reason.message}`
    if (key === this.#lastLoggedError) return
    this.#lastLoggedError = key
    this.#options.log.warn('context unreachable', { context: this.context, reason })
  }

  /** A successful response suggests that the server is back. Does not reset the backoff. */
  #reconnectIfRecovered(): void {
    if (this.state.get().phase !== 'unreachable') return
    if (this.#options.clock.elapsed() - this.#lastAttemptAt >= minReconnectIntervalMs) this.#reconnectNow()
  }

  #reconnectNow(): void {
    this.#setPhase('connecting', this.state.get().reason)
    void this.#connect()
  }

  #requireLogin(reason: AppErrorBody): void {
    this.#attempt++
    this.#timer?.cancel()
    this.#setPhase('loginNeeded', reason)
    this.#timer = this.#options.clock.after(credentialPollMs, () => void this.#checkCredentials(reason))
  }

  async #checkCredentials(reason: AppErrorBody): Promise<void> {
    const attempt = this.#attempt
    const hasChanged = await this.#transport.credentialsChanged(this.#rejectedCredentials).catch(() => false)
    if (attempt !== this.#attempt) return
    if (hasChanged) this.retry()
    else this.#requireLogin(reason)
  }

  #handleRequestError(error: AppError): void {
    const { kind, reason } = error.body
    const { phase } = this.state.get()
    const isConnectionError = kind === 'unreachable' || reason === webPageError.reason
    if (kind === 'loginNeeded') this.#requireLogin(error.body)
    else if (isConnectionError && phase === 'ready' && this.#activeProbes === 0) void this.#probe()
  }

  async #send(request: ApiRequest): Promise<ApiResponse> {
    const isStream = request.idleTimeoutMs === null
    const { method, path, query = {} } = request
    const recording = this.#options.recorder?.begin({ context: this.context, method, path, query, isStream })
    const stopCounting = this.#stats.begin(isStream)
    const stopTracking = this.ownReads.track(request)
    const onFinish = (): void => {
      stopCounting()
      stopTracking()
      recording?.onEnd(null)
    }
    try {
      return await this.#sendWithRetry(request, onFinish, recording)
    } catch (error) {
      const isCanceled = request.signal?.aborted || this.#isClosed
      recording?.onEnd(isCanceled ? 'cancelled' : toErrorBody(error).kind)
      onFinish()
      if (isCanceled) throw this.#canceledError(request)
      throw error
    }
  }

  /** Retries once after a lost connection, once with renewed credentials, and when throttled. */
  async #sendWithRetry(
    request: ApiRequest,
    onFinish: () => void,
    recording: RequestRecording | undefined,
  ): Promise<ApiResponse> {
    const transport = this.#transport
    let canRetry = true
    let canRenew = true
    let retries = 0
    for (;;) {
      const config = await raceWithAbort(transport.open(), request.signal)
      const toError = (error: unknown) => this.#toNetworkError(error, transport, request)
      const startedAt = performance.now()
      try {
        const rawResponse = await send(config, request, () => this.isReadOnly)
        this.#stats.recordLatency(performance.now() - startedAt)
        recording?.onResponse(rawResponse.statusCode, rawResponse.headers)
        const isNotModified =
          rawResponse.statusCode === 304 && request.headers?.['if-none-match'] !== undefined
        if (isNotModified || (rawResponse.statusCode >= 200 && rawResponse.statusCode < 300)) {
          const response = toResponse(rawResponse, { onEnd: onFinish, toError, onData: recording?.onData })
          if (!isUnexpectedHtml(request, rawResponse)) return response
          response.dispose()
          throw new AppError({ ...webPageError, context: this.context, resource: request.purpose })
        }
        const text = await readLimitedText(rawResponse)
        const isProxied = request.proxyTarget !== undefined || isProxiedRequest(request)
        if (rawResponse.statusCode === 401 && canRenew && !isProxied) {
          canRenew = false
          if (await raceWithAbort(transport.renew(config.credentials), request.signal)) {
            recording?.onRetry()
            continue
          }
        }
        const failure = { status: rawResponse.statusCode, headers: flattenHeaders(rawResponse.headers), text }
        const error = statusError(failure, this.context, request.purpose)
        if (isProxied) throw toProxiedError(error)
        this.#errorTracker.recordError(error.body, request.path)
        const delayMs = getRetryDelayMs(request, error.body, retries++)
        const signals = [this.#abortController.signal, request.signal, request.retrySignal]
        if (delayMs !== null && (await waitToRetry(delayMs, this.#options.clock, signals))) continue
        throw this.#explainAuthError(error, config)
      } catch (error) {
        const isReady = transport === this.#transport && this.state.get().phase === 'ready'
        if (!canRetry || request.signal?.aborted || !canResend(request, error, isReady)) throw toError(error)
        canRetry = false
        recording?.onRetry()
      }
    }
  }

  #explainAuthError(error: AppError, config: RequestConfig): AppError {
    if (error.body.kind !== 'loginNeeded') return error
    this.#rejectedCredentials = config.credentials
    const { clientCertExpiry } = this.#transport
    return explainUnauthorized(error, config, this.#target, clientCertExpiry, this.#options.clock.now())
  }

  #toNetworkError(error: unknown, transport: Transport, request: ApiRequest): AppError {
    if (request.signal?.aborted || this.#isClosed) return this.#canceledError(request)
    return toNetworkError(error, transport.destination, request.purpose)
  }

  #createBackoffDelays(): Generator<number, never> {
    return backoffDelays(reconnectBackoff, this.#options.random ?? Math.random)
  }

  #resetBackoff(): void {
    this.#backoffDelays = this.#createBackoffDelays()
  }

  #setPhase(phase: SessionPhase, reason?: AppErrorBody, timestamp = this.#options.clock.now()): void {
    const current = this.state.get()
    const lostAt = current.phase === 'ready' ? timestamp : current.lostAt
    this.#errorTracker.clear()
    this.state.set({
      context: this.context,
      phase,
      ...(lostAt === undefined ? {} : { lostAt }),
      since: current.phase === phase ? current.since : this.#options.clock.now(),
      ...omitUndefined({ reason, serverVersion: current.serverVersion, userName: current.userName }),
    })
  }

  #setDegradation(degradation: SessionDegradation | null): void {
    const { degradation: _before, ...state } = this.state.get()
    if (state.phase !== 'ready') this.#errorTracker.clear()
    else this.state.set(degradation === null ? state : { ...state, degradation })
  }

  #notOpenError(purpose: string): AppError {
    const message = 'The context is not open.'
    return new AppError({ kind: 'notOpen', context: this.context, resource: purpose, message })
  }

  #canceledError(request: ApiRequest): AppError {
    const message = 'The request was canceled.'
    return new AppError({ kind: 'cancelled', context: this.context, resource: request.purpose, message })
  }
}
