import type { ApiClient, OpenContexts } from '#main/cluster/api/index.ts'
import { nameSelector, type Watches } from '#main/cluster/watch/index.ts'
import type { WatchedObject } from '#main/features/writes/types.ts'
import { maskSecrets } from '#main/platform/secrets/index.ts'
import { backoffDelays, type Clock, pause } from '#shared/async/index.ts'
import { AppError, type AppErrorBody, isAppError, isCanceled } from '#shared/errors/index.ts'
import type { ObjectPhase, ObjectState, SourcePhase } from '#shared/ipc/index.ts'
import { at, type ContextId, type KubeObject, type ObjectRef, type ResourceInfo } from '#shared/kube/index.ts'
import { isSecretResource } from '#shared/secrets/index.ts'
import { ObservedRevisions } from './revisions.ts'
import { hasRolloutHistory, type RolloutRevision, readRolloutRevisions } from './rolloutHistory.ts'
import { createSingleObjectStore } from './singleStore.ts'

/** Used when the object cannot be watched. */
const pollIntervalMs = 10_000
const pollsPerWatchAttempt = 6
/** How often to check whether the kubeconfig context has been opened. */
const contextPollMs = 500
const retryBackoff = { initialMs: 500, factor: 2, maxMs: 30_000, jitter: 0.3 }

export interface FeedOptions {
  readonly contexts: OpenContexts
  readonly watches: Pick<Watches, 'share'>
  readonly clock: Clock
  readonly random: () => number
  /** Called with any error that is not an `AppError`. */
  readonly onUnexpectedError: (error: unknown) => void
}

/**
 * Keeps one object up to date with a GET followed by a watch, and records each revision. Active only while it
 * has subscribers, but keeps its history in between.
 */
export class ObjectFeed {
  readonly #options: FeedOptions
  readonly #context: ContextId
  readonly #ref: ObjectRef
  readonly #history = new ObservedRevisions()
  readonly #listeners = new Set<() => void>()
  #status: ObjectPhase = { phase: 'loading' }
  #object: KubeObject | null = null
  #maskedObject: KubeObject | null = null
  #rolloutRevisions: readonly RolloutRevision[] = []
  #rolloutCacheKey = ''
  #rolloutError: AppErrorBody | undefined
  #controller: AbortController | null = null
  /** True while a working watch keeps the object current. */
  isWatched = false
  #isPolling = false
  #consecutiveFailures = 0

  constructor(context: ContextId, ref: ObjectRef, options: FeedOptions) {
    this.#context = context
    this.#ref = ref
    this.#options = options
  }

  get listenerCount(): number {
    return this.#listeners.size
  }

  /** The size of all recorded revisions, as JSON string length. */
  get bytes(): number {
    return this.#history.bytes
  }

  /** The feed starts with the first listener and stops when the last one unsubscribes. */
  subscribe(listener: () => void): () => void {
    this.#listeners.add(listener)
    if (this.#controller === null) this.#start()
    return () => {
      this.#listeners.delete(listener)
      if (this.#listeners.size === 0) this.#stop()
    }
  }

  /** Returns the object without masking. For use in the main process only. */
  unmaskedState(): WatchedObject {
    const status = this.#status
    const error =
      status.phase === 'failed' ? status.error : status.phase === 'stale' ? status.reason : undefined
    return { object: this.#object, phase: status.phase, ...(error === undefined ? {} : { error }) }
  }

  state(): ObjectState {
    return {
      status: this.#status,
      object: this.#maskedObject,
      revisions: [...this.#history.list(), ...this.#rolloutRevisions.map(entry => entry.revision)],
      ...(this.#rolloutError === undefined ? {} : { storedRevisionsError: this.#rolloutError }),
    }
  }

  /** Returns a recorded revision, with Secret data masked. */
  revision(id: string): KubeObject | null {
    const object =
      this.#history.find(id) ?? this.#rolloutRevisions.find(entry => entry.revision.id === id)?.object ?? null
    return object === null ? null : this.#mask(object)
  }

  #start(): void {
    const controller = new AbortController()
    this.#controller = controller
    this.#status = { phase: 'loading' }
    this.#runLoop(controller.signal).catch((error: unknown) => {
      if (!controller.signal.aborted) this.#options.onUnexpectedError(error)
    })
  }

  #stop(): void {
    this.#controller?.abort()
    this.#controller = null
    this.isWatched = false
    this.#isPolling = false
  }

  async #runLoop(signal: AbortSignal): Promise<void> {
    let api: ApiClient | undefined
    let delays = backoffDelays(retryBackoff, this.#options.random)
    while (!signal.aborted) {
      try {
        api ??= this.#options.contexts.get(this.#context)
        await this.#readAndWatch(api, signal)
        this.#consecutiveFailures = 0
        delays = backoffDelays(retryBackoff, this.#options.random)
      } catch (error) {
        if (signal.aborted || isCanceled(error)) return
        if (!isAppError(error)) throw error
        this.#setError(error.body)
        if (api === undefined) {
          await pause(this.#options.clock, contextPollMs, signal)
          continue
        }
        this.#consecutiveFailures++
        const delayMs = isPermanentError(error.body) ? pollIntervalMs : delays.next().value
        await this.#pauseUntilWakeup(api, delayMs, signal)
      }
    }
  }

  #pauseUntilWakeup({ session }: ApiClient, delayMs: number, signal: AbortSignal): Promise<void> {
    return pause(this.#options.clock, delayMs, signal, wake => session.resumeCount.subscribe(wake))
  }

  /** Reads the object, then watches it. Polls for a while if the watch fails. */
  async #readAndWatch(api: ApiClient, signal: AbortSignal): Promise<void> {
    const info = api.find(this.#ref.resource)
    if (info !== null && !info.verbs.includes('get') && !info.verbs.includes('list'))
      throw notStoredError(info)
    await this.#read(api, info, signal)
    if (!signal.aborted) await this.#watch(api, signal)
    if (signal.aborted) return
    // The user may have permission to get the object, but not to list or watch it.
    this.#isPolling = true
    for (let count = 0; count < pollsPerWatchAttempt && !signal.aborted; count++) {
      await this.#read(api, info, signal)
      await this.#pauseUntilWakeup(api, pollIntervalMs, signal)
    }
  }

  async #read(api: ApiClient, info: ResourceInfo | null, signal: AbortSignal): Promise<void> {
    if (info !== null && !info.verbs.includes('get')) return
    try {
      this.#setObject(await this.#get(api, signal), api)
    } catch (error) {
      if (!isAppError(error) || error.body.status !== 404) throw error
      if (this.#object === null && info === null) throw error
      this.#setMissing(api.session.state.get().snapshotError ?? error.body)
    }
  }

  /**
   * While the data is stale, the connection may be dead, so requests get a short timeout. It doubles after
   * each failure to allow for large objects and slow networks.
   */
  async #get(api: ApiClient, signal: AbortSignal): Promise<KubeObject> {
    if (this.#status.phase !== 'stale') return await api.get(this.#ref, signal)
    const timeoutController = new AbortController()
    const timeoutMs = Math.min(30_000, 3000 * 2 ** this.#consecutiveFailures)
    const timer = this.#options.clock.after(timeoutMs, () => timeoutController.abort())
    try {
      return await api.get(this.#ref, AbortSignal.any([signal, timeoutController.signal]))
    } catch (error) {
      if (signal.aborted || !timeoutController.signal.aborted) throw error
      throw new AppError({
        kind: 'unreachable',
        message: 'The API server is not responding.',
        context: this.#context,
      })
    } finally {
      timer.cancel()
    }
  }

  /** Watches the object until the signal aborts or the watch fails permanently. */
  async #watch(api: ApiClient, signal: AbortSignal): Promise<void> {
    const { resource, namespace, name } = this.#ref
    const watch = this.#options.watches.share(
      api,
      { resource, namespace, labelSelector: '', fieldSelector: nameSelector(name) },
      createSingleObjectStore(name, object =>
        object === null
          ? this.#setMissing(api.session.state.get().snapshotError ?? notFound(this.#context, this.#ref))
          : this.#setObject(object, api),
      ),
    )
    const { promise, resolve } = Promise.withResolvers<void>()
    const stop = (): void => resolve()
    signal.addEventListener('abort', stop)
    const unsubscribe = watch.phase.subscribe(phase => {
      this.#applyWatchPhase(phase, watch.store.exists)
      if ('error' in phase && isPermanentError(phase.error)) stop()
    })
    await promise
    signal.removeEventListener('abort', stop)
    unsubscribe()
    watch.release()
  }

  #applyWatchPhase(phase: SourcePhase, exists: boolean): void {
    this.isWatched = phase.phase === 'live' && (phase.fallback ?? 'listWatch') === 'listWatch'
    if (phase.phase === 'live') {
      this.#isPolling = phase.fallback === 'polling'
      if (exists) this.#setLive()
      else this.#setMissing(phase.partialError ?? notFound(this.#context, this.#ref))
    } else if (phase.phase === 'stale') this.#setError(phase.reason, phase.since)
    else if ('error' in phase && (!isPermanentError(phase.error) || this.#status.phase === 'loading'))
      this.#setError(phase.error)
  }

  #setLive(): void {
    this.#status = { phase: 'live', ...(this.#isPolling && { isPolling: true }) }
    this.#notify()
  }

  #setObject(object: KubeObject, api: ApiClient): void {
    this.#object = object
    this.#maskedObject = this.#mask(object)
    this.#history.add(object, this.#options.clock.now())
    this.#loadRolloutRevisions(object, api)
    this.#setLive()
  }

  #setMissing(error: AppErrorBody): void {
    if (this.#object === null) this.#status = { phase: 'failed', error }
    else if (this.#status.phase !== 'deleted')
      this.#status = { phase: 'deleted', at: this.#options.clock.now() }
    this.#notify()
  }

  #setError(error: AppErrorBody, since = this.#options.clock.now()): void {
    if (this.#object === null || error.kind === 'denied') this.#status = { phase: 'failed', error }
    else if (this.#status.phase !== 'stale') this.#status = { phase: 'stale', since, reason: error }
    this.#notify()
  }

  /** Reloads the rollout history if the UID, generation or observedGeneration has changed. */
  #loadRolloutRevisions(object: KubeObject, api: ApiClient): void {
    const signal = this.#controller?.signal
    // A Deployment's new ReplicaSet exists only after the controller has observed the generation.
    const cacheKey = `${object.metadata.uid}/${object.metadata.generation}/${at(object, 'status', 'observedGeneration')}`
    if (signal === undefined || !hasRolloutHistory(object) || cacheKey === this.#rolloutCacheKey) return
    this.#rolloutCacheKey = cacheKey
    readRolloutRevisions(api, object, signal)
      .then(revisions => {
        this.#rolloutRevisions = revisions
        this.#rolloutError = undefined
        this.#notify()
      })
      .catch((error: unknown) => {
        if (signal.aborted || isCanceled(error)) return
        if (!isAppError(error)) this.#options.onUnexpectedError(error)
        else this.#rolloutError = error.body
        this.#notify()
      })
  }

  #mask(object: KubeObject): KubeObject {
    return maskSecrets(object, isSecretResource(this.#ref.resource))
  }

  #notify(): void {
    for (const listener of [...this.#listeners]) listener()
  }
}

function isPermanentError(error: AppErrorBody): boolean {
  return error.kind === 'denied' || error.kind === 'gone' || error.kind === 'invalid'
}

function notStoredError(info: ResourceInfo): AppError {
  return new AppError({
    kind: 'invalid',
    message: `${info.kind} objects are not stored. The API server supports only the create verb for them.`,
    resource: `get ${info.resource}`,
  })
}

function notFound(context: ContextId, ref: ObjectRef): AppErrorBody {
  const scope = ref.namespace === '' ? '' : ` in namespace ${ref.namespace}`
  return {
    kind: 'gone',
    status: 404,
    message: `${ref.resource.resource} "${ref.name}" not found${scope}. Gatehouse will show the object if it is created.`,
    context,
    resource: `get ${ref.resource.resource} ${ref.name}${scope}`,
  }
}
