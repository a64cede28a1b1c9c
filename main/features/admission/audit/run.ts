import { maskSecretsIn } from '#main/platform/secrets/index.ts'
import type { RegoQuery, RegoResult } from '#shared/admission/engines/model.ts'
import { PolicyCache } from '#shared/admission/evaluation/compiled.ts'
import type { ClusterState, Dependency } from '#shared/apiserver/request/types.ts'
import type { AuditFile } from '#shared/ipc/index.ts'
import {
  apiVersionOf,
  type KubeObject,
  type ResourceInfo,
  textAt,
  toManifestRef,
} from '#shared/kube/index.ts'
import { Overlay } from '#shared/overlay/index.ts'
import { Auditor, type ObjectAuditResult } from '#shared/policy/audit/auditor.ts'
import { createBoundPolicyFilter, toBackgroundState } from '#shared/policy/audit/backgroundState.ts'
import { admissionKindQuery, overlayCluster, withPolicies } from '#shared/policy/audit/clusterState.ts'
import { compareFindings } from '#shared/policy/audit/compare.ts'
import { DeniedUpdateCounter } from '#shared/policy/audit/deniedUpdates.ts'
import {
  EngineAuditor,
  getAffectedPolicyNames,
  getGeneratedPolicies,
  isEngineObject,
  withEngineKinds,
} from '#shared/policy/audit/engines.ts'
import { formatAuditCsv, formatAuditJson, formatAuditSarif } from '#shared/policy/audit/export.ts'
import { predictNextChildren } from '#shared/policy/audit/nextChildren.ts'
import { hasPods, predictNextPod, toWorkloadResult } from '#shared/policy/audit/nextPod.ts'
import { ownerDepth } from '#shared/policy/audit/owners.ts'
import {
  auditPodSecurity,
  getLevelChange,
  getPodSecurityCoverage,
  isPodSecurityLevel,
  podSecurityResources,
} from '#shared/policy/audit/podSecurity.ts'
import { PolicyComparer, withoutKind } from '#shared/policy/audit/policyComparison.ts'
import { withAssumedPermissions } from '#shared/policy/audit/requester.ts'
import { getAuditResources, getEngineResources } from '#shared/policy/audit/scope.ts'
import { withSharedLists } from '#shared/policy/audit/sharedLists.ts'
import { AuditCounter } from '#shared/policy/audit/tally.ts'
import type {
  AuditCaveats,
  AuditedObject,
  AuditFinding,
  UnevaluatedRule,
} from '#shared/policy/audit/types.ts'
import { podSecurityKind } from '#shared/policy/audit/types.ts'
import { bindingKinds, isAdmissionKind, policyKinds } from '../policies.ts'
import type { ClusterStateStore } from '../trace/stateStore.ts'
import { BatchDeadline } from './batchDeadline.ts'
import { CheckedScopes } from './checkedScopes.ts'
import { EngineCounter } from './engineCounter.ts'
import type { AuditConfig, AuditProgress, ObjectId, RegoBatch, RegoResults } from './messages.ts'
import { type ObjectResults, ReviewCounter } from './reviewCounter.ts'

const maxGroups = 100
const appVersion = process.env.GATEHOUSE_VERSION ?? 'development'

/** The number of findings that the worker sends per message. */
const pageSize = 2000
const noRegoResults: RegoResults = { results: new Map(), isFinal: true }

interface Scenario {
  readonly cluster: ClusterState
  readonly auditor: Auditor
  readonly engines: EngineAuditor
}

const resourceKey = ({ group, resource }: ResourceInfo): string => `${group}/${resource}`

/** Audits batches of objects in a worker, optionally for a policy `draft` or planned writes (`review`). */
export class AuditRun {
  readonly #config: AuditConfig
  readonly #store: ClusterStateStore
  readonly #isCanceled: () => boolean
  readonly #deadline: BatchDeadline
  readonly #policyCache = new PolicyCache()
  readonly #counter = new AuditCounter()
  readonly #deniedUpdates = new DeniedUpdateCounter()
  readonly #engineCounter = new EngineCounter()
  /** Findings from native policies and from Kyverno and Gatekeeper, in the order they were found. */
  readonly #findings: AuditFinding[] = []
  readonly #review: ReviewCounter | undefined
  readonly #comparer: PolicyComparer | undefined
  readonly #byKind = new Map<string, ResourceInfo>()
  #resources: readonly ResourceInfo[] = []
  #engineResources: readonly string[] = []
  /** The Pod resource, if the next Pods of workloads are checked too. */
  #futurePods: ResourceInfo | undefined
  /** The Job and PVC resources, if those that workloads create next are checked too. */
  #futureChildren: readonly ResourceInfo[] = []
  /** The workload resources that are read only for their next Pods. */
  #templateResources: readonly ResourceInfo[] = []
  #enginePolicyNames: readonly string[] = []
  #policyCount = 0
  readonly #checked = new CheckedScopes()
  #skipsSecrets = false

  /** @param isCanceled returns true if the current batch was canceled, in which case it is not counted */
  constructor(config: AuditConfig, store: ClusterStateStore, isCanceled: () => boolean = () => false) {
    this.#config = config
    this.#comparer = config.sides && new PolicyComparer(config.sides)
    this.#review = config.review && new ReviewCounter(config.review)
    this.#store = store
    this.#deadline = new BatchDeadline(config.batchTimeoutMs)
    this.#isCanceled = () => isCanceled() || this.#deadline.isExpired
  }

  /** Reads the policies and determines which resources they match. */
  begin(): AuditProgress {
    const { cluster, getDependencies } = this.#getClusterState()
    const { review } = this.#config
    const scenarios = this.#createScenarios(cluster, () => undefined)
    const finalScenario = scenarios[1] ?? scenarios[0]
    this.#policyCount = policyKinds
      .map(kind => finalScenario.cluster.objects(admissionKindQuery(kind)))
      .reduce((count, list) => count + (list.state === 'known' ? list.items.length : 0), 0)
    for (const kind of bindingKinds) finalScenario.cluster.objects(admissionKindQuery(kind))
    this.#engineCounter.begin(finalScenario.engines)
    this.#enginePolicyNames = finalScenario.engines.policyNames
    const changesPodSecurity = review?.changes.some(change => getLevelChange(change) !== null)
    const nativeResources = [
      ...(changesPodSecurity || this.#checksPodSecurity ? podSecurityResources(cluster) : []),
      ...(review || this.#comparer ? scenarios : [finalScenario]).flatMap(scenario =>
        getAuditResources(scenario.cluster, this.#webhookNames),
      ),
    ]
    const byKey = new Map(nativeResources.map(info => [resourceKey(info), info]))
    const rules = scenarios.flatMap(({ engines }) => engines.resourceRules)
    const engineOnly = getEngineResources(cluster, rules).filter(info => !byKey.has(resourceKey(info)))
    for (const info of engineOnly) byKey.set(resourceKey(info), info)
    this.#futurePods = scenarios.length > 1 && !this.#comparer ? byKey.get('/pods') : undefined
    const childKeys = review?.isReadiness ? ['batch/jobs', '/persistentvolumeclaims'] : []
    this.#futureChildren = childKeys.flatMap(key => byKey.get(key) ?? [])
    const workloads = podSecurityResources(cluster, review?.isReadiness).filter(
      ({ kind }) =>
        this.#futurePods || this.#futureChildren.some(child => child.kind !== 'Job' || kind === 'CronJob'),
    )
    this.#templateResources = workloads.filter(info => !byKey.has(resourceKey(info)))
    for (const info of this.#templateResources) byKey.set(resourceKey(info), info)
    // Listing Secrets raises alerts in many clusters, so only an audit that the user starts does it.
    if (review !== undefined || this.#config.isBackground)
      this.#skipsSecrets = byKey.delete('/secrets') || this.#skipsSecrets
    this.#resources = [...byKey.values()].sort((a, b) => (review ? ownerDepth(a) - ownerDepth(b) : 0))
    this.#engineResources = engineOnly.map(resourceKey)
    this.#byKind.clear()
    for (const info of this.#resources) this.#byKind.set(`${apiVersionOf(info)} ${info.kind}`, info)
    return this.#getProgress(getDependencies())
  }

  /**
   * Evaluates a batch. If cluster state or Rego results are still pending, nothing is counted and the batch
   * must be sent again.
   * @throws AppError if the batch times out, in which case nothing is counted either
   */
  evaluateBatch(
    objects: readonly KubeObject[],
    isFinal: boolean,
    rego: RegoResults = noRegoResults,
    owners: readonly AuditedObject[] = [],
  ): AuditProgress {
    const { cluster, getDependencies } = this.#getClusterState()
    const regoBatches = new Map<string, RegoBatch>()
    const scenarios = this.#createScenarios(cluster, ({ key, input, ...shared }) => {
      const result = rego.results.get(key)
      if (result !== undefined || rego.isFinal) return result
      const batch = regoBatches.get(shared.batchKey) ?? { ...shared, inputs: new Map() }
      regoBatches.set(shared.batchKey, batch)
      batch.inputs.set(key, input)
      return undefined
    })
    const seenNamespaces = new Set<string | undefined>()
    let isWaiting = false
    this.#deadline.start()
    const results = objects.flatMap(object => {
      const info = this.#byKind.get(`${object.apiVersion} ${object.kind}`)
      const { namespace } = object.metadata
      // A batch that waits is sent again, so one object of each namespace is enough to find what to load.
      if (info === undefined || this.#isCanceled() || (isWaiting && seenNamespaces.has(namespace))) return []
      const native = scenarios.map(({ auditor }) =>
        this.#withPodSecurity(auditor.audit(object, info), object, cluster),
      )
      const engines = scenarios.map(scenario => scenario.engines.audit(object, info))
      const own: ObjectResults = { object, info, native, engines }
      const pods = this.#auditNextPod(own, scenarios, cluster)
      if (!isFinal && !seenNamespaces.has(namespace)) isWaiting ||= this.#isWaiting(getDependencies())
      seenNamespaces.add(namespace)
      return [own, ...pods, ...this.#auditNextChildren(own, scenarios)]
    })
    const isInterrupted = this.#isCanceled()
    this.#deadline.throwIfExpired()
    if (isInterrupted || (!isFinal && this.#isWaiting(getDependencies())))
      return this.#getProgress(getDependencies())
    if (regoBatches.size > 0)
      return { ...this.#getProgress(getDependencies()), queries: [...regoBatches.values()] }
    for (const { engines } of scenarios) this.#engineCounter.addGaps(engines.gaps)
    for (const result of results) {
      const { object, info, native, engines, next } = result
      if (this.#comparer !== undefined) {
        const sides = [0, -1].map(index => [native, engines].flatMap(items => items.at(index) ?? []))
        this.#comparer.add(toManifestRef(object), sides, text => maskSecretsIn(text, [object]))
      }
      if (this.#review && scenarios[1])
        this.#deniedUpdates.add(object, info, [native, engines], scenarios[1].cluster)
      if (this.#review === undefined)
        this.#countResults(object, next ? null : info, native, engines, scenarios[0].engines)
      else this.#review.add(result, owners[objects.indexOf(object)] ?? toManifestRef(object), cluster)
    }
    return this.#getProgress(getDependencies())
  }

  /** Completes the results after the last batch. */
  end(): AuditProgress {
    this.#review?.end()
    return { ...this.#getProgress([]), checked: this.#checked.list() }
  }

  /** One page of the native and engine findings. */
  findings(start: number): readonly AuditFinding[] {
    return this.#findings.slice(start, start + pageSize)
  }

  getUnevaluatedRules(object: ObjectId): readonly UnevaluatedRule[] {
    return this.#engineCounter.getUnevaluatedRules(object)
  }

  get #checksPodSecurity(): boolean {
    const { includesPodSecurity = false, policies } = this.#config
    return includesPodSecurity && (policies?.some(isPodSecurityLevel) ?? true)
  }

  #withPodSecurity(result: ObjectAuditResult, object: KubeObject, cluster: ClusterState): ObjectAuditResult {
    if (!this.#checksPodSecurity) return result
    const isSelected = ({ policy }: Pick<AuditFinding, 'policy'>): boolean =>
      policy === '' || (this.#config.policies?.includes(policy) ?? true)
    return {
      ...result,
      findings: [...result.findings, ...auditPodSecurity(object, cluster).filter(isSelected)],
      coverage: [...result.coverage, ...getPodSecurityCoverage(object, cluster).filter(isSelected)],
    }
  }

  #auditNextPod(
    own: ObjectResults,
    scenarios: readonly Scenario[],
    cluster: ClusterState,
  ): readonly ObjectResults[] {
    const info = this.#futurePods
    // The audit of a draft lists each stored Pod instead.
    if (info === undefined || (this.#review === undefined && hasPods(own.object))) return []
    const options = { policyCache: this.#policyCache, isCanceled: this.#isCanceled }
    const next = predictNextPod(own.object, withSharedLists(cluster), options)
    return next === null ? [] : [{ ...auditChild(own, next.pod, info, scenarios), next }]
  }

  #auditNextChildren(own: ObjectResults, scenarios: readonly Scenario[]): readonly ObjectResults[] {
    return this.#futureChildren.flatMap(info =>
      predictNextChildren(own.object)
        .filter(({ kind }) => kind === info.kind)
        .map(child => ({ ...auditChild(own, child, info, scenarios), childKind: child.kind })),
    )
  }

  /** @param info null if the results are those of the object's next Pod */
  #countResults(
    object: KubeObject,
    info: ResourceInfo | null,
    native: readonly ObjectAuditResult[],
    engines: readonly ObjectAuditResult[],
    engineAuditor: EngineAuditor,
  ): void {
    const add = (
      counter: Pick<AuditCounter, 'add' | 'findings'>,
      results: readonly ObjectAuditResult[],
      objectCount: number,
    ): void => {
      const [before = [], after] = results.map(({ findings }) => findings)
      const newFindings = (after === undefined ? before : compareFindings(before, after)).map(item =>
        engineAuditor.withGeneratedFrom(item),
      )
      const previousCount = counter.findings.length
      const evaluationCount = results.reduce((sum, { evaluations }) => sum + evaluations, 0)
      // Most objects have no findings, and need no search for Secret data.
      counter.add(
        newFindings.length === 0 ? [] : maskSecretsIn(newFindings, [object]),
        objectCount,
        evaluationCount,
      )
      this.#findings.push(...counter.findings.slice(previousCount))
    }
    for (const { coverage } of [...native, ...engines]) this.#checked.add(object, coverage)
    const isNative = info !== null && !this.#engineResources.includes(resourceKey(info))
    add(this.#counter, native, isNative && !this.#templateResources.includes(info) ? 1 : 0)
    add(this.#engineCounter, engines, engines.some(({ coverage }) => coverage.length > 0) ? 1 : 0)
  }

  exportFile(format: 'csv' | 'json' | 'sarif', caveats: AuditCaveats): AuditFile {
    const { findings, totals } = this.#counter
    const report = { ...caveats, findings, totals }
    const formatter = { csv: formatAuditCsv, json: formatAuditJson }
    const text = format === 'sarif' ? formatAuditSarif(report, appVersion) : formatter[format](report)
    return { name: `audit.${format}`, text }
  }

  #getClusterState(): ReturnType<ClusterStateStore['createTrackedState']> {
    const { minor, now, user } = this.#config
    const options = { minor, now, assumeWebhooks: 'unknown' } as const
    const { cluster, getDependencies } = this.#store.createTrackedState(options)
    // The audit user is assumed to be an administrator, so no access review is needed.
    const authorize: ClusterState['authorize'] = request =>
      request.subject === user ? { decision: 'allow', reason: '' } : cluster.authorize(request)
    const onSkipSecrets = (): void => {
      this.#skipsSecrets = true
    }
    const state = this.#config.isBackground ? toBackgroundState(cluster, onSkipSecrets) : cluster
    return { cluster: withAssumedPermissions({ ...state, authorize }), getDependencies }
  }

  /** Returns auditors for the current cluster state and, for a draft or review, for the changed state. */
  #createScenarios(
    cluster: ClusterState,
    rego: (query: RegoQuery) => RegoResult | undefined,
  ): readonly [Scenario] | readonly [Scenario, Scenario] {
    const { draft, user, review, sides } = this.#config
    const isComparison = draft !== null || review !== undefined || sides !== undefined
    const common = {
      user: review && !review.isReadiness ? null : user,
      isCanceled: this.#isCanceled,
      beforePolicy: this.#deadline.beforePolicy,
    }
    const options = {
      ...common,
      policyCache: this.#policyCache,
      webhooks: this.#webhookNames,
      isExhaustive: review !== undefined || sides !== undefined,
    }
    const changedObjects = [
      ...(draft ?? []),
      ...(review?.changes.flatMap(({ before, after }) => after ?? before ?? []) ?? []),
    ]
    // Kyverno and Gatekeeper can generate native policies, which would be outdated after a change to the
    // source policy. Skip them and evaluate the source.
    const outdatedPolicies =
      !sides && changedObjects.some(isEngineObject) ? getGeneratedPolicies(cluster) : new Set<string>()
    const isSelected = this.#createPolicyFilter()
    const createScenario = (state: ClusterState): Scenario => {
      const filtered = withPolicies(
        state,
        ({ kind, metadata: { name } }) => isSelected(name) && !outdatedPolicies.has(`${kind}/${name}`),
      )
      // A compared policy is evaluated even if its generated policy is the other side.
      const engineState = sides ? withPolicies(state, () => false) : filtered
      const engines = new EngineAuditor(engineState, { ...common, rego, isSelected, isComparison })
      return { cluster: filtered, auditor: new Auditor(filtered, options), engines }
    }
    if (this.#config.isBackground)
      return [createScenario(withPolicies(cluster, createBoundPolicyFilter(cluster)))]
    if (draft === null && review === undefined) return [createScenario(cluster)]
    const extendedCluster = withEngineKinds(cluster, changedObjects)
    const overlay = new Overlay(review?.changes ?? changedObjects.map(after => ({ before: null, after })))
    const changedCluster = overlayCluster(extendedCluster, overlay, { keepPlanned: review !== undefined })
    return [createScenario(cluster), createScenario(changedCluster)]
  }

  /** Names of the webhook configurations in the draft or review. */
  get #webhookNames(): ReadonlySet<string> {
    if (this.#config.review !== undefined) return new Set(this.#config.review.webhooks)
    const configurations = (this.#config.draft ?? []).filter(({ kind }) =>
      kind.endsWith('WebhookConfiguration'),
    )
    return new Set(configurations.map(({ metadata }) => metadata.name))
  }

  /**
   * Selects the policies to evaluate. By default these are the draft's policies, or all policies if the draft
   * contains other objects, such as parameters or namespaces.
   */
  #createPolicyFilter(): (name: string) => boolean {
    const { policies, draft, sides } = this.#config
    if (sides) return name => sides.flat().map(withoutKind).includes(name)
    const hasOnlyPolicies = draft?.every(object => isAdmissionKind(object.kind) || isEngineObject(object))
    const names = policies ?? (hasOnlyPolicies ? draft?.flatMap(policyNamesOf) : null)
    return name => names?.includes(name) ?? true
  }

  #isWaiting(dependencies: readonly Dependency[]): boolean {
    return dependencies.some(dependency => !this.#store.isLoaded(dependency))
  }

  #getProgress(dependencies: readonly Dependency[]): AuditProgress {
    const { groups, omittedGroupCount } = this.#counter.groups(maxGroups)
    return {
      dependencies,
      isWaiting: this.#isWaiting(dependencies),
      resources: this.#resources,
      engineResources: this.#engineResources,
      policyCount: this.#policyCount + this.#checked.count(podSecurityKind),
      engines: this.#engineCounter.result(),
      engineNames: this.#enginePolicyNames,
      queries: [],
      totals: this.#counter.totals,
      groups,
      otherGroups: omittedGroupCount,
      impact: this.#review?.groups() ?? [],
      deniedUpdates: this.#deniedUpdates.groups,
      skipsSecrets: this.#skipsSecrets,
      comparison: this.#comparer?.results,
    }
  }
}

/** Evaluates an object that a workload's controller will create. */
function auditChild(
  own: ObjectResults,
  child: KubeObject,
  info: ResourceInfo,
  scenarios: readonly Scenario[],
): ObjectResults {
  const audit = (
    key: 'auditor' | 'engines',
    results: readonly ObjectAuditResult[],
  ): readonly ObjectAuditResult[] =>
    scenarios.map((scenario, index) =>
      toWorkloadResult(scenario[key].audit(child, info), toManifestRef(own.object), results[index]),
    )
  return { ...own, native: audit('auditor', own.native), engines: audit('engines', own.engines) }
}

function policyNamesOf(object: KubeObject): readonly string[] {
  if (isEngineObject(object)) return getAffectedPolicyNames(object)
  return [object.kind.endsWith('Binding') ? textAt(object, 'spec', 'policyName') : object.metadata.name]
}
