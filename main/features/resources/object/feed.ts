import type { ApiClient, OpenContexts } from '#main/cluster/api/index.ts'
import { nameSelector, type Watches } from '#main/cluster/watch/index.ts'
import { backoffDelays, type Clock, pause } from '#shared/async/index.ts'
import { AppError, type AppErrorBody, isAppError, isCancelled } from '#shared/errors/index.ts'
import type { ObjectPhase, ObjectState, SourcePhase } from '#shared/ipc/index.ts'
import type { ContextId, KubeObject, ObjectRef, ResourceInfo } from '#shared/kube/index.ts'
import { hasKeptRevisions, type KeptRevision, readKeptRevisions } from './kept.ts'
import { SeenRevisions } from './revisions.ts'
import { isSecret, maskSecret } from './secrets.ts'
import { singleObjectStore } from './singleStore.ts'

/** Used when the object cannot be watched. */
const pollMilliseconds = 10_000
const pollsPerWatchAttempt = 6
/** How often to check whether the context has opened. */
const openMilliseconds = 500
const retry = { initial: 500, factor: 2, maximum: 30_000, jitter: 0.3 }

export interface FeedSources {
  readonly contexts: OpenContexts
  readonly watches: Pick<Watches, 'share'>
  readonly clock: Clock
  readonly random: () => number
  /** Called with any error that is not an `AppError`. */
  readonly onBug: (error: unknown) => void
}

/**
 * Keeps one object up to date with a GET followed by a watch, and records each version. Active only while it
 * has subscribers, but keeps its history in between.
 */
export class ObjectFeed {
  readonly #sources: FeedSources
  readonly #context: ContextId
  readonly #ref: ObjectRef
  readonly #seen = new SeenRevisions()
  readonly #listeners = new Set<() => void>()
  #status: ObjectPhase = { phase: 'loading' }
  #object: KubeObject | null = null
  #masked: KubeObject | null = null
  #kept: readonly KeptRevision[] = []
  #keptFor = ''
  #keptError: AppErrorBody | undefined
  #run: AbortController | null = null
  /** True while a working watch keeps the object current. */
  isWatched = false
  #isPolling = false
  #failures = 0

  constructor(context: ContextId, ref: ObjectRef, sources: FeedSources) {
    this.#context = context
    this.#ref = ref
    this.#sources = sources
  }

  get listenerCount(): number {
    return this.#listeners.size
  }

  /** The size of all recorded versions, as JSON string length. */
  get bytes(): number {
    return this.#seen.bytes
  }

  /** The feed starts with the first listener and stops when the last one unsubscribes. */
  subscribe(listener: () => void): () => void {
    this.#listeners.add(listener)
    if (this.#run === null) this.#start()
    return () => {
      this.#listeners.delete(listener)
      if (this.#listeners.size === 0) this.#stop()
    }
  }

  /** Returns the object without masking. For use in the main process only. */
  followed(): {
    readonly object: KubeObject | null
    readonly phase: ObjectPhase['phase']
    readonly error?: AppErrorBody
  } {
    const status = this.#status
    const error =
      status.phase === 'failed' ? status.error : status.phase === 'stale' ? status.reason : undefined
    return { object: this.#object, phase: status.phase, ...(error === undefined ? {} : { error }) }
  }

  state(): ObjectState {
    return {
      status: this.#status,
      object: this.#masked,
      revisions: [...this.#seen.list(), ...this.#kept.map(kept => kept.revision)],
      ...(this.#keptError === undefined ? {} : { keptError: this.#keptError }),
    }
  }

  /** Returns a recorded revision, with Secret data masked. */
  revision(id: string): KubeObject | null {
    const object = this.#seen.find(id) ?? this.#kept.find(kept => kept.revision.id === id)?.object ?? null
    return object === null ? null : this.#mask(object)
  }

  #start(): void {
    const run = new AbortController()
    this.#run = run
    this.#status = { phase: 'loading' }
    this.#follow(run.signal).catch((error: unknown) => {
      if (!run.signal.aborted) this.#sources.onBug(error)
    })
  }

  #stop(): void {
    this.#run?.abort()
    this.#run = null
    this.isWatched = false
    this.#isPolling = false
  }

  async #follow(signal: AbortSignal): Promise<void> {
    const api = await this.#openContext(signal)
    if (api === null) return
    let delays = backoffDelays(retry, this.#sources.random)
    const wake = (now: () => void): (() => void) => api.session.wakeups.subscribe(now)
    while (!signal.aborted) {
      try {
        await this.#readAndWatch(api, signal)
        this.#failures = 0
        delays = backoffDelays(retry, this.#sources.random)
      } catch (error) {
        if (signal.aborted || isCancelled(error)) return
        if (!isAppError(error)) throw error
        this.#fail(error.body)
        this.#failures++
        const wait = isFinal(error.body) ? pollMilliseconds : delays.next().value
        await pause(this.#sources.clock, wait, signal, wake)
      }
    }
  }

  /** Waits for the context to open and returns its client, or null if aborted. */
  async #openContext(signal: AbortSignal): Promise<ApiClient | null> {
    while (!signal.aborted) {
      try {
        return this.#sources.contexts.get(this.#context)
      } catch (error) {
        if (!isAppError(error)) throw error
        this.#fail(error.body)
        await pause(this.#sources.clock, openMilliseconds, signal)
      }
    }
    return null
  }

  /** Reads the object, then watches it. Polls for a while if the watch fails. */
  async #readAndWatch(api: ApiClient, signal: AbortSignal): Promise<void> {
    const info = api.find(this.#ref.resource)
    if (info !== null && !info.verbs.includes('get') && !info.verbs.includes('list')) throw createOnly(info)
    await this.#read(api, info, signal)
    if (!signal.aborted) await this.#watch(api, signal)
    if (signal.aborted) return
    // The user may have permission to get the object, but not to list or watch it.
    this.#isPolling = true
    for (let count = 0; count < pollsPerWatchAttempt && !signal.aborted; count++) {
      await this.#read(api, info, signal)
      await pause(this.#sources.clock, pollMilliseconds, signal, now => api.session.wakeups.subscribe(now))
    }
  }

  async #read(api: ApiClient, info: ResourceInfo | null, signal: AbortSignal): Promise<void> {
    if (info !== null && !info.verbs.includes('get')) return
    try {
      this.#present(await this.#patiently(signal, limited => api.get(this.#ref, limited)), api)
    } catch (error) {
      if (!isAppError(error) || error.body.status !== 404) throw error
      if (this.#object === null && info === null) throw error
      this.#missing(api.session.state.get().damage ?? error.body)
    }
  }

  /**
   * While the data is stale, the connection may be dead, so requests get a short timeout. It doubles after
   * each failure to allow for large objects and slow networks.
   */
  async #patiently<T>(signal: AbortSignal, ask: (limited: AbortSignal) => Promise<T>): Promise<T> {
    if (this.#status.phase !== 'stale') return await ask(signal)
    const limit = new AbortController()
    const timer = this.#sources.clock.after(Math.min(30_000, 3000 * 2 ** this.#failures), () => limit.abort())
    try {
      return await ask(AbortSignal.any([signal, limit.signal]))
    } catch (error) {
      if (signal.aborted || !limit.signal.aborted) throw error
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
    const watch = this.#sources.watches.share(
      api,
      { resource, namespace, labelSelector: '', fieldSelector: nameSelector(name) },
      singleObjectStore(name, object =>
        object === null
          ? this.#missing(api.session.state.get().damage ?? notFound(this.#context, this.#ref))
          : this.#present(object, api),
      ),
    )
    const { promise, resolve } = Promise.withResolvers<void>()
    const stop = (): void => resolve()
    signal.addEventListener('abort', stop)
    const unsubscribe = watch.phase.subscribe(phase => {
      this.#showPhase(phase, watch.store.exists)
      if ('error' in phase && isFinal(phase.error)) stop()
    })
    await promise
    signal.removeEventListener('abort', stop)
    unsubscribe()
    watch.release()
  }

  #showPhase(phase: SourcePhase, exists: boolean): void {
    this.isWatched = phase.phase === 'live' && (phase.fallback ?? 'listWatch') === 'listWatch'
    if (phase.phase === 'live') {
      this.#isPolling = phase.fallback === 'polling'
      if (exists) this.#showLive()
      else this.#missing(phase.partial ?? notFound(this.#context, this.#ref))
    } else if (phase.phase === 'stale') this.#fail(phase.reason, phase.since)
    else if ('error' in phase && (!isFinal(phase.error) || this.#status.phase === 'loading'))
      this.#fail(phase.error)
  }

  #showLive(): void {
    this.#status = { phase: 'live', ...(this.#isPolling && { isPolling: true }) }
    this.#tell()
  }

  #present(object: KubeObject, api: ApiClient): void {
    this.#object = object
    this.#masked = this.#mask(object)
    this.#seen.add(object, this.#sources.clock.now())
    this.#readKept(object, api)
    this.#showLive()
  }

  #missing(error: AppErrorBody): void {
    if (this.#object === null) this.#status = { phase: 'failed', error }
    else if (this.#status.phase !== 'deleted')
      this.#status = { phase: 'deleted', at: this.#sources.clock.now() }
    this.#tell()
  }

  #fail(error: AppErrorBody, since = this.#sources.clock.now()): void {
    if (this.#object === null || error.kind === 'denied') this.#status = { phase: 'failed', error }
    else if (this.#status.phase !== 'stale') this.#status = { phase: 'stale', since, reason: error }
    this.#tell()
  }

  /** Rollout history changes only with the template, so it is reloaded only when the generation changes. */
  #readKept(object: KubeObject, api: ApiClient): void {
    const signal = this.#run?.signal
    const version = `${object.metadata.uid}/${object.metadata.generation}/${observedOf(object)}`
    if (signal === undefined || !hasKeptRevisions(object) || version === this.#keptFor) return
    this.#keptFor = version
    readKeptRevisions(api, object, signal)
      .then(kept => {
        this.#kept = kept
        this.#keptError = undefined
        this.#tell()
      })
      .catch((error: unknown) => {
        if (signal.aborted || isCancelled(error)) return
        if (!isAppError(error)) this.#sources.onBug(error)
        else this.#keptError = error.body
        this.#tell()
      })
  }

  #mask(object: KubeObject): KubeObject {
    return isSecret(this.#ref) ? maskSecret(object) : object
  }

  #tell(): void {
    for (const listener of [...this.#listeners]) listener()
  }
}

/** A Deployment's new ReplicaSet exists only after the controller has observed the generation. */
function observedOf(object: KubeObject): string {
  const status = object.status as { readonly observedGeneration?: unknown } | undefined
  return String(status?.observedGeneration ?? '')
}

function isFinal(error: AppErrorBody): boolean {
  return error.kind === 'denied' || error.kind === 'gone' || error.kind === 'invalid'
}

function createOnly(info: ResourceInfo): AppError {
  return new AppError({
    kind: 'invalid',
    message: `${info.kind} objects are not stored. The API server supports only the create verb for them.`,
    resource: `get ${info.resource}`,
  })
}

function notFound(context: ContextId, ref: ObjectRef): AppErrorBody {
  const where = ref.namespace === '' ? '' : ` in namespace ${ref.namespace}`
  return {
    kind: 'gone',
    status: 404,
    message: `${ref.resource.resource} "${ref.name}" not found${where}. Gatehouse will show the object if it is created.`,
    context,
    resource: `get ${ref.resource.resource} ${ref.name}${where}`,
  }
}
