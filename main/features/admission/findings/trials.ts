import { LRUCache } from 'lru-cache'
import { type ApiClient, budgetOf } from '#main/cluster/api/index.ts'
import type { FindingObject } from '#shared/admission/findings/types.ts'
import type { BindingEntry, PolicyEntry } from '#shared/admission/inventory/policyInventory.ts'
import { resourceMatches } from '#shared/admission/model/rules.ts'
import { type Clock, mapAtOnce, type Timer } from '#shared/async/index.ts'
import { isAppError, isCancelled } from '#shared/errors/index.ts'
import { itemsOf, type KubeObject, type ObjectRef, type ResourceInfo } from '#shared/kube/index.ts'
import { type ExpressionTexts, textsOfPolicy, textsOfWebhook } from '#shared/policy/findings/expressions.ts'
import { objectOfPolicy, objectOfWebhook, type Scene } from '#shared/policy/findings/scene.ts'
import type { Trial, TrialSubject } from '#shared/policy/findings/trials.ts'
import { counted } from '#shared/text/index.ts'
import type { AdmissionWorker } from '../trace/admissionWorker.ts'
import { newStateKey, wantedKey } from '../trace/keys.ts'
import type { StateUpdate } from '../trace/messages.ts'
import { batched, batchSize, type RunBatched } from './batches.ts'
import { allOfKind, objectsOfKind, type Sample, type Tried } from './messages.ts'

/** Expressions that read `namespaceObject` are skipped for objects in namespaces beyond this limit. */
const mostNamespaces = 1000
/** Maximum number of kinds sampled for each policy or webhook. */
const kindsOfSubject = 4
const maxSampledNamespaces = 3
const maxLists = 100
/** Each sampled binding is evaluated with one parameter object. */
const bindingsOfPolicy = 3
/** Hard limit after which the worker is terminated. Its own time limits normally apply first. */
const longest = 10_000
/** One sample list is refreshed per interval, subject to the request budget. */
const refreshMs = 120_000

interface Outcome extends Tried {
  isCurrent: boolean
  readonly isGivenUp: boolean
}

const none: Tried = { trials: [], leftAside: 0 }

interface Work {
  readonly key: string
  readonly texts: ExpressionTexts
  readonly minor: number
  readonly owner: FindingObject
  readonly matchers: TrialSubject['matchers']
  readonly param: ObjectRef | null
  readonly paramKey: string
  readonly samples: readonly Sample[]
}

/**
 * Evaluates the expressions of bound policies and the match conditions of webhooks against a sample of
 * existing objects. Runs in a worker and refreshes the samples periodically.
 */
export class Trials {
  readonly #api: ApiClient
  readonly #thread: AdmissionWorker
  readonly #send: RunBatched
  readonly #world: string
  readonly #clock: Clock
  readonly #changed: () => void
  readonly #ended = new AbortController()
  readonly #results = new Map<string, Outcome>()
  readonly #lists = new Map<string, Promise<readonly KubeObject[]>>()
  /** Keyed by object reference and resourceVersion. */
  readonly #params = new LRUCache<string, Promise<KubeObject>>({ max: 1000 })
  #timer: Timer
  #told = new Map<string, readonly KubeObject[]>()
  #toldGeneration = 0
  #wanted: readonly Work[] = []
  #isRunning = false

  constructor(api: ApiClient, thread: AdmissionWorker, clock: Clock, changed: () => void) {
    this.#api = api
    this.#thread = thread
    this.#send = batched(thread, { signal: this.#ended.signal, limit: longest })
    this.#world = newStateKey(api.context)
    this.#clock = clock
    this.#changed = changed
    this.#timer = this.#refreshLater()
  }

  /** Replaces the task list and processes it in the background. */
  look(scene: Scene): void {
    this.#wanted = workOf(scene)
    const keys = new Set(this.#wanted.map(({ key }) => key))
    for (const key of this.#results.keys()) if (!keys.has(key)) this.#results.delete(key)
    if (!this.#isRunning) void this.#run()
  }

  get results(): readonly Trial[] {
    return [...this.#results.values()].flatMap(({ trials }) => trials)
  }

  get progress(): { readonly done: number; readonly wanted: number } {
    return {
      done: this.#wanted.filter(({ key }) => this.#results.has(key)).length,
      wanted: this.#wanted.length,
    }
  }

  /** User-facing notes about skipped evaluations. */
  get notes(): readonly string[] {
    const all = [...this.#results.values()]
    const leftAside = all.reduce((sum, each) => sum + each.leftAside, 0)
    const givenUp = all.filter(each => each.isGivenUp).length
    return [
      ...(leftAside > 0
        ? [
            `Expressions that read namespaceObject were not tested on ${counted(leftAside, 'object', 'objects')} because the namespace could not be loaded.`,
          ]
        : []),
      ...(givenUp > 0
        ? [
            `Timed out testing the expressions of ${counted(givenUp, 'policy or webhook', 'policies and webhooks')}.`,
          ]
        : []),
    ]
  }

  close(): void {
    this.#ended.abort()
    this.#timer.cancel()
    this.#thread.forget(this.#world)
  }

  #next(): readonly Work[] {
    return this.#wanted.filter(({ key }) => this.#results.get(key)?.isCurrent !== true).slice(0, batchSize)
  }

  /** Drops the oldest list, and repeats the trials that use it. */
  #refreshLater(): Timer {
    return budgetOf(this.#api.session, this.#clock).after(refreshMs, 1, () => {
      const [oldest = ''] = this.#lists.keys()
      this.#lists.delete(oldest)
      for (const { key, samples } of this.#wanted) {
        const result = this.#results.get(key)
        if (result !== undefined && samples.some(sample => keyOf(sample) === oldest)) result.isCurrent = false
      }
      this.#timer = this.#refreshLater()
      if (!this.#isRunning) void this.#run()
    })
  }

  async #run(): Promise<void> {
    this.#isRunning = true
    for (let works = this.#next(); works.length > 0 && !this.#ended.signal.aborted; works = this.#next()) {
      await mapAtOnce(works, batchSize, async work => {
        const outcome = await this.#try(work)
        this.#results.set(work.key, { isCurrent: true, isGivenUp: outcome === null, ...(outcome ?? none) })
      })
      this.#changed()
    }
    this.#isRunning = false
  }

  /** Returns null if the worker timed out or failed. */
  async #try(work: Work): Promise<Tried | null> {
    const params = await this.#parameter(work)
    if (params === undefined) return none
    const namespaces = this.#api.findKind('', 'Namespace')
    const lists = new Map<string, readonly KubeObject[]>()
    if (namespaces !== null) lists.set(wantedKey(allOfKind(namespaces)), await this.#namespaces())
    for (const sample of work.samples) lists.set(keyOf(sample), await this.#list(sample))
    const { texts, minor, owner, matchers, samples } = work
    const job = { type: 'try', texts, minor, owner, matchers, params, samples } as const
    try {
      return await this.#send({ job, world: this.#world, facts: generation => this.#news(lists, generation) })
    } catch (error) {
      if (!isAppError(error)) throw error
      return isCancelled(error) ? none : null
    }
  }

  /** Returns null if the task has no parameter, or undefined if the parameter cannot be loaded. */
  async #parameter({ param, paramKey }: Work): Promise<KubeObject | null | undefined> {
    if (param === null) return null
    // Never read Secret values in the background.
    if (param.resource.resource === 'secrets') return undefined
    try {
      const object = this.#params.get(paramKey) ?? this.#api.get(param, this.#ended.signal)
      this.#params.set(paramKey, object)
      return await object
    } catch (error) {
      if (!isAppError(error)) throw error
      return undefined
    }
  }

  #namespaces(): Promise<readonly KubeObject[]> {
    const info = this.#api.findKind('', 'Namespace')
    return info === null ? Promise.resolve([]) : this.#list({ info, namespace: '' }, mostNamespaces)
  }

  /** Returns the cached sample objects, or an empty list if they cannot be listed. */
  #list(sample: Sample, limit = objectsOfKind): Promise<readonly KubeObject[]> {
    const key = keyOf(sample)
    const known = this.#lists.get(key)
    if (known !== undefined) return known
    if (this.#lists.size >= maxLists) return Promise.resolve([])
    const asked = this.#ask(sample, limit)
    this.#lists.set(key, asked)
    return asked
  }

  async #ask({ info, namespace }: Sample, limit: number): Promise<readonly KubeObject[]> {
    try {
      return (await this.#api.list(info, { namespace, limit, signal: this.#ended.signal })).items
    } catch (error) {
      if (!isAppError(error)) throw error
      return []
    }
  }

  /** Returns updates for the lists that the worker has not received yet. */
  #news(lists: ReadonlyMap<string, readonly KubeObject[]>, generation: number): readonly StateUpdate[] {
    if (generation !== this.#toldGeneration) this.#told = new Map()
    this.#toldGeneration = generation
    return [...lists].flatMap(([key, objects]) => {
      const before = this.#told.get(key)
      if (before === objects) return []
      this.#told.set(key, objects)
      return [
        {
          type: 'objects' as const,
          key,
          state: { state: 'known' as const, staleSince: null },
          put: objects.map(object => [nameOf(object), object] as const),
          removed: (before ?? []).map(nameOf).filter(name => !objects.some(each => nameOf(each) === name)),
        },
      ]
    })
  }
}

function keyOf({ info, namespace }: Sample): string {
  return wantedKey(allOfKind(info, namespace))
}

/** The first objects of a cluster-wide list may all be outside the namespaces that a policy selects. */
function samplesOf(infos: readonly ResourceInfo[], reach: BindingEntry['reach']): readonly Sample[] {
  const selected = reach?.everyNamespace === false ? reach.namespaces : null
  const isNarrow = selected !== null && selected.length <= maxSampledNamespaces
  return infos.flatMap(info =>
    (info.namespaced && isNarrow ? selected : ['']).map(namespace => ({ info, namespace })),
  )
}

function nameOf({ metadata }: KubeObject): string {
  return `${metadata.namespace ?? ''}/${metadata.name}`
}

function workOf(scene: Scene): readonly Work[] {
  const { minor, served } = scene.sources
  const policies = scene.policies.policies.flatMap(entry => {
    if (entry.policy.flavour === 'mutating' && entry.policy.matchConditions.length === 0) return []
    const texts = textsOfPolicy(entry.policy)
    return scene
      .bindingsOf(entry)
      .slice(0, bindingsOfPolicy)
      .flatMap(binding => {
        const param = paramOf(entry, binding)
        if (param === undefined) return []
        const matchers = [
          entry.policy.match,
          ...(binding.binding.match === null ? [] : [binding.binding.match]),
        ]
        const found =
          binding.params.type === 'resolved' ? itemsOf(scene.sources.parameters(binding.params.lookup)) : []
        const paramKey = JSON.stringify([param, found.map(({ metadata }) => metadata.resourceVersion)])
        const key = JSON.stringify([
          'policy',
          entry.id,
          binding.id,
          entry.policy,
          binding.binding,
          paramKey,
          binding.reach?.namespaces?.slice(0, maxSampledNamespaces),
        ])
        const owner = objectOfPolicy(entry)
        const samples = samplesOf(kindsOf(entry.policy.match.rules, served.resources), binding.reach)
        return [{ key, texts, minor, owner, matchers, param, paramKey, samples }]
      })
  })
  const webhooks = scene.webhooks.webhooks.flatMap(entry => {
    const { webhook } = entry
    if (webhook.matchConditions.length === 0) return []
    const whole = objectOfWebhook(entry)
    const owner = { ...whole, field: `${whole.field}.` }
    const { namespaceSelector, objectSelector, rules } = webhook
    const matchers = [{ namespaceSelector, objectSelector, rules }]
    const texts = textsOfWebhook(webhook)
    const key = JSON.stringify(['webhook', entry.id, webhook.matchConditions, webhook.rules])
    const samples = samplesOf(kindsOf(rules, served.resources), entry.reach)
    return [{ key, texts, minor, owner, matchers, param: null, paramKey: '', samples }]
  })
  return [...policies, ...webhooks]
}

/** Returns the binding's first parameter: null if the policy takes none, undefined if it is missing. */
function paramOf({ policy }: PolicyEntry, { params }: BindingEntry): ObjectRef | null | undefined {
  if (policy.paramKind === null || params.type === 'null') return null
  return params.type === 'resolved' ? params.found[0] : undefined
}

type Rules = PolicyEntry['policy']['match']['rules']

// Returns a limited number of matching kinds, since wildcards match everything. Skips Secrets.
function kindsOf(rules: Rules, resources: readonly ResourceInfo[]): readonly ResourceInfo[] {
  const found = new Set<ResourceInfo>()
  for (const rule of rules) {
    for (const info of resources) {
      const isNamed =
        holds(rule.apiGroups, info.group) &&
        holds(rule.apiVersions, info.version) &&
        rule.resources.some(pattern => resourceMatches(pattern, info.resource, ''))
      if (isNamed && info.verbs.includes('list') && info.resource !== 'secrets') found.add(info)
      if (found.size >= kindsOfSubject) return [...found]
    }
  }
  return [...found]
}

function holds(list: readonly string[], value: string): boolean {
  return list.includes('*') || list.includes(value)
}
