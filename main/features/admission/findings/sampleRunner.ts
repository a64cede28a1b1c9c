import { LRUCache } from 'lru-cache'
import { type ApiClient, getRequestBudget } from '#main/cluster/api/index.ts'
import type { BindingEntry, PolicyEntry } from '#shared/admission/inventory/policyInventory.ts'
import { exactOrWildcard, resourceMatches } from '#shared/admission/model/rules.ts'
import { type Clock, mapConcurrent, type Timer } from '#shared/async/index.ts'
import { isAppError, isCanceled } from '#shared/errors/index.ts'
import { itemsOf, type KubeObject, type ObjectRef, type ResourceInfo } from '#shared/kube/index.ts'
import { type CheckInput, policyRef, webhookRef } from '#shared/policy/findings/checkInput.ts'
import { getPolicyExpressions, getWebhookExpressions } from '#shared/policy/findings/expressions.ts'
import type { SampleRun } from '#shared/policy/findings/sampleEvaluator.ts'
import { pluralize } from '#shared/text/index.ts'
import type { AdmissionWorker } from '../trace/admissionWorker.ts'
import { newStateKey, objectKey, objectQueryKey } from '../trace/keys.ts'
import type { StateUpdate } from '../trace/messages.ts'
import { batchSize, createBatchRunner, type RunBatched } from './batches.ts'
import {
  maxSamplesPerKind,
  type SampleJob,
  type SampleRunResults,
  type SampleSource,
  sampleQuery,
} from './messages.ts'

/** Expressions that read `namespaceObject` are skipped for objects in namespaces beyond this limit. */
const maxNamespaces = 1000
/** Maximum number of kinds sampled for each policy or webhook. */
const maxSampledKinds = 4
const maxSampledNamespaces = 3
const maxCachedLists = 100
/** Each sampled binding is evaluated with one parameter object. */
const maxSampledBindings = 3
/** Hard limit after which the worker is terminated. Its own time limits normally apply first. */
const jobTimeoutMs = 10_000
/** One sample list is refreshed per interval, subject to the request budget. */
const refreshIntervalMs = 120_000

interface TaskResult extends SampleRunResults {
  isCurrent: boolean
  readonly isTimedOut: boolean
}

const emptyResults: SampleRunResults = { sampleRuns: [], skippedCount: 0 }

interface SampleRunTask extends Omit<SampleJob, 'type' | 'params'> {
  readonly key: string
  readonly param: ObjectRef | null
  readonly paramKey: string
}

/**
 * Evaluates the CEL expressions of each policy and webhook against a sample of existing objects, to find
 * runtime errors. Evaluation runs in a worker, and the samples are refreshed periodically.
 */
export class SampleRunner {
  readonly #api: ApiClient
  readonly #worker: AdmissionWorker
  readonly #runJob: RunBatched
  readonly #stateKey: string
  readonly #clock: Clock
  readonly #onChange: () => void
  readonly #abortController = new AbortController()
  readonly #results = new Map<string, TaskResult>()
  readonly #lists = new Map<string, Promise<readonly KubeObject[]>>()
  /** Keyed by object reference and resourceVersion. */
  readonly #params = new LRUCache<string, Promise<KubeObject>>({ max: 1000 })
  #timer: Timer
  #sentLists = new Map<string, readonly KubeObject[]>()
  #sentGeneration = 0
  #tasks: readonly SampleRunTask[] = []
  #isRunning = false

  constructor(api: ApiClient, worker: AdmissionWorker, clock: Clock, onChange: () => void) {
    this.#api = api
    this.#worker = worker
    this.#runJob = createBatchRunner(worker, {
      signal: this.#abortController.signal,
      timeoutMs: jobTimeoutMs,
    })
    this.#stateKey = newStateKey(api.context)
    this.#clock = clock
    this.#onChange = onChange
    this.#timer = this.#scheduleRefresh()
  }

  /** Replaces the task list and processes it in the background. */
  update(input: CheckInput): void {
    this.#tasks = createTasks(input)
    const keys = new Set(this.#tasks.map(({ key }) => key))
    for (const key of this.#results.keys()) if (!keys.has(key)) this.#results.delete(key)
    if (!this.#isRunning) void this.#run()
  }

  get results(): readonly SampleRun[] {
    return [...this.#results.values()].flatMap(({ sampleRuns }) => sampleRuns)
  }

  get progress(): { readonly done: number; readonly total: number } {
    return {
      done: this.#tasks.filter(({ key }) => this.#results.has(key)).length,
      total: this.#tasks.length,
    }
  }

  /** User-facing notes about skipped evaluations. */
  get notes(): readonly string[] {
    const results = [...this.#results.values()]
    const skippedCount = results.reduce((sum, item) => sum + item.skippedCount, 0)
    const timedOutCount = results.filter(item => item.isTimedOut).length
    const skippedNote = `Expressions that read namespaceObject were not tested on ${pluralize(skippedCount, 'object')} because the namespace could not be loaded.`
    const timeoutNote = `Timed out testing the expressions of ${pluralize(timedOutCount, 'policy or webhook', 'policies and webhooks')}.`
    return [...(skippedCount > 0 ? [skippedNote] : []), ...(timedOutCount > 0 ? [timeoutNote] : [])]
  }

  close(): void {
    this.#abortController.abort()
    this.#timer.cancel()
    this.#worker.releaseState(this.#stateKey)
  }

  #nextBatch(): readonly SampleRunTask[] {
    return this.#tasks.filter(({ key }) => this.#results.get(key)?.isCurrent !== true).slice(0, batchSize)
  }

  /** Drops the oldest list, and repeats the runs that use it. */
  #scheduleRefresh(): Timer {
    return getRequestBudget(this.#api.session, this.#clock).after(refreshIntervalMs, 1, () => {
      const [oldestKey = ''] = this.#lists.keys()
      this.#lists.delete(oldestKey)
      for (const { key, samples } of this.#tasks) {
        const result = this.#results.get(key)
        if (result !== undefined && samples.some(sample => getListKey(sample) === oldestKey))
          result.isCurrent = false
      }
      this.#timer = this.#scheduleRefresh()
      if (!this.#isRunning) void this.#run()
    })
  }

  async #run(): Promise<void> {
    this.#isRunning = true
    for (
      let batch = this.#nextBatch();
      batch.length > 0 && !this.#abortController.signal.aborted;
      batch = this.#nextBatch()
    ) {
      await mapConcurrent(batch, batchSize, async task => {
        const result = await this.#evaluate(task)
        const isTimedOut = result === null
        this.#results.set(task.key, { isCurrent: true, isTimedOut, ...(result ?? emptyResults) })
      })
      this.#onChange()
    }
    this.#isRunning = false
  }

  /** Returns null if the worker timed out or failed. */
  async #evaluate(task: SampleRunTask): Promise<SampleRunResults | null> {
    const params = await this.#loadParameter(task)
    if (params === undefined) return emptyResults
    const namespaceInfo = this.#api.findKind('', 'Namespace')
    const lists = new Map<string, readonly KubeObject[]>()
    if (namespaceInfo !== null)
      lists.set(
        objectQueryKey(sampleQuery(namespaceInfo)),
        await this.#list({ info: namespaceInfo, namespace: '' }, maxNamespaces),
      )
    for (const sample of task.samples) lists.set(getListKey(sample), await this.#list(sample))
    const { texts, minor, owner, matchers, samples } = task
    const job = { type: 'evaluateSamples', texts, minor, owner, matchers, params, samples } as const
    try {
      return await this.#runJob({
        job,
        stateKey: this.#stateKey,
        getUpdates: generation => this.#getUpdates(lists, generation),
      })
    } catch (error) {
      if (!isAppError(error)) throw error
      return isCanceled(error) ? emptyResults : null
    }
  }

  /** Returns null if the task has no parameter, or undefined if the parameter cannot be loaded. */
  async #loadParameter({ param, paramKey }: SampleRunTask): Promise<KubeObject | null | undefined> {
    if (param === null) return null
    // Never read Secret values in the background.
    if (param.resource.resource === 'secrets') return undefined
    try {
      const object = this.#params.get(paramKey) ?? this.#api.get(param, this.#abortController.signal)
      this.#params.set(paramKey, object)
      return await object
    } catch (error) {
      if (!isAppError(error)) throw error
      return undefined
    }
  }

  /** Returns the cached sample objects, or an empty list if they cannot be listed. */
  #list(sample: SampleSource, limit = maxSamplesPerKind): Promise<readonly KubeObject[]> {
    const key = getListKey(sample)
    const cached = this.#lists.get(key)
    if (cached !== undefined) return cached
    if (this.#lists.size >= maxCachedLists) return Promise.resolve([])
    const options = { namespace: sample.namespace, limit, signal: this.#abortController.signal }
    const request = this.#api.list(sample.info, options).then(
      ({ items }) => items,
      error => (isAppError(error) ? [] : Promise.reject(error)),
    )
    this.#lists.set(key, request)
    return request
  }

  /** Returns updates for the lists that the worker has not received yet. */
  #getUpdates(lists: ReadonlyMap<string, readonly KubeObject[]>, generation: number): readonly StateUpdate[] {
    if (generation !== this.#sentGeneration) this.#sentLists = new Map()
    this.#sentGeneration = generation
    return [...lists].flatMap(([key, objects]) => {
      const before = this.#sentLists.get(key)
      if (before === objects) return []
      this.#sentLists.set(key, objects)
      return [
        {
          type: 'objects' as const,
          key,
          state: { state: 'known' as const, staleSince: null },
          upserted: objects.map(object => [objectKey(object), object] as const),
          removed: (before ?? [])
            .map(objectKey)
            .filter(oldKey => !objects.some(item => objectKey(item) === oldKey)),
        },
      ]
    })
  }
}

function getListKey({ info, namespace }: SampleSource): string {
  return objectQueryKey(sampleQuery(info, namespace))
}

/**
 * If a policy selects only a few namespaces, lists each separately, because one cluster-wide page might
 * contain none of their objects.
 */
function selectSamples(
  infos: readonly ResourceInfo[],
  scope: BindingEntry['matchScope'],
): readonly SampleSource[] {
  const selected = scope?.isAllNamespaces === false ? scope.namespaces : null
  const isNarrow = selected !== null && selected.length <= maxSampledNamespaces
  return infos.flatMap(info =>
    (info.namespaced && isNarrow ? selected : ['']).map(namespace => ({ info, namespace })),
  )
}

function createTasks(input: CheckInput): readonly SampleRunTask[] {
  const { minor, servedApis } = input.sources
  const policyTasks = input.policies.policies.flatMap(entry => {
    if (entry.policy.flavor === 'mutating' && entry.policy.matchConditions.length === 0) return []
    const texts = getPolicyExpressions(entry.policy)
    return input
      .bindingsOf(entry)
      .slice(0, maxSampledBindings)
      .flatMap(binding => {
        const param = findParameter(entry, binding)
        if (param === undefined) return []
        const matchers = [
          entry.policy.match,
          ...(binding.binding.match === null ? [] : [binding.binding.match]),
        ]
        const paramObjects =
          binding.params.type === 'resolved' ? itemsOf(input.sources.parameters(binding.params.lookup)) : []
        const paramKey = JSON.stringify([param, paramObjects.map(({ metadata }) => metadata.resourceVersion)])
        const key = JSON.stringify([
          'policy',
          entry.id,
          binding.id,
          entry.policy,
          binding.binding,
          paramKey,
          binding.matchScope?.namespaces?.slice(0, maxSampledNamespaces),
        ])
        const owner = policyRef(entry)
        const kinds = findMatchingKinds(entry.policy.match.rules, servedApis.resources)
        const samples = selectSamples(kinds, binding.matchScope)
        return [{ key, texts, minor, owner, matchers, param, paramKey, samples }]
      })
  })
  const webhookTasks = input.webhooks.webhooks.flatMap(entry => {
    const { webhook } = entry
    if (webhook.matchConditions.length === 0) return []
    const webhookObject = webhookRef(entry)
    const owner = { ...webhookObject, field: `${webhookObject.field}.` }
    const { namespaceSelector, objectSelector, rules } = webhook
    const matchers = [{ namespaceSelector, objectSelector, rules }]
    const texts = getWebhookExpressions(webhook)
    const key = JSON.stringify(['webhook', entry.id, webhook.matchConditions, webhook.rules])
    const samples = selectSamples(findMatchingKinds(rules, servedApis.resources), entry.matchScope)
    return [{ key, texts, minor, owner, matchers, param: null, paramKey: '', samples }]
  })
  return [...policyTasks, ...webhookTasks]
}

/** Returns the binding's first parameter: null if the policy takes none, undefined if it is missing. */
function findParameter({ policy }: PolicyEntry, { params }: BindingEntry): ObjectRef | null | undefined {
  if (policy.paramKind === null || params.type === 'null') return null
  return params.type === 'resolved' ? params.found[0] : undefined
}

type Rules = PolicyEntry['policy']['match']['rules']

// Returns a limited number of matching kinds, since wildcards match everything. Skips Secrets.
function findMatchingKinds(rules: Rules, resources: readonly ResourceInfo[]): readonly ResourceInfo[] {
  const kinds = new Set<ResourceInfo>()
  for (const rule of rules) {
    for (const info of resources) {
      const isMatch =
        exactOrWildcard(rule.apiGroups, info.group) &&
        exactOrWildcard(rule.apiVersions, info.version) &&
        rule.resources.some(pattern => resourceMatches(pattern, info.resource, ''))
      if (isMatch && info.verbs.includes('list') && info.resource !== 'secrets') kinds.add(info)
      if (kinds.size >= maxSampledKinds) return [...kinds]
    }
  }
  return [...kinds]
}
