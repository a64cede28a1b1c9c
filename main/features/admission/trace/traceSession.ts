import { LRUCache } from 'lru-cache'
import { readCurrentUser } from '#main/cluster/api/index.ts'
import type { Opa } from '#main/platform/opa/opa.ts'
import { formatStaleWarning } from '#shared/admission/trace/stale.ts'
import type { Dependency, TraceRequest } from '#shared/apiserver/request/types.ts'
import { type Clock, Observable, type Timer } from '#shared/async/index.ts'
import { ignoreErrors, isAppError } from '#shared/errors/index.ts'
import type { PlaygroundInput, PlaygroundResult, TraceQuery, TraceView } from '#shared/ipc/index.ts'
import {
  type Fields,
  getMinorOrNewest,
  type KubeObject,
  type ObjectListState,
  type ObjectQuery,
  type ResourceInfo,
  withImplicitGroups,
} from '#shared/kube/index.ts'
import type { Subject } from '#shared/rbac/request.ts'
import type { AdmissionWorker } from './admissionWorker.ts'
import type { BatchState } from './batchState.ts'
import { newStateKey } from './keys.ts'
import { getSingleObject, type ManifestError, type ManifestResult } from './manifest.ts'
import type { JobResults, TraceJob } from './messages.ts'
import { type FullManifests, largeTextThreshold } from './outline.ts'
import { buildTraceRequest, needsStoredObject, type RequestResult, resolveTarget } from './request.ts'
import { ClusterStateLoader, type LoaderOptions } from './stateLoader.ts'
import { assumedAdmin, getVersionAssumption, unidentifiedUser } from './user.ts'

export interface TraceSessionOptions
  extends Pick<LoaderOptions, 'api' | 'watches' | 'wrapSources' | 'isSnapshot'> {
  readonly clock: Clock
  readonly worker: AdmissionWorker
  readonly opa?: Pick<Opa, 'evaluate'> | undefined
  /** A fixed time for all requests. The default is the clock's time. */
  readonly now?: number
  /** The traced request is itself a dry run. */
  readonly dryRun: boolean
  /**
   * Set if the result is only displayed. Large objects are then returned as JSON text, and the returned
   * request has only their outlines (apiVersion, kind, name and namespace).
   */
  readonly isForRenderer?: boolean
  /** Treats the object as an already admitted workload and traces only the creation of its Pod. */
  readonly isPodOnly?: boolean
  /** Set for batch requests, which are traced once and not updated. */
  readonly batch?: BatchState
  /** Playground input to evaluate instead of a trace. */
  readonly playgroundInput?: PlaygroundInput
  readonly webhookResponses?: TraceJob['webhookResponses']
}

/** A trace and what it was computed from. */
export interface TraceResult
  extends Pick<JobResults['trace'], 'trace' | 'objectsJson' | 'durationMs' | 'nextCall'> {
  readonly state: 'traced'
  readonly request: TraceRequest
  readonly info: ResourceInfo
}

export interface LoadedObjects {
  readonly query: ObjectQuery
  readonly list: ObjectListState
}

export type TraceSessionState =
  | Extract<TraceView, { state: 'loading' }>
  | ({ readonly state: 'invalid' } & ManifestError)
  | TraceResult
  | { readonly state: 'evaluated'; readonly result: PlaygroundResult }
  /** An unexpected exception. */
  | { readonly state: 'crashed'; readonly error: unknown }

const debounceMs = 30
const largeDebounceMs = 300
/** At or above this object count, the longer debounce is used. */
const largeObjectCount = 5000
/** Shorter, because the user is waiting for the first result. */
const loadingDebounceMs = 5
/** Loaded data can lead to further dependencies, so the rounds are limited. */
const maxRounds = 25

/** A live trace: watches its dependencies and recomputes in the worker when they change, until `close`. */
export class TraceSession {
  /** Identifies this session's cluster state in the worker. */
  readonly stateKey: string
  readonly #options: TraceSessionOptions
  readonly #abortController = new AbortController()
  readonly #unsubscribe: () => void
  readonly #parseCache = new LRUCache<string, ManifestResult>({ max: 4 })
  #query: TraceQuery
  readonly state = new Observable<TraceSessionState>({ state: 'loading', done: 0, total: 0 })
  #loader: ClusterStateLoader | null = null
  #identifiedUser: Subject | null = null
  #dependencies: readonly Dependency[] = []
  #timer: Timer | null = null
  #isComputing = false
  #needsRecompute = true
  /** A watch, schema or access review changed after the loader was last read. */
  #isLoaderStale = true

  constructor(options: TraceSessionOptions, query: TraceQuery) {
    this.stateKey = newStateKey(options.api.context)
    this.#options = options
    this.#query = query
    this.#unsubscribe = options.api.discovery.subscribe(() => this.#scheduleRecompute())
    void this.#compute()
  }

  /** Secrets that the trace was computed from. */
  loadedSecrets(): Iterable<KubeObject> {
    const secrets = this.#loader?.loadedSecrets() ?? []
    const { batch } = this.#options
    const readsSecrets = this.#dependencies.some(
      dependency => dependency.type === 'objects' && dependency.query.kind === 'Secret',
    )
    return batch !== undefined && readsSecrets ? [...secrets, ...batch.secrets()] : secrets
  }

  /** The objects that the trace read. */
  getLoadedObjects(): readonly LoadedObjects[] {
    const loader = this.#loader
    return this.#dependencies.flatMap(dependency =>
      dependency.type === 'objects' && loader !== null
        ? { query: dependency.query, list: loader.getObjects(dependency.query) }
        : [],
    )
  }

  /** Seeds the parse cache for a query's manifest text. */
  setParsed(query: TraceQuery, object: Fields): void {
    if (query.object.type !== 'text') return
    this.#parseCache.set(`full ${query.object.text}`, { type: 'objects', objects: [{ object, line: 1 }] })
  }

  setQuery(query: TraceQuery): void {
    this.#query = query
    this.#dependencies = []
    this.state.set({ state: 'loading', done: 0, total: 0 })
    this.#needsRecompute = true
    void this.#compute()
  }

  close(): void {
    this.#abortController.abort()
    this.#timer?.cancel()
    this.#unsubscribe()
    this.#loader?.close()
    this.#options.worker.releaseState(this.stateKey)
  }

  #scheduleRecompute(): void {
    this.#isLoaderStale = true
    if (this.#options.batch !== undefined && this.state.get().state !== 'loading') return
    if (this.#timer !== null || this.#abortController.signal.aborted) return
    this.#timer = this.#options.clock.after(this.#getDebounceMs(), () => {
      this.#timer = null
      if (this.#options.batch !== undefined && this.state.get().state !== 'loading') return
      this.#needsRecompute = true
      void this.#compute()
    })
  }

  #getDebounceMs(): number {
    if ((this.#loader?.size ?? 0) >= largeObjectCount) return largeDebounceMs
    return this.state.get().state === 'loading' ? loadingDebounceMs : debounceMs
  }

  async #compute(): Promise<void> {
    if (this.#isComputing) return
    this.#isComputing = true
    for (let round = 0; this.#needsRecompute && round < maxRounds; round++) {
      this.#needsRecompute = false
      const query = this.#query
      try {
        await this.#runRound(query)
      } catch (error) {
        if (this.#abortController.signal.aborted) return
        // Ignore errors of a request that has been replaced.
        if (query === this.#query)
          this.state.set(
            isAppError(error) ? { state: 'invalid', error: error.body } : { state: 'crashed', error },
          )
      }
      if (this.#abortController.signal.aborted) return
    }
    this.#isComputing = false
    if (this.#needsRecompute) this.#scheduleRecompute()
  }

  async #runRound(query: TraceQuery): Promise<void> {
    const loader = await this.#getLoader()
    const user =
      query.user === null ? this.#currentUser() : withImplicitGroups(query.user.username, query.user.groups)
    const built = await this.#buildRequest(query, loader, user)
    if (query !== this.#query) return
    if (built.type === 'loading') return this.#publishProgress(loader)
    if (built.type === 'invalid') return this.state.set({ state: 'invalid', ...built.problem })
    const { request, info, dependencies, texts } = built
    const result = await this.#runJob(request, texts, query)
    if (query !== this.#query) return
    this.#dependencies = result.dependencies
    this.#load(loader, [...dependencies, ...result.dependencies])
    if (loader.progress.done < loader.progress.total) return this.#publishProgress(loader)
    if (result.missing.some(dependency => loader.isLoaded(dependency))) {
      // The data arrived during this round.
      this.#needsRecompute = true
      return
    }
    this.#options.batch?.retain(result.dependencies)
    if ('result' in result) return this.#publishEvaluation(result.result, query)
    const assumptions = [...result.trace.assumptions, ...this.#getAssumptions(query)]
    const pods = result.trace.pods === undefined ? {} : { pods: { ...result.trace.pods, dependencies: [] } }
    const trace = { ...result.trace, ...pods, assumptions: [...new Set(assumptions)], dependencies: [] }
    const { durationMs, objectsJson, nextCall } = result
    const textField = objectsJson === undefined ? {} : { objectsJson }
    this.state.set({ state: 'traced', trace, ...textField, request, info, durationMs, nextCall })
  }

  #load(loader: ClusterStateLoader, dependencies: readonly Dependency[]): void {
    const { batch } = this.#options
    const toLoad = batch === undefined ? dependencies : batch.mergeDependencies(dependencies)
    if (toLoad !== null) loader.load(toLoad)
  }

  #publishEvaluation(result: PlaygroundResult, query: TraceQuery): void {
    if (result.state !== 'evaluated') {
      this.state.set({ state: 'evaluated', result })
      return
    }
    const staleSince = this.#loader?.staleSince ?? null
    const staleWarnings =
      staleSince === null ? [] : [formatStaleWarning(new Map([['the loaded objects', staleSince]]))]
    const assumptions = [...result.assumptions, ...this.#getAssumptions(query), ...staleWarnings]
    this.state.set({ state: 'evaluated', result: { ...result, assumptions } })
  }

  async #runJob(
    request: TraceRequest,
    texts: FullManifests,
    query: TraceQuery,
  ): Promise<JobResults['trace' | 'evaluate']> {
    const { clock, worker, api, opa, playgroundInput, batch } = this.#options
    const { isForRenderer = false, isPodOnly = false, webhookResponses } = this.#options
    const minor = getMinorOrNewest(api.session.state.get().serverVersion)
    const jobInput = { request, texts, minor, now: this.#options.now ?? clock.now() }
    const getUpdates = (generation: number) => [
      ...(this.#loader?.takeUpdates(generation) ?? []),
      ...(batch?.takeUpdates(generation) ?? []),
    ]
    const workerState = { stateKey: this.stateKey, getUpdates }
    const options = { signal: this.#abortController.signal }
    const { assumeWebhooks } = query
    if (playgroundInput !== undefined)
      return worker.run({ ...workerState, job: { type: 'evaluate', ...jobInput, playgroundInput } }, options)
    const job = {
      type: 'trace',
      ...jobInput,
      isForRenderer,
      isPodOnly,
      assumeWebhooks,
      webhookResponses,
    } as const
    const result = await worker.run({ ...workerState, job }, options)
    if (opa === undefined || result.queries.length === 0 || result.missing.length > 0) return result
    // Rerunning with the same timestamp produces the same objects, and therefore the same queries.
    const regoResults = await opa.evaluate(result.queries, options.signal)
    if (regoResults.size === 0) return result
    return worker.run({ ...workerState, job: { ...job, regoResults } }, options)
  }

  /** Reports progress only if there is no previous trace to keep showing. */
  #publishProgress(loader: ClusterStateLoader): void {
    if (this.state.get().state === 'loading' || this.state.get().state === 'invalid')
      this.state.set({ state: 'loading', ...loader.progress })
  }

  #getAssumptions(query: TraceQuery): readonly string[] {
    const versionNote = getVersionAssumption(this.#options.api.session.state.get().serverVersion)
    const assumptions = versionNote === null ? [] : [versionNote]
    if (query.user !== null || this.#identifiedUser !== null) return assumptions
    return [
      ...assumptions,
      this.#options.isSnapshot
        ? 'A snapshot has no current user, so the request is assumed to come from a member of system:masters.'
        : 'The API server did not identify the current user. Checks of the username, groups or permissions may give different results in a real request.',
    ]
  }

  /** A self access review needs no username, so permissions are known even for an unidentified user. */
  #currentUser(): Subject {
    return this.#identifiedUser ?? (this.#options.isSnapshot ? assumedAdmin : unidentifiedUser)
  }

  async #getLoader(): Promise<ClusterStateLoader> {
    if (this.#loader !== null) {
      const isStale = this.#isLoaderStale || this.#options.batch === undefined
      this.#isLoaderStale = false
      if (isStale) this.#loader.refresh()
      return this.#loader
    }
    const { api, clock, isSnapshot } = this.#options
    const signal = this.#abortController.signal
    if (!isSnapshot) this.#identifiedUser = await readCurrentUser(api.session, signal).catch(ignoreErrors())
    signal.throwIfAborted()
    const onChange = (): void => this.#scheduleRecompute()
    const currentUser = isSnapshot ? null : this.#currentUser()
    this.#loader = new ClusterStateLoader({ ...this.#options, now: () => clock.now(), currentUser, onChange })
    return this.#loader
  }

  async #buildRequest(query: TraceQuery, loader: ClusterStateLoader, user: Subject): Promise<BuiltRequest> {
    const { api, dryRun } = this.#options
    const servedInfo = api.find(query.resource)
    const info = servedInfo ?? this.#options.batch?.findResource(query.resource) ?? null
    if (info === null) {
      if (api.discovery.get().readAt === 0) return { type: 'loading' }
      const { group, version, resource } = query.resource
      const name = `${resource}.${version}${group === '' ? '' : `.${group}`}`
      const message = `${this.#options.isSnapshot ? 'The snapshot does not include' : 'The API server does not serve'} ${name}.`
      return { type: 'invalid', problem: { error: { kind: 'gone', message } } }
    }
    const manifest = query.object.type === 'text' ? await this.#parseObject(query.object.text, query) : null
    if (manifest?.type === 'invalid') return manifest
    const oldManifest = query.old === undefined ? null : await this.#parseObject(query.old, query)
    if (oldManifest?.type === 'invalid') return oldManifest
    const { namespace, name } = resolveTarget({ query, info, manifest })
    const { group, version, kind } = info
    const objectQuery = { group, version, kind, namespace, name }
    const dependencies: readonly Dependency[] =
      needsStoredObject(query) && name !== '' ? [{ type: 'objects', query: objectQuery }] : []
    let storedList: ObjectListState = { state: 'loading' }
    // If the kind's CRD is only in an earlier input document, the cluster has no objects of that kind.
    if (servedInfo === null) storedList = { state: 'known', staleSince: null, items: [] }
    else if (dependencies.length > 0) {
      this.#load(loader, [...dependencies, ...this.#dependencies])
      storedList = loader.getObjects(objectQuery)
    }
    const minor = getMinorOrNewest(api.session.state.get().serverVersion)
    const built = buildTraceRequest({ query, info, manifest, oldManifest, storedList, user, dryRun, minor })
    if (built.type !== 'request') return built
    const texts = this.#getOutlinedTexts(query, built.request, manifest?.object ?? null)
    return { ...built, info, dependencies, texts }
  }

  /** The manifests from which the worker restores the request's outlined objects. */
  #getOutlinedTexts(query: TraceQuery, request: TraceRequest, object: Fields | null): FullManifests {
    const text = query.object.type === 'text' ? query.object.text : ''
    const { old = '' } = query
    // If the object does not exist, a delete uses the manifest as the old object.
    const isManifestOldObject = object !== null && (request.oldObject as Fields | null) === object
    const isOutlined = (manifest: string): boolean => manifest !== '' && this.#isOutlined(manifest, query)
    const texts = isOutlined(text) && request.operation !== 'DELETE' ? { object: text } : {}
    if (isOutlined(old)) return { ...texts, oldObject: old }
    return isManifestOldObject && isOutlined(text) ? { ...texts, oldObject: text } : texts
  }

  /** Whether the worker returns only an outline of a manifest. */
  #isOutlined(text: string, { subresource }: TraceQuery): boolean {
    return this.#options.isForRenderer === true && subresource === '' && text.length > largeTextThreshold
  }

  /** Manifests are parsed in the worker, so that slow input cannot block the main thread. */
  async #parseObject(text: string, query: TraceQuery): Promise<ReturnType<typeof getSingleObject>> {
    const isOutline = this.#isOutlined(text, query)
    const key = `${isOutline ? 'outline' : 'full'} ${text}`
    let manifest = this.#parseCache.get(key)
    if (manifest === undefined) {
      const job = { type: 'parse', text, isOutline } as const
      const { signal } = this.#abortController
      manifest = await this.#options.worker.run({ job, stateKey: this.stateKey }, { signal })
      this.#parseCache.set(key, manifest)
    }
    return getSingleObject(manifest)
  }
}

type BuiltRequest =
  | (Extract<RequestResult, { type: 'request' }> & {
      readonly info: ResourceInfo
      readonly dependencies: readonly Dependency[]
      readonly texts: FullManifests
    })
  | Exclude<RequestResult, { type: 'request' }>
