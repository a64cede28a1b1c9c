import { LRUCache } from 'lru-cache'
import { type ApiClient, readSelf } from '#main/cluster/api/index.ts'
import type { Sources } from '#main/cluster/live/index.ts'
import type { Watches } from '#main/cluster/watch/index.ts'
import type { Opa } from '#main/platform/opa/opa.ts'
import { staleText } from '#shared/admission/trace/stale.ts'
import type { Dependency, Trace, TraceRequest } from '#shared/apiserver/request/types.ts'
import type { Clock, Timer } from '#shared/async/index.ts'
import { isAppError } from '#shared/errors/index.ts'
import type { Scratch, ScratchAnswer, TraceQuestion, TraceView } from '#shared/ipc/index.ts'
import {
  type Fields,
  type Known,
  type KubeObject,
  minorOf,
  type ResourceInfo,
  type WantedObjects,
  withImplicitGroups,
} from '#shared/kube/index.ts'
import type { Subject } from '#shared/rbac/request.ts'
import type { AdmissionWorker } from './admissionWorker.ts'
import type { BatchState } from './batchState.ts'
import { newStateKey } from './keys.ts'
import { type Manifest, oneObject, type Unreadable } from './manifest.ts'
import type { Answers } from './messages.ts'
import { largeText, type OutlinedTexts } from './outline.ts'
import { needsStored, placeOf, type RequestResult, requestOf } from './request.ts'
import { ClusterStateLoader } from './stateLoader.ts'
import { assumedAdmin, assumedVersion, unnamedSelf } from './user.ts'

export interface SessionSetup {
  readonly api: ApiClient
  readonly watches: Pick<Watches, 'objects'>
  readonly clock: Clock
  readonly thread: AdmissionWorker
  readonly opa?: Pick<Opa, 'evaluate'> | undefined
  /** A fixed time for all requests. The default is the clock's time. */
  readonly now?: number
  readonly told: (sources: Sources) => Sources
  readonly isDump: boolean
  /** The traced request is itself a dry run. */
  readonly dryRun: boolean
  /**
   * The trace is only for the renderer. Large objects are returned as JSON text, and the returned request
   * has only their outlines.
   */
  readonly isForPage?: boolean
  /** The query's object is an admitted workload, and only its Pod is traced. */
  readonly isPodOnly?: boolean
  /** Set for batch requests, which are traced once and not updated. */
  readonly batch?: BatchState
  /** Playground input to evaluate instead of a trace. */
  readonly scratch?: Scratch
  /** Called when `state` may have changed. */
  readonly onChange: () => void
}

/** A trace and what it was computed from. */
export interface Traced {
  readonly state: 'traced'
  readonly trace: Trace
  /** The trace's objects as JSON. If set, `trace.objects` is empty. */
  readonly objectsText?: string
  readonly request: TraceRequest
  readonly info: ResourceInfo
  readonly took: number
}

export interface LoadedObjects {
  readonly wanted: WantedObjects
  readonly known: Known
}

export type SessionState =
  | Extract<TraceView, { state: 'reading' }>
  | ({ readonly state: 'invalid' } & Unreadable)
  | Traced
  | { readonly state: 'evaluated'; readonly answer: ScratchAnswer }
  /** An unexpected exception. */
  | { readonly state: 'broken'; readonly fault: unknown }

const debounceMs = 30
const largeDebounceMs = 300
/** At or above this object count, the longer debounce is used. */
const largeStateSize = 5000
/** Shorter, because the user is waiting for the first result. */
const loadingDebounceMs = 5
/** Loaded data can lead to further dependencies, so the rounds are limited. */
const maxRounds = 25

/**
 * A live trace. Watches its dependencies and recomputes it in the worker when they change, until `close`.
 */
export class TraceSession {
  readonly world: string
  readonly #setup: SessionSetup
  readonly #closing = new AbortController()
  readonly #unsubscribe: () => void
  readonly #parsed = new LRUCache<string, Manifest>({ max: 4 })
  #question: TraceQuestion
  #state: SessionState = { state: 'reading', done: 0, wanted: 0 }
  #loader: ClusterStateLoader | null = null
  #self: Subject | null = null
  #asked: readonly Dependency[] = []
  #timer: Timer | null = null
  #isComputing = false
  #isStale = true
  /** A watch, schema or access review changed after the loader was last read. */
  #isLoaderStale = true

  constructor(setup: SessionSetup, question: TraceQuestion) {
    this.world = newStateKey(setup.api.context)
    this.#setup = setup
    this.#question = question
    this.#unsubscribe = setup.api.discovery.subscribe(() => this.#changed())
    void this.#compute()
  }

  get state(): SessionState {
    return this.#state
  }

  /** Secrets that the trace was computed from. */
  heldSecrets(): Iterable<KubeObject> {
    const held = this.#loader?.heldSecrets() ?? []
    const { batch } = this.#setup
    const readsSecrets = this.#asked.some(
      dependency => dependency.type === 'objects' && dependency.wanted.kind === 'Secret',
    )
    return batch !== undefined && readsSecrets ? [...held, ...batch.secrets()] : held
  }

  /** The objects that the trace read. */
  loaded(): readonly LoadedObjects[] {
    const loader = this.#loader
    return this.#asked.flatMap(each =>
      each.type === 'objects' && loader !== null
        ? { wanted: each.wanted, known: loader.known(each.wanted) }
        : [],
    )
  }

  /** Seeds the parse cache for a query's manifest text. */
  setParsed(question: TraceQuestion, object: Fields): void {
    if (question.object.type !== 'text') return
    this.#parsed.set(`whole ${question.object.text}`, { type: 'objects', objects: [{ object, line: 1 }] })
  }

  ask(question: TraceQuestion): void {
    this.#question = question
    this.#asked = []
    this.#publish({ state: 'reading', done: 0, wanted: 0 })
    this.#isStale = true
    void this.#compute()
  }

  close(): void {
    this.#closing.abort()
    this.#timer?.cancel()
    this.#unsubscribe()
    this.#loader?.close()
    this.#setup.thread.forget(this.world)
  }

  #changed(): void {
    this.#isLoaderStale = true
    if (this.#setup.batch !== undefined && this.#state.state !== 'reading') return
    if (this.#timer !== null || this.#closing.signal.aborted) return
    const wait = this.#debounceMs()
    this.#timer = this.#setup.clock.after(wait, () => {
      this.#timer = null
      if (this.#setup.batch !== undefined && this.#state.state !== 'reading') return
      this.#isStale = true
      void this.#compute()
    })
  }

  #debounceMs(): number {
    if ((this.#loader?.size ?? 0) >= largeStateSize) return largeDebounceMs
    return this.#state.state === 'reading' ? loadingDebounceMs : debounceMs
  }

  async #compute(): Promise<void> {
    if (this.#isComputing) return
    this.#isComputing = true
    for (let round = 0; this.#isStale && round < maxRounds; round++) {
      this.#isStale = false
      const question = this.#question
      try {
        await this.#round(question)
      } catch (error) {
        if (this.#closing.signal.aborted) return
        // Ignore errors of a request that has been replaced.
        if (question === this.#question)
          this.#publish(
            isAppError(error) ? { state: 'invalid', error: error.body } : { state: 'broken', fault: error },
          )
      }
      if (this.#closing.signal.aborted) return
    }
    this.#isComputing = false
    if (this.#isStale) this.#changed()
  }

  async #round(question: TraceQuestion): Promise<void> {
    const loader = await this.#ready()
    const user =
      question.user === null
        ? this.#currentUser()
        : withImplicitGroups(question.user.username, question.user.groups)
    const built = await this.#request(question, loader, user)
    if (question !== this.#question) return
    if (built.type === 'reading') return this.#reading(loader)
    if (built.type === 'invalid') return this.#publish({ state: 'invalid', ...built.problem })
    const { request, info, wishes, texts } = built
    const result = await this.#computed(request, texts, question)
    if (question !== this.#question) return
    this.#asked = result.asked
    this.#load(loader, [...wishes, ...result.asked])
    if (loader.progress.done < loader.progress.wanted) return this.#reading(loader)
    if (result.missing.some(dependency => loader.isKnown(dependency))) {
      // The data arrived during this round.
      this.#isStale = true
      return
    }
    this.#setup.batch?.retain(result.asked)
    if ('answer' in result) return this.#evaluated(result.answer, question)
    const assumptions = [...result.trace.assumptions, ...this.#assumptions(question)]
    const pods = result.trace.pods === undefined ? {} : { pods: { ...result.trace.pods, wishes: [] } }
    const trace = { ...result.trace, ...pods, assumptions: [...new Set(assumptions)], wishes: [] }
    const { took, objectsText } = result
    const text = objectsText === undefined ? {} : { objectsText }
    this.#publish({ state: 'traced', trace, ...text, request, info, took })
  }

  #load(loader: ClusterStateLoader, wishes: readonly Dependency[]): void {
    const { batch } = this.#setup
    const wanted = batch === undefined ? wishes : batch.toLoad(wishes)
    if (wanted !== null) loader.load(wanted)
  }

  #evaluated(answer: ScratchAnswer, question: TraceQuestion): void {
    if (answer.state !== 'evaluated') {
      this.#publish({ state: 'evaluated', answer })
      return
    }
    const since = this.#loader?.staleSince ?? null
    const stale = since === null ? [] : [staleText(new Map([['the loaded objects', since]]))]
    const assumptions = [...answer.assumptions, ...this.#assumptions(question), ...stale]
    this.#publish({ state: 'evaluated', answer: { ...answer, assumptions } })
  }

  async #computed(
    request: TraceRequest,
    texts: OutlinedTexts,
    question: TraceQuestion,
  ): Promise<Answers['trace' | 'evaluate']> {
    const { clock, thread, api, opa, scratch, batch, isForPage = false, isPodOnly = false } = this.#setup
    const minor = minorOf(api.session.state.get().serverVersion)
    const about = { request, texts, minor, now: this.#setup.now ?? clock.now() }
    const facts = (generation: number) => [
      ...(this.#loader?.updates(generation) ?? []),
      ...(batch?.updates(generation) ?? []),
    ]
    const work = { world: this.world, facts }
    const options = { signal: this.#closing.signal }
    const { assumeWebhooks } = question
    if (scratch !== undefined)
      return thread.run({ ...work, job: { type: 'evaluate', ...about, scratch } }, options)
    const job = { type: 'trace', ...about, isForPage, isPodOnly, assumeWebhooks } as const
    const result = await thread.run({ ...work, job }, options)
    if (opa === undefined || result.queries.length === 0 || result.missing.length > 0) return result
    // Rerunning with the same timestamp produces the same objects, and therefore the same queries.
    const rego = await opa.evaluate(result.queries, options.signal)
    return rego.size === 0 ? result : thread.run({ ...work, job: { ...job, rego } }, options)
  }

  /** Reports progress only if there is no previous trace to keep showing. */
  #reading(loader: ClusterStateLoader): void {
    if (this.#state.state === 'reading' || this.#state.state === 'invalid')
      this.#publish({ state: 'reading', ...loader.progress })
  }

  #publish(state: SessionState): void {
    this.#state = state
    this.#setup.onChange()
  }

  #assumptions(question: TraceQuestion): readonly string[] {
    const version = assumedVersion(this.#setup.api.session.state.get().serverVersion)
    const own = version === null ? [] : [version]
    if (question.user !== null || this.#self !== null) return own
    return [
      ...own,
      this.#setup.isDump
        ? 'A snapshot has no current user, so the request is assumed to come from a member of system:masters.'
        : 'The API server did not identify the current user. Checks of the username, groups or permissions may give different results in a real request.',
    ]
  }

  /** A self access review needs no username, so permissions are known even for an unidentified user. */
  #currentUser(): Subject {
    return this.#self ?? (this.#setup.isDump ? assumedAdmin : unnamedSelf)
  }

  async #ready(): Promise<ClusterStateLoader> {
    if (this.#loader !== null) {
      const isStale = this.#isLoaderStale || this.#setup.batch === undefined
      this.#isLoaderStale = false
      if (isStale) this.#loader.refresh()
      return this.#loader
    }
    const { api, watches, clock, told, isDump } = this.#setup
    const signal = this.#closing.signal
    if (!isDump) this.#self = await readSelf(api.session, signal).catch(nullOnFailure)
    signal.throwIfAborted()
    const onChange = (): void => this.#changed()
    const self = isDump ? null : this.#currentUser()
    const loader = new ClusterStateLoader({
      api,
      watches,
      now: () => clock.now(),
      clock,
      told,
      isDump,
      self,
      onChange,
    })
    this.#loader = loader
    return loader
  }

  async #request(question: TraceQuestion, loader: ClusterStateLoader, user: Subject): Promise<BuiltRequest> {
    const { api, dryRun } = this.#setup
    const served = api.find(question.resource)
    const info = served ?? this.#setup.batch?.find(question.resource) ?? null
    if (info === null) {
      if (api.discovery.get().readAt === 0) return { type: 'reading' }
      const { group, version, resource } = question.resource
      const name = `${resource}.${version}${group === '' ? '' : `.${group}`}`
      const message = `${this.#setup.isDump ? 'The snapshot does not include' : 'The API server does not serve'} ${name}.`
      return { type: 'invalid', problem: { error: { kind: 'gone', message } } }
    }
    const object = question.object.type === 'text' ? await this.#object(question.object.text, question) : null
    if (object?.type === 'invalid') return object
    const old = question.old === undefined ? null : await this.#object(question.old, question)
    if (old?.type === 'invalid') return old
    const { namespace, name } = placeOf({ question, info, object })
    const { group, version, kind } = info
    const wanted = { group, version, kind, namespace, name }
    const wishes: readonly Dependency[] =
      needsStored(question) && name !== '' ? [{ type: 'objects', wanted }] : []
    let stored: Known = { state: 'loading' }
    // A kind that an earlier document defines has no stored objects.
    if (served === null) stored = { state: 'known', staleSince: null, items: [] }
    else if (wishes.length > 0) {
      this.#load(loader, [...wishes, ...this.#asked])
      stored = loader.known(wanted)
    }
    const minor = minorOf(api.session.state.get().serverVersion)
    const built = requestOf({ question, info, object, old, stored, user, dryRun, minor })
    if (built.type !== 'request') return built
    return { ...built, info, wishes, texts: this.#texts(question, built.request, object?.object ?? null) }
  }

  /** The manifests from which the worker restores the request's outlined objects. */
  #texts(question: TraceQuestion, request: TraceRequest, object: Fields | null): OutlinedTexts {
    const text = question.object.type === 'text' ? question.object.text : ''
    const { old = '' } = question
    // If the object does not exist, a delete uses the manifest as the old object.
    const isOld = object !== null && (request.oldObject as Fields | null) === object
    const outlined = (each: string): boolean => each !== '' && this.#isOutlined(each, question)
    return {
      ...(outlined(text) && request.operation !== 'DELETE' ? { object: text } : {}),
      ...(outlined(old) ? { oldObject: old } : isOld && outlined(text) ? { oldObject: text } : {}),
    }
  }

  /** Whether the worker returns only an outline of a manifest. */
  #isOutlined(text: string, { subresource }: TraceQuestion): boolean {
    return this.#setup.isForPage === true && subresource === '' && text.length > largeText
  }

  /** Manifests are parsed in the worker, so that slow input cannot block the main thread. */
  async #object(text: string, question: TraceQuestion): Promise<ReturnType<typeof oneObject>> {
    const isOutline = this.#isOutlined(text, question)
    const key = `${isOutline ? 'outline' : 'whole'} ${text}`
    let manifest = this.#parsed.get(key)
    if (manifest === undefined) {
      const job = { type: 'parse', text, isOutline } as const
      manifest = await this.#setup.thread.run({ job, world: this.world }, { signal: this.#closing.signal })
      this.#parsed.set(key, manifest)
    }
    return oneObject(manifest)
  }
}

type BuiltRequest =
  | (Extract<RequestResult, { type: 'request' }> & {
      readonly info: ResourceInfo
      readonly wishes: readonly Dependency[]
      readonly texts: OutlinedTexts
    })
  | Exclude<RequestResult, { type: 'request' }>

/** A trace can continue without knowing the current user. */
function nullOnFailure(error: unknown): null {
  if (isAppError(error) && error.body.kind !== 'cancelled') return null
  throw error
}
