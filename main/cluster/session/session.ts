import type { RequestRecording } from '#main/platform/diagnostics/recorder.ts'
import { type Backoff, backoffDelays, Observable, type Timer, type Unsubscribe } from '#shared/async/index.ts'
import { AppError, type AppErrorBody, errorMessage } from '#shared/errors/index.ts'
import type { ConnectionFigures, SessionPhase, SessionState, SessionTrouble } from '#shared/ipc/index.ts'
import { ownValue } from '#shared/kube/index.ts'
import { Channels } from './channels.ts'
import { isConnectionLost, networkFailure } from './failure.ts'
import { RequestFigures } from './figures.ts'
import type { Grant } from './grant.ts'
import { Link, type Way } from './link.ts'
import { createPluginPath } from './loginShell.ts'
import type { SessionOptions } from './options.ts'
import { orAborted } from './orAborted.ts'
import { isAnswering, readUserName, readVersion } from './probe.ts'
import { isReadOnly } from './protection.ts'
import { refusedCredentials } from './refusal.ts'
import { flatHeaders, isUnwantedPage, limitedText, toResponse, webPage } from './response.ts'
import { retryDelay, waitToRetry } from './retry.ts'
import { isRepeatable, send } from './send.ts'
import { SignIns } from './signIns.ts'
import { statusError } from './statusError.ts'
import { behind, refuseThrough } from './through.ts'
import { Trouble } from './trouble.ts'
import type {
  ApiRequest,
  ApiResponse,
  ChannelRequest,
  ChannelSocket,
  OpenedSession,
  SessionTarget,
} from './types.ts'
import { dateText, validityText } from './validity.ts'
import { goesBehind } from './writes.ts'

const reconnect: Backoff = { initial: 500, factor: 2, maximum: 30_000, jitter: 0.3 }
/** Minimum delay before a response triggers an early reconnect. The response may come from a proxy. */
const hintGapMillis = 1000
const sameWakeMillis = 1000
/** How often a session that needs a sign-in checks its files for new credentials. */
const lookForCredentialsMillis = 10_000

/** Opens a session that connects immediately and reconnects until it is closed. */
export function openSession(options: SessionOptions): OpenedSession {
  return new Session(options)
}

class Session implements OpenedSession {
  readonly context: string
  readonly state: Observable<SessionState>
  readonly wakeups = new Observable(0)
  readonly lastError = new Observable<AppErrorBody | null>(null)
  lastResponseAt = Number.NEGATIVE_INFINITY
  readonly #options: SessionOptions
  readonly #figures = new RequestFigures()
  readonly #pluginPath: () => Promise<string>
  #target: SessionTarget
  #link: Link
  #delays: Generator<number, never>
  #timer: Timer | null = null
  /** Incremented for each connection attempt, so that outdated results can be ignored. */
  #attempt = 0
  /** The number of running `#probe` calls. */
  #probes = 0
  /** Monotonic time, from `clock.elapsed()`. */
  #wokeAt = Number.NEGATIVE_INFINITY
  /** Monotonic time of the last connection attempt. */
  #triedAt = Number.NEGATIVE_INFINITY
  /** Avoids logging the same failure on every attempt. */
  #logged = ''
  /** Callbacks that destroy replaced connections once the new ones have been tested. */
  readonly #replaced: (() => void)[] = []
  #refused: Grant | null = null
  readonly #trouble: Trouble
  readonly #channels: Channels
  /** Cancels pending retry delays. */
  readonly #closing = new AbortController()

  constructor(options: SessionOptions) {
    this.#options = options
    this.context = options.entry.id
    this.#pluginPath = options.pluginPath ?? createPluginPath(options.env, options.clock)
    this.state = new Observable<SessionState>({
      context: this.context,
      phase: 'connecting',
      since: options.clock.now(),
    })
    this.#trouble = new Trouble(options.clock, trouble => this.#showTrouble(trouble))
    const { clock, settings, recorder } = options
    this.#channels = new Channels({
      ...{ context: this.context, clock, settings, recorder },
      isProtected: () => this.isProtected,
      refusal: (error, way) => this.#refusal(error, way),
      isServerThere: () => isAnswering(request => this.#send(request)),
    })
    this.#target = options.target
    this.#link = this.#newLink(options.target)
    this.#delays = this.#newDelays()
    void this.#connect()
  }

  get isProtected(): boolean {
    return isReadOnly(this.#options)
  }

  namedNamespaces(): readonly string[] {
    const { defaultNamespaces, namespaces, usedNamespaces } = this.#options.settings.value.get()
    const named = [defaultNamespaces, namespaces, usedNamespaces].flatMap(
      one => ownValue(one, this.context) ?? [],
    )
    const own = this.#target.type === 'socket' ? '' : this.#target.resolved.namespace || 'default'
    return [...new Set([own, ...named])].filter(name => name !== '')
  }

  onNamedNamespaces(listener: (added: readonly string[]) => void): Unsubscribe {
    let known = this.namedNamespaces()
    return this.#options.settings.value.subscribe(() => {
      const previous = known
      known = this.namedNamespaces()
      if (known.join() !== previous.join()) listener(known.filter(name => !previous.includes(name)))
    })
  }

  async request(request: ApiRequest): Promise<ApiResponse> {
    refuseThrough(
      request,
      this.isProtected,
      ownValue(this.#options.settings.value.get().prometheus, this.context),
    )
    const response = await this.#whileOpen(request, () => this.#send(request))
    this.lastResponseAt = this.#options.clock.elapsed()
    this.#takeHint()
    this.#measureClockSkew(response)
    this.#options.answered?.(request)
    return response
  }

  #measureClockSkew({ headers }: ApiResponse): void {
    const { clockSkew = 0, ...state } = this.state.get()
    const skew = Date.parse(headers.date ?? '') - this.#options.clock.now()
    if (state.phase !== 'ready' || !(Math.abs(skew - clockSkew) >= 30_000)) return
    if (Math.abs(skew) >= 60_000) this.state.set({ ...state, clockSkew: skew })
    else if (clockSkew !== 0) this.state.set(state)
  }

  connect(request: ChannelRequest): Promise<ChannelSocket> {
    return this.#whileOpen(request, () => this.#channels.connect(request, this.#link))
  }

  /** Runs a request if the session is usable, and updates the session state if it fails. */
  async #whileOpen<T>({ purpose }: Pick<ApiRequest, 'purpose'>, work: () => Promise<T>): Promise<T> {
    const { phase, reason } = this.state.get()
    if (phase === 'closed') throw this.#notOpen(purpose)
    if (phase === 'loginNeeded' && reason !== undefined) throw new AppError({ ...reason, resource: purpose })
    const link = this.#link
    try {
      return await work()
    } catch (error) {
      if (error instanceof AppError && link === this.#link) this.#take(error)
      if (error instanceof AppError) this.lastError.set(error.body)
      throw error
    }
  }

  wake(): void {
    const now = this.#options.clock.elapsed()
    // The OS event and the clock jump can both report the same wake-up.
    if (this.#isClosed || now - this.#wokeAt < sameWakeMillis) return
    this.#wokeAt = now
    this.wakeups.set(this.wakeups.get() + 1)
    // Do not rerun the exec plugin, which could open a browser unprompted.
    const { phase, reason } = this.state.get()
    if (phase === 'loginNeeded') {
      if (reason !== undefined) void this.#lookForCredentials(reason)
      return
    }
    this.#replaced.push(this.#link.replaceConnections())
    this.#resetBackoff()
    void this.#probe()
  }

  suspect(reason: AppErrorBody, lostAt?: number): void {
    const state = this.state.get()
    if (state.lostAt !== undefined && lostAt !== undefined) this.state.set({ ...state, lostAt })
    // During a sign-in, requests wait for the user and not for the server.
    const isSigningIn = this.#options.signIns?.running.get().some(({ context }) => context === this.context)
    if (state.phase !== 'ready' || isSigningIn) return
    this.#replaced.push(this.#link.replaceConnections())
    this.#resetBackoff()
    this.#logOnce(reason)
    this.#setPhase('connecting', reason, lostAt)
    void this.#connect()
  }

  retry(): void {
    if (this.#isClosed) return
    this.#link.replaceConnections()()
    this.#resetBackoff()
    this.#setPhase('connecting')
    void this.#connect()
  }

  retarget(target: SessionTarget): void {
    if (this.#isClosed) return
    this.#channels.endForChange()
    this.#link.close()
    this.#target = target
    this.#link = this.#newLink(target)
    this.retry()
  }

  figures(): ConnectionFigures {
    return this.#figures.read(this.context)
  }

  close(): void {
    if (this.#isClosed) return
    this.#attempt++
    this.#timer?.cancel()
    this.#setPhase('closed')
    this.#closing.abort()
    this.#channels.close()
    this.#link.close()
  }

  get #isClosed(): boolean {
    return this.state.get().phase === 'closed'
  }

  #newLink(target: SessionTarget): Link {
    const { clock, env, signIns = new SignIns() } = this.#options
    const { recorder } = this.#options
    return new Link(this.context, target, {
      clock,
      env,
      signIns,
      onSignInFailure: ({ body }) => {
        if (this.state.get().phase === 'ready') this.#fail(body)
      },
      pluginPath: this.#pluginPath,
      warn: message => this.#options.log.warn(message, { context: this.context }),
      ...(recorder && {
        saw: certificates => recorder.saw(this.context, certificates),
        secret: value => recorder.secrets.add(value),
      }),
    })
  }

  /** Makes one connection attempt and sets the phase from its result. */
  async #connect(): Promise<void> {
    const attempt = ++this.#attempt
    this.#triedAt = this.#options.clock.elapsed()
    this.#timer?.cancel()
    const isOutdated = (): boolean => attempt !== this.#attempt || this.#isClosed
    try {
      const version = await readVersion(request => this.#send(request))
      if (isOutdated()) return
      this.#endReplaced()
      this.#setReady(version)
      const userName = await readUserName(request => this.#send(request)).catch(() => '')
      if (!isOutdated() && this.state.get().phase === 'ready' && userName !== '') {
        this.state.set({ ...this.state.get(), userName })
      }
    } catch (error) {
      const reason = await this.#explained(bodyOf(error))
      if (isOutdated()) return
      this.#endReplaced()
      this.#fail(reason)
    }
  }

  /** Tests the connection without switching to the `connecting` phase. */
  async #probe(): Promise<void> {
    this.#probes++
    try {
      await this.#connect()
    } finally {
      this.#probes--
    }
  }

  /** Destroys replaced connections and any requests still waiting on them. */
  #endReplaced(): void {
    for (const end of this.#replaced.splice(0)) end()
  }

  #setReady(serverVersion: string): void {
    this.#resetBackoff()
    this.#refused = null
    this.#logged = ''
    const { phase, userName } = this.state.get()
    if (phase === 'ready') return
    this.#options.log.info('context ready', { context: this.context, serverVersion })
    this.state.set({
      context: this.context,
      phase: 'ready',
      since: this.#options.clock.now(),
      ...(this.#target.type === 'socket' && { damage: this.#target.damage?.() }),
      ...(serverVersion === '' ? {} : { serverVersion }),
      ...(userName === undefined ? {} : { userName }),
    })
    this.wakeups.set(this.wakeups.get() + 1)
  }

  async #explained(reason: AppErrorBody): Promise<AppErrorBody> {
    const { destination, clientUntil } = this.#link
    const isClientLate = /CERTIFICATE_EXPIRED/.test(reason.reason ?? '') && clientUntil !== null
    const more = isClientLate
      ? ` The client certificate expired on ${dateText(clientUntil)}.`
      : await validityText(reason.reason, destination, this.#closing.signal)
    return more === '' ? reason : { ...reason, message: `${reason.message}${more}` }
  }

  #fail(reason: AppErrorBody): void {
    this.#logOnce(reason)
    if (reason.kind === 'loginNeeded') {
      this.#needLogin(reason)
      return
    }
    this.#setPhase('unreachable', reason)
    const delay = Math.max(this.#delays.next().value, (reason.retryAfterSeconds ?? 0) * 1000)
    this.#timer = this.#options.clock.after(delay, () => this.#reconnectNow())
  }

  #logOnce(reason: AppErrorBody): void {
    const said = `${reason.kind} ${reason.message}`
    if (said === this.#logged) return
    this.#logged = said
    this.#options.log.warn('context unreachable', { context: this.context, reason })
  }

  /** A successful response suggests that the server is back. Does not reset the backoff. */
  #takeHint(): void {
    if (this.state.get().phase !== 'unreachable') return
    if (this.#options.clock.elapsed() - this.#triedAt >= hintGapMillis) this.#reconnectNow()
  }

  #reconnectNow(): void {
    this.#setPhase('connecting', this.state.get().reason)
    void this.#connect()
  }

  #needLogin(reason: AppErrorBody): void {
    this.#attempt++
    this.#timer?.cancel()
    this.#setPhase('loginNeeded', reason)
    this.#timer = this.#options.clock.after(
      lookForCredentialsMillis,
      () => void this.#lookForCredentials(reason),
    )
  }

  async #lookForCredentials(reason: AppErrorBody): Promise<void> {
    const attempt = this.#attempt
    const hasChanged = await this.#link.hasChanged(this.#refused).catch(() => false)
    if (attempt !== this.#attempt) return
    if (hasChanged) this.retry()
    else this.#needLogin(reason)
  }

  #take(error: AppError): void {
    const { kind, reason } = error.body
    const { phase } = this.state.get()
    const isDoubtful = kind === 'unreachable' || reason === webPage.reason
    if (kind === 'loginNeeded') this.#needLogin(error.body)
    else if (isDoubtful && phase === 'ready' && this.#probes === 0) void this.#probe()
  }

  async #send(request: ApiRequest): Promise<ApiResponse> {
    const isStream = request.idleTimeout === null
    const { method, path, query = {} } = request
    const recording = this.#options.recorder?.begin({ context: this.context, method, path, query, isStream })
    const counted = this.#figures.begin(isStream)
    const finished = (): void => {
      counted()
      recording?.ended(null)
    }
    try {
      return await this.#sendRepeatedly(request, finished, recording)
    } catch (error) {
      const isCancelled = request.signal?.aborted || this.#isClosed
      recording?.ended(isCancelled ? 'cancelled' : bodyOf(error).kind)
      finished()
      if (request.signal?.aborted || this.#isClosed) throw this.#cancelled(request)
      throw error
    }
  }

  /** Retries once after a lost connection, once with renewed credentials, and when throttled. */
  async #sendRepeatedly(
    request: ApiRequest,
    finished: () => void,
    recording: RequestRecording | undefined,
  ): Promise<ApiResponse> {
    const link = this.#link
    let mayRepeat = isRepeatable(request)
    let mayRenew = true
    let retries = 0
    for (;;) {
      const way = await orAborted(link.open(), request.signal)
      const failure = (error: unknown) => this.#bodyFailure(error, link, request)
      const began = performance.now()
      try {
        const answer = await send(way, request, () => this.isProtected)
        this.#figures.answered(performance.now() - began)
        recording?.answered(answer.statusCode, answer.headers)
        const isUnchanged = answer.statusCode === 304 && request.headers?.['if-none-match'] !== undefined
        if (isUnchanged || (answer.statusCode >= 200 && answer.statusCode < 300)) {
          const response = toResponse(answer, { ended: finished, failure, received: recording?.received })
          if (!isUnwantedPage(request, answer)) return response
          response.dispose()
          throw new AppError({ ...webPage, context: this.context, resource: request.purpose })
        }
        const text = await limitedText(answer)
        if (answer.statusCode === 401 && mayRenew && request.through === undefined && !goesBehind(request)) {
          mayRenew = false
          if (await orAborted(link.renew(way.grant), request.signal)) {
            recording?.repeated()
            continue
          }
        }
        const failed = { status: answer.statusCode, headers: flatHeaders(answer.headers), text }
        const error = statusError(failed, this.context, request.purpose)
        if (request.through !== undefined || goesBehind(request)) throw behind(error)
        this.#trouble.answered(error.body, request.path)
        const delay = retryDelay(request, error.body, retries++)
        const signals = [this.#closing.signal, request.signal, request.retrySignal]
        if (delay !== null && (await waitToRetry(delay, this.#options.clock, signals))) continue
        throw this.#refusal(error, way)
      } catch (error) {
        if (!mayRepeat || request.signal?.aborted || !isConnectionLost(error)) throw failure(error)
        mayRepeat = false
        recording?.repeated()
      }
    }
  }

  #refusal(error: AppError, way: Way): AppError {
    if (error.body.kind !== 'loginNeeded') return error
    this.#refused = way.grant
    return refusedCredentials(error, way, this.#target, this.#link.clientUntil, this.#options.clock.now())
  }

  #bodyFailure(error: unknown, link: Link, request: ApiRequest): AppError {
    if (request.signal?.aborted || this.#isClosed) return this.#cancelled(request)
    return networkFailure(error, link.destination, request.purpose)
  }

  #newDelays(): Generator<number, never> {
    return backoffDelays(reconnect, this.#options.random ?? Math.random)
  }

  #resetBackoff(): void {
    this.#delays = this.#newDelays()
  }

  #setPhase(phase: SessionPhase, reason?: AppErrorBody, at = this.#options.clock.now()): void {
    const present = this.state.get()
    const lostAt = present.phase === 'ready' ? at : present.lostAt
    this.#trouble.clear()
    this.state.set({
      context: this.context,
      phase,
      ...(lostAt === undefined ? {} : { lostAt }),
      since: present.phase === phase ? present.since : this.#options.clock.now(),
      ...(reason === undefined ? {} : { reason }),
      ...(present.serverVersion === undefined ? {} : { serverVersion: present.serverVersion }),
      ...(present.userName === undefined ? {} : { userName: present.userName }),
    })
  }

  #showTrouble(trouble: SessionTrouble | null): void {
    const { trouble: _before, ...state } = this.state.get()
    if (state.phase !== 'ready') this.#trouble.clear()
    else this.state.set(trouble === null ? state : { ...state, trouble })
  }

  #notOpen(purpose: string): AppError {
    const message = 'The context is not open.'
    return new AppError({ kind: 'notOpen', context: this.context, resource: purpose, message })
  }

  #cancelled(request: ApiRequest): AppError {
    const message = 'The request was canceled.'
    return new AppError({ kind: 'cancelled', context: this.context, resource: request.purpose, message })
  }
}

function bodyOf(error: unknown): AppErrorBody {
  if (error instanceof AppError) return error.body
  return { kind: 'serverFault', message: errorMessage(error) }
}
