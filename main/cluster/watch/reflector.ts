import { type ApiClient, getRequestBudget } from '#main/cluster/api/index.ts'
import { backoffDelays, type ReadonlyObservable, type Unsubscribe } from '#shared/async/index.ts'
import type { SessionPhase, SourcePhase } from '#shared/ipc/index.ts'
import { CollectionReader } from './collection.ts'
import {
  type Decision,
  decideNextStep,
  getFirstStep,
  type ReflectorState,
  type Step,
  type WatchOutcome,
} from './decisions.ts'
import type { WatchDependencies } from './dependencies.ts'
import type { ReflectorHandover } from './handover.ts'
import { PhaseTracker } from './phaseTracker.ts'
import { describeTarget, isNamespaceResource } from './target.ts'
import type { RequestFormat, WatchSink, WatchTarget } from './types.ts'
import { WakeSignal } from './wakeSignal.ts'

/** A wake-up, such as a system resume, restarts requests unless they are younger than this. */
const minInterruptAgeMs = 200
/** A repeated failure is logged again if the watch was stable for this long in between. */
const logRepeatAfterMs = 30_000
const pollIntervalMs = 5000
const maxPollIntervalMs = 30_000
/** Number of quick retries for a forbidden or missing collection before rate limiting applies. */
const maxQuickRechecks = 2
const maxRecheckMs = 300_000
const reconnectBackoff = { initialMs: 300, factor: 2, maxMs: 30_000, jitter: 0.5 } as const

/**
 * Keeps a store in sync with a server collection. Each iteration runs a step, passes its outcome to
 * `decideNextStep`, updates the phase and waits. Pauses while the session is unavailable.
 */
export class Reflector {
  readonly #api: ApiClient
  readonly #target: WatchTarget
  readonly #sink: WatchSink
  readonly #environment: WatchDependencies
  readonly #phaseTracker: PhaseTracker
  readonly #reader: CollectionReader
  /** Interrupts the wait before a retry. */
  readonly #retrySignal: WakeSignal
  /** Notified on every session state change. */
  readonly #sessionSignal: WakeSignal
  readonly #subscriptions: readonly Unsubscribe[]
  #sessionPhase: SessionPhase
  #isClosed = false
  #wakeCount = 0
  #step: Step | null = null
  #stepDurationMs = 0
  /** Rechecks since the collection was last readable. */
  #recheckCount = 0
  #verbsKey: string
  /** Prevents logging the same error on every attempt. */
  #lastLoggedMessage = ''

  constructor(
    api: ApiClient,
    target: WatchTarget,
    options: RequestFormat,
    sink: WatchSink,
    environment: WatchDependencies,
    handover?: ReflectorHandover,
  ) {
    this.#api = api
    this.#target = target
    this.#sink = sink
    this.#environment = environment
    this.#phaseTracker = new PhaseTracker(environment.clock, handover?.phases)
    this.#reader = new CollectionReader(api, target, options, sink, this.#phaseTracker, environment)
    if (handover !== undefined) this.#reader.resumeFrom(handover)
    this.#retrySignal = new WakeSignal(environment.clock)
    this.#sessionSignal = new WakeSignal(environment.clock)
    this.#sessionPhase = api.session.state.get().phase
    this.#verbsKey = this.#getVerbsKey()
    environment.buffering.add(this.#reader)
    this.#subscriptions = [
      environment.buffering.state.subscribe(() => this.#onBufferingChange()),
      api.session.resumeCount.subscribe(() => this.#handleWakeUp()),
      api.session.state.subscribe(({ phase }) => this.#onSessionChange(phase)),
      api.session.onKnownNamespacesChange(added => void this.#findReadableNamespaces(added)),
      api.discovery.subscribe(() => this.#handleDiscovery()),
    ]
    this.#run().catch(error => this.#handleInternalError(error))
  }

  get phase(): ReadonlyObservable<SourcePhase> {
    return this.#phaseTracker.observable
  }

  get isSynced(): boolean {
    return this.#phaseTracker.isSynced
  }

  /** The resourceVersion of the last applied event. Empty while there is no complete list. */
  get version(): string {
    return this.#reader.version
  }

  /** True if events are arriving, and there is no reason to doubt `version`. */
  get isCurrent(): boolean {
    const status = this.phase.get()
    if (status.phase !== 'live' || this.#reader.needsVersionCheck) return false
    return status.fallback === undefined || status.fallback === 'listWatch'
  }

  getHandover(): ReflectorHandover {
    return this.#reader.getHandover()
  }

  close(): void {
    this.#isClosed = true
    for (const unsubscribe of this.#subscriptions) unsubscribe()
    this.#environment.buffering.remove(this.#reader)
    this.#reader.close()
    this.#phaseTracker.close()
    this.#retrySignal.notify()
    this.#sessionSignal.notify()
  }

  async #run(): Promise<void> {
    let state = this.#initialState()
    let step = this.version === '' ? getFirstStep(state) : 'watch'
    while (!this.#isClosed) {
      await this.#waitForSession()
      if (this.#isClosed) return
      if (step === null) await this.#waitUntilListable()
      else {
        const wakeCount = this.#wakeCount
        step = this.#applyFallback(step)
        const result = await this.#perform(step)
        if (this.#isClosed) return
        const { openMs } = result
        // Ignore failures of requests that started before a wake-up.
        const predatesWake = result.outcome.type === 'failed' && wakeCount !== this.#wakeCount
        const outcome: WatchOutcome = predatesWake ? { type: 'resumed' } : result.outcome
        const hasResourceVersion = this.#reader.version !== ''
        const { canGet } = this.#reader
        const decision = decideNextStep({ ...state, hasResourceVersion, canGet }, step, outcome, openMs)
        this.#logOutcome(step, outcome, openMs)
        await this.#applyDecision(decision)
        state = decision.state
        if (decision.wait.type !== 'recheck') {
          step = decision.step
          continue
        }
      }
      // Verbs and permissions may have changed during the wait for a forbidden or missing kind.
      state = this.#initialState()
      step = getFirstStep(state)
    }
  }

  /** Falls back to polling behind a buffering proxy, and to a paginated list if streaming lists hang. */
  #applyFallback(step: Step): Step {
    const { buffering } = this.#environment
    if (buffering.state.get() === 'buffered' && step !== 'get') return 'poll'
    return step === 'stream' && !buffering.shouldStream ? 'pages' : step
  }

  async #perform(step: Step): ReturnType<CollectionReader['perform']> {
    const { clock, buffering } = this.#environment
    const startedAt = clock.elapsed()
    this.#step = step
    const result = await this.#reader.perform(step)
    this.#stepDurationMs = clock.elapsed() - startedAt
    if (this.#reader.version !== '') this.#recheckCount = 0
    if (result.outcome.type === 'incompleteStream') buffering.recordStreamTimeout()
    if (result.outcome.type === 'ended' && !this.#isClosed)
      getRequestBudget(this.#api.session, clock).spend(1)
    return result
  }

  #onBufferingChange(): void {
    const isBuffered = this.#environment.buffering.state.get() === 'buffered'
    if (isBuffered && (this.#step === 'watch' || this.#step === 'stream'))
      this.#reader.interrupt({ type: 'renewed' }, 0)
    if (this.#step === 'poll') this.#retrySignal.notify()
    this.#reader.onDeliveryChange()
  }

  /** Updates the phase, then waits for the delay or an earlier notification. */
  async #applyDecision({ status, wait, state }: Decision): Promise<void> {
    if (!state.hasResourceVersion) this.#reader.version = ''
    // A first denial waits for its fallback, or a view would take "no objects" as its final answer.
    const isFirstDenial =
      status.type === 'denied' && this.#target.namespace === '' && !this.#phaseTracker.isSynced
    const checked = isFirstDenial ? this.#api.session.knownNamespaces() : []
    const readable = checked.length > 0 ? await this.#filterReadable(checked) : []
    if (this.#isClosed) return
    const delayMs = this.#getDelayMs(wait)
    const retryAt = Number.isFinite(delayMs) ? this.#environment.clock.now() + delayMs : null
    this.#phaseTracker.apply(status, retryAt, readable)
    if (status.type === 'kindNotFound') this.#sink.clear()
    if (status.type === 'denied')
      void this.#findReadableNamespaces(
        this.#api.session.knownNamespaces().filter(name => !checked.includes(name)),
      )
    if (wait.type === 'recheck') await this.#waitForRecheck(delayMs)
    else if (delayMs > 0) await this.#retrySignal.wait(delayMs)
  }

  async #waitForRecheck(delayMs: number): Promise<void> {
    const { isBackground } = this.#reader
    if (this.#recheckCount++ < maxQuickRechecks) return this.#retrySignal.wait(delayMs)
    const backoffMs = isBackground ? maxRecheckMs : delayMs * 2 ** (this.#recheckCount - maxQuickRechecks)
    const budget = getRequestBudget(this.#api.session, this.#environment.clock)
    const waitMs = Math.min(backoffMs, maxRecheckMs)
    // Reserve three requests: a streaming list, a plain list, and usually an access review.
    const timer = budget.after(waitMs, 3, () => this.#retrySignal.notify(), 'recheck')
    await this.#retrySignal.wait(Number.POSITIVE_INFINITY)
    timer.cancel()
  }

  #getDelayMs(wait: Decision['wait']): number {
    switch (wait.type) {
      case 'none':
        return 0
      case 'poll':
        // Large lists are polled less often.
        return this.#reader.isBackground
          ? maxPollIntervalMs
          : Math.min(Math.max(pollIntervalMs, this.#stepDurationMs * 5), maxPollIntervalMs)
      case 'pause':
        return wait.delayMs
      case 'recheck':
        return wait.recheckMs
      case 'backoff': {
        const { random } = this.#environment
        // Retry quickly, with jitter so that many watches do not reconnect at once.
        if (wait.failures === 0) return random() * 100
        const delays = backoffDelays(reconnectBackoff, random)
        let delayMs = 0
        for (let count = 0; count < Math.min(wait.failures, 20); count++) delayMs = delays.next().value
        const { maxDelayMs = reconnectBackoff.maxMs } = wait
        return delayMs <= maxDelayMs ? delayMs : maxDelayMs * (1 - reconnectBackoff.jitter * random())
      }
    }
  }

  /** Assumes that list and watch are supported if the kind is not in discovery. */
  #initialState(): ReflectorState {
    const verbs = this.#api.find(this.#target.resource)?.verbs
    const canWatch = verbs?.includes('watch') ?? true
    return {
      canList: verbs?.includes('list') ?? true,
      canWatch,
      canStream: canWatch,
      hasResourceVersion: false,
      failures: 0,
      relists: 0,
    }
  }

  /**
   * Waits until the session is `ready` or `unreachable`. An unreachable server must still get requests, so
   * that its recovery is detected.
   */
  async #waitForSession(): Promise<void> {
    for (;;) {
      const state = this.#api.session.state.get()
      if (this.#isClosed || state.phase === 'ready' || state.phase === 'unreachable') return
      this.#phaseTracker.setSessionUnavailable(state)
      await this.#sessionSignal.wait(Number.POSITIVE_INFINITY)
    }
  }

  async #waitUntilListable(): Promise<void> {
    const message = `The API server does not support list or watch for ${this.#describeTarget()}.`
    const error = { kind: 'invalid', message, context: this.#api.context } as const
    this.#phaseTracker.apply({ type: 'failed', error }, null)
    await this.#retrySignal.wait(Number.POSITIVE_INFINITY)
  }

  #handleWakeUp(): void {
    this.#wakeCount++
    this.#reader.needsVersionCheck = true
    this.#reader.interrupt({ type: 'resumed' }, minInterruptAgeMs)
    this.#retrySignal.notify()
  }

  /**
   * Retry only on settled phases. A reconnecting session changes phase on every attempt, and retrying each
   * time would create a feedback loop.
   */
  #onSessionChange(phase: SessionPhase): void {
    const hasChanged = phase !== this.#sessionPhase
    if (phase === 'unreachable' || phase === 'connecting') this.#reader.needsVersionCheck = true
    if (phase !== 'ready') this.#environment.buffering.stop()
    this.#sessionPhase = phase
    this.#sessionSignal.notify()
    if (hasChanged && (phase === 'ready' || phase === 'loginNeeded' || phase === 'closed'))
      this.#retrySignal.notify()
  }

  #handleDiscovery(): void {
    const verbs = this.#getVerbsKey()
    if (verbs === this.#verbsKey) return
    this.#verbsKey = verbs
    this.#retrySignal.notify()
  }

  #getVerbsKey(): string {
    return this.#api.find(this.#target.resource)?.verbs.join() ?? 'none'
  }

  /** If the cluster-wide list is forbidden, checks which of these namespaces can be listed. */
  async #findReadableNamespaces(namespaces: readonly string[]): Promise<void> {
    if (this.#target.namespace !== '' || namespaces.length === 0 || this.phase.get().phase !== 'denied')
      return
    this.#phaseTracker.addReadableNamespaces(await this.#filterReadable(namespaces))
  }

  async #filterReadable(namespaces: readonly string[]): Promise<readonly string[]> {
    const { resource } = this.#target
    // A RoleBinding can grant get on its own Namespace, but nothing else that is cluster-scoped.
    const verb = isNamespaceResource(resource) ? 'get' : 'list'
    if (verb === 'list' && this.#api.find(resource)?.namespaced === false) return []
    try {
      return await this.#api.allowedNamespaces(verb, resource, namespaces)
    } catch (error) {
      this.#environment.log('warn', `cannot check namespace permissions for ${this.#describeTarget()}`, error)
      return []
    }
  }

  #logOutcome(step: Step, outcome: WatchOutcome, openMs: number): void {
    const message = 'error' in outcome ? `${outcome.type}: ${outcome.error.message}` : ''
    const isRepeated = message === this.#lastLoggedMessage && openMs < logRepeatAfterMs
    this.#lastLoggedMessage = message
    if (message !== '' && !isRepeated)
      this.#environment.log('info', `${step} ${this.#describeTarget()}: ${message}`)
  }

  #describeTarget(): string {
    return describeTarget(this.#target, this.#api.find(this.#target.resource)?.namespaced ?? true)
  }

  #handleInternalError(error: unknown): void {
    this.#environment.log('error', `watch of ${this.#describeTarget()} failed`, error)
    const message = `Cannot watch ${this.#describeTarget()} because of an internal error. See the log in Diagnostics.`
    this.#phaseTracker.apply({ type: 'failed', error: { kind: 'internal', message } }, null)
  }
}
