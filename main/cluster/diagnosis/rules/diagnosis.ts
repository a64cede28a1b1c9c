import {
  byId,
  type ClusterModel,
  endpointSliceKind,
  type GraphResource,
  isRoute,
  isUnhealthy,
  type Link,
  mayReportRejection,
  podKind,
  pvcKind,
  toLinkedObject,
} from '#main/cluster/model/index.ts'
import { type Cause, kinds, primaryWorkloads } from '#shared/kinds/index.ts'
import { explainBlockedRequest } from './blockedRequests.ts'
import {
  combine,
  type Explanation,
  type ExternalEvidence,
  explainMissing,
  type RuleContext,
  severityOf,
} from './causes.ts'
import { explainChurn, explainEndlessRollout } from './churnCauses.ts'
import { explainCreateFailure } from './creationCauses.ts'
import { explainStoppedCronJob } from './cronJobCauses.ts'
import { explainIdleDaemonSet, isIdleDaemonSet } from './daemonSetCauses.ts'
import { explainStuckDeletion } from './deletionCauses.ts'
import {
  explainDependencies,
  explainSource,
  usesSource,
  waitsForDependency,
  withDeliveryState,
} from './deliveryCauses.ts'
import { explainPod } from './podCauses.ts'
import { explainBackendPort, explainTargetPort, findListeningPod } from './portCauses.ts'
import { refineStatus } from './reportedErrors.ts'
import { getRequiredLinks, isScheduledCronJob, mayHaveProblem, showsFailure } from './requiredLinks.ts'
import { RootCauses } from './rootCauses.ts'
import { RouteCauses } from './routeCauses.ts'
import { explainBudgetWithoutLimit, explainGatedPods, isBudgetWithoutLimit } from './silentBlockers.ts'
import { explainImpossibleBudget, explainIngressClass, explainStatus } from './statusCauses.ts'
import { explainUnlinkedService, hasOptionalPods } from './unlinkedServices.ts'
import { explainSharedClaim, explainUnboundPvc, hasReplicasWithClaim } from './volumeCauses.ts'

/** Maximum number of children searched for an object's cause. The others are still diagnosed individually. */
const maxChildren = 50
/** Errors of Argo CD and Flux themselves, which the health of the managed objects does not explain. */
const syncErrorPattern = /Error$|^(Sync|Build|Artifact|Reconciliation)Failed$|^SyncRetrying$/

export interface DiagnosisInputs extends Pick<RuleContext, 'model' | 'evidence' | 'now'> {
  /** Saves a pass over the whole graph. */
  readonly candidates?: ReadonlySet<GraphResource>
  /** For a planned state: the result for an object whose status would change. Undefined leaves it to the rules. */
  readonly predict?: (resource: GraphResource, context: RuleContext) => Explanation | null | undefined
}

/** Finds root causes at one point in time. Results are cached, so use a new instance after every change. */
export class Diagnosis implements RuleContext {
  readonly model: ClusterModel
  readonly evidence: ExternalEvidence
  readonly now: number
  /** Objects that were found healthy, with the IDs of the objects that this result depends on. */
  readonly healthy = new Map<GraphResource, readonly string[]>()
  readonly rootCauses: RootCauses
  readonly #explanations = new Map<GraphResource, Explanation | null>()
  readonly #routeCauses: RouteCauses
  readonly #predict: DiagnosisInputs['predict']
  #candidates: ReadonlySet<GraphResource> | undefined

  constructor({ model, evidence, now, candidates, predict }: DiagnosisInputs) {
    this.model = model
    this.evidence = evidence
    this.now = now
    this.#candidates = candidates
    this.#predict = predict
    this.#routeCauses = new RouteCauses(model)
    const failures = evidence.reports.flatMap(report => report.failures)
    this.rootCauses = new RootCauses(failures, this)
  }

  get candidates(): ReadonlySet<GraphResource> {
    this.#candidates ??= new Set([...this.model.graph.all()].filter(mayHaveProblem))
    return this.#candidates
  }

  /** Whether statuses are replaced by predictions. */
  get isPrediction(): boolean {
    return this.#predict !== undefined
  }

  /** Returns the object's root cause, or null if it has no problem. */
  causeOf(resource: GraphResource): Cause | null {
    return this.rootCauses.causeOf(resource.id, this.explain(resource))
  }

  /** Returns the cause of the object's own symptoms. Null if it is healthy or still within a grace period. */
  readonly explain = (resource: GraphResource): Explanation | null => {
    const isCandidate = this.#candidates?.has(resource) ?? mayHaveProblem(resource)
    if (!isCandidate && this.#predict === undefined) return null
    const cached = this.#explanations.get(resource)
    if (cached !== undefined) return cached
    // Cache null first, so that an ownership cycle cannot recurse forever.
    this.#explanations.set(resource, null)
    let result = this.#predict?.(resource, this)
    if (result === undefined)
      result = !isCandidate || this.isSuperseded(resource) ? null : this.#diagnose(resource)
    this.#explanations.set(resource, result)
    return result
  }

  /** Whether a failure is outdated: a finished Pod that was replaced, or a Job whose next run succeeded. */
  isSuperseded(resource: GraphResource): boolean {
    const { graph } = this.model
    const isFailedJob = resource.kind.key === 'batch/Job' && resource.health.state === 'degraded'
    const owner = resource.symptom?.isFinished || isFailedJob ? graph.ownerOf(resource) : undefined
    // A Pod does not replace the Pods that it owns.
    if (owner === undefined || owner.kind === podKind) return false
    if (!isFailedJob)
      return (
        owner.podLabels !== null &&
        (!isUnhealthy(owner) || (owner.kind.key === 'batch/Job' && this.isSuperseded(owner)))
      )
    if (!this.model.isInScope(owner)) this.model.requireChildren(owner)
    return (
      owner.kind.key === 'batch/CronJob' &&
      graph.childrenOf(owner).some(job => job.created > resource.created && job.health.state === 'healthy')
    )
  }

  #diagnose(resource: GraphResource): Explanation | null {
    const { symptom } = resource
    if (symptom?.type === 'deleting') return explainStuckDeletion(resource, symptom, this)
    // The status of a planned object describes its previous spec.
    const isStatusStale = this.#predict !== undefined && this.model.graph.isPlanned(resource.id)
    const churn = isStatusStale ? null : explainChurn(resource, this)
    if (churn?.cause.state === 'degraded') return churn
    if (!isStatusStale && waitsForDependency(resource))
      return combine([explainDependencies(resource, this), this.#explainBrokenLink(resource)])
    if (churn !== null && resource.health.reason === 'OutOfSync') return churn
    return withDeliveryState(resource, this.#explainSymptoms(resource, isStatusStale)) ?? churn
  }

  #explainSymptoms(resource: GraphResource, isStatusStale: boolean): Explanation | null {
    const { symptom, kind } = resource
    if (isStatusStale || symptom?.type === 'noStatus') return this.#explainBrokenLink(resource)
    if (!showsFailure(resource)) return this.#explainHealthy(resource)
    if (kind === podKind)
      return combine([
        explainPod(resource, this),
        resource.isFinished ? null : this.#explainBrokenLink(resource),
      ])
    // An unhealthy EndpointSlice is diagnosed through its Pods.
    if (kind === endpointSliceKind) return null
    if (kind === pvcKind && resource.health.state === 'progressing') return explainUnboundPvc(resource, this)
    if (!this.model.isInScope(resource)) this.model.requireChildren(resource)
    const children = this.model.graph.childrenOf(resource)
    const { reason, message = '', since = 0 } = resource.health
    const isDeniedRelease = /^(Install|Upgrade)Failed$/.test(reason) && mayReportRejection(message)
    const isSyncError = resource.delivery !== undefined && (syncErrorPattern.test(reason) || isDeniedRelease)
    const cause =
      this.#explainRejectedPods(resource, children) ??
      explainGatedPods(children, this) ??
      explainSource(resource, this) ??
      (isSyncError ? null : this.#explainChildren(resource, children)) ??
      explainBlockedRequest(
        { object: toLinkedObject(resource), description: `${kind.kind} ${resource.name}`, message, since },
        this,
      )
    const causes = combine([cause, this.#explainBrokenLink(resource)])
    const explainOwnStatus = (): Explanation | null =>
      refineStatus(resource, explainStatus(resource, children, this), this)
    // A load balancer's address does not depend on the Service's Pods.
    if (kind.key === '/Service') return combine([causes, explainOwnStatus()])
    return (
      combine([causes, explainImpossibleBudget(resource)]) ??
      explainEndlessRollout(resource, this) ??
      explainOwnStatus()
    )
  }

  /** Finds the problems that an object's health does not show. */
  #explainHealthy(resource: GraphResource): Explanation | null {
    if (isBudgetWithoutLimit(resource)) return explainBudgetWithoutLimit(resource, this)
    if (isIdleDaemonSet(resource)) return explainIdleDaemonSet(resource, this)
    const brokenLink = this.#explainBrokenLink(resource)
    const isCronJob = isScheduledCronJob(resource)
    if (!isCronJob && !hasReplicasWithClaim(resource) && !usesSource(resource)) return brokenLink
    // These results can change while the object and its targets stay the same.
    this.healthy.delete(resource)
    if (usesSource(resource)) return brokenLink ?? explainSource(resource, this)
    return combine([
      brokenLink,
      isCronJob ? explainStoppedCronJob(resource, this) : explainSharedClaim(resource, this.model),
    ])
  }

  /** A Deployment copies the failure from its ReplicaSet. Other workloads report it only in an event. */
  #explainRejectedPods(resource: GraphResource, children: readonly GraphResource[]): Explanation | null {
    if (resource.symptom?.type === 'createFailed') {
      const child = children.find(({ symptom }) => symptom?.type === 'createFailed')
      return (child && this.explain(child)) ?? explainCreateFailure(resource, resource.symptom, this)
    }
    if (!podCreatorKinds.has(resource.kind.key)) return null
    const warning = this.model.findWarning(resource, 'FailedCreate')
    // A newer Pod shows that creation works again.
    if (warning === null || children.some(({ kind, created }) => kind === podKind && created > warning.since))
      return null
    return explainCreateFailure(resource, { ...warning, since: warning.firstSeen ?? warning.since }, this)
  }

  /** The worst cause among the objects that this one owns or manages, or that a PDB selects. */
  #explainChildren(resource: GraphResource, children: readonly GraphResource[]): Explanation | null {
    const linked = resource.links
      .filter(({ relation }) => relation === 'manages' || resource.kind.key === 'policy/PodDisruptionBudget')
      .flatMap(link => this.#findTargets(resource, link))
    // During a restart loop, a ReplicaSet can be ready again before its Deployment is.
    const owned = children.flatMap(child =>
      child.kind.key === 'apps/ReplicaSet' && !isUnhealthy(child)
        ? this.model.graph.childrenOf(child)
        : child,
    )
    let worst: Explanation | null = null
    for (const child of [...owned, ...linked].filter(showsFailure).sort(byId).slice(0, maxChildren)) {
      const result = this.explain(child)
      if (severityOf(result?.cause.state ?? null) > severityOf(worst?.cause.state ?? null)) worst = result
    }
    return worst
  }

  #findTargets(resource: GraphResource, link: Link): readonly GraphResource[] {
    return !this.model.isInScope(resource) || this.model.isLoaded(link.kind, link.namespace)
      ? this.model.find(link).resources
      : []
  }

  #explainBrokenLink(resource: GraphResource): Explanation | null {
    // The forecast has its own rules for these Services.
    if (hasOptionalPods(resource))
      return this.isPrediction ? null : explainUnlinkedService(resource, this.model)
    const links = getRequiredLinks(resource)
    const missing = links
      .filter(link => this.model.isMissing(link))
      .map(link => explainMissing(resource, link))
    if (isRoute(resource.kind))
      return combine([
        ...missing,
        explainBackendPort(resource, this.model),
        this.#routeCauses.explain(resource),
        explainIngressClass(resource, this),
      ])
    if (missing.length > 0) return combine(missing)
    const targetIds = links.map(link => this.model.targetInScope(link)?.id ?? '')
    if (links[0] && resource.kind.key === '/Service') {
      const pod = findListeningPod(resource, links[0], this.model)
      if (pod === undefined) return explainTargetPort(resource, links[0], this.model)
      targetIds.push(pod.id)
    }
    const hasAllTargets = !targetIds.includes('')
    if (this.model.isInScope(resource) && !showsFailure(resource) && resource.churn === null && hasAllTargets)
      this.healthy.set(resource, targetIds)
    return null
  }
}

/** These kinds report a rejected Pod only in an event. ReplicaSets report it in a condition. */
const podCreatorKinds = new Set(
  primaryWorkloads
    .filter(({ owns }) => owns?.includes(kinds.pod))
    .map(({ group, kind }) => `${group}/${kind}`),
)
