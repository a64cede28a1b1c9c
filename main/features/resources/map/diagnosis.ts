import { type Cause, healthLabel, kinds, primaryWorkloads } from '#shared/kinds/index.ts'
import { textAt } from '#shared/kube/index.ts'
import { explainBlockedRequest } from './blockedRequests.ts'
import {
  type Explanation,
  explainMissing,
  explanation,
  minuteMs,
  type RuleContext,
  severityOf,
} from './causes.ts'
import { creationCause } from './creationCauses.ts'
import { deletionCause } from './deletionCauses.ts'
import {
  byId,
  claimKind,
  type Fact,
  isUnhealthy,
  type Link,
  linkedObject,
  podKind,
  sliceKind,
} from './facts.ts'
import { requiredLinks } from './graph.ts'
import { isRoute } from './networkSpec.ts'
import { podCause } from './podCauses.ts'
import type { ClusterReader } from './reader.ts'
import { RootCauses } from './rootCauses.ts'
import { RouteCauses } from './routeCauses.ts'

const stuckProgressMs = 15 * minuteMs
/** Maximum number of children searched for an object's cause. The others are still diagnosed individually. */
const maxChildren = 50
/** Errors of Argo CD and Flux themselves, which the health of the managed objects does not explain. */
const syncErrors = /Error$|^(Sync|Build|Artifact|Reconciliation)Failed$/

/** Finds root causes at one point in time. Results are cached, so use a new instance after every change. */
export class Diagnosis implements RuleContext {
  readonly reader: ClusterReader
  readonly now: number
  readonly roots: RootCauses
  readonly #explanations = new Map<Fact, Explanation | null>()
  readonly #routes: RouteCauses
  readonly #isLoaded: boolean

  constructor(reader: ClusterReader, now: number) {
    this.reader = reader
    this.now = now
    this.#routes = new RouteCauses(reader)
    this.#isLoaded = reader.isComplete
    this.roots = new RootCauses(
      reader.evidence.reports.flatMap(({ failures }) => failures),
      this,
    )
  }

  /** Returns the object's root cause, or null if it has no problem. */
  causeOf(fact: Fact): Cause | null {
    return this.roots.causeOf(fact.id, this.explain(fact))
  }

  /** Returns the cause of the object's own symptoms. Null if it is healthy or still within a grace period. */
  readonly explain = (fact: Fact): Explanation | null => {
    if (!this.reader.graph.suspects.has(fact)) return null
    const cached = this.#explanations.get(fact)
    if (cached !== undefined) return cached
    // Ends the recursion in a cycle of owners.
    this.#explanations.set(fact, null)
    const result = this.isSuperseded(fact) ? null : this.#diagnose(fact)
    this.#explanations.set(fact, result)
    return result
  }

  /** Whether a failure is outdated: a finished Pod that was replaced, or a Job whose next run succeeded. */
  isSuperseded(fact: Fact): boolean {
    const { graph } = this.reader
    const isFailedJob = fact.kind.key === 'batch/Job' && fact.health.state === 'degraded'
    const owner = fact.symptom?.isFinished || isFailedJob ? graph.ownerOf(fact) : undefined
    if (owner === undefined) return false
    if (!isFailedJob)
      return (
        owner.podLabels !== null &&
        (!isUnhealthy(owner) || (owner.kind.key === 'batch/Job' && this.isSuperseded(owner)))
      )
    if (!this.reader.isInScope(owner)) this.reader.requireChildren(owner)
    return (
      owner.kind.key === 'batch/CronJob' &&
      graph.childrenOf(owner).some(job => job.created > fact.created && job.health.state === 'healthy')
    )
  }

  #diagnose(fact: Fact): Explanation | null {
    const { symptom, kind } = fact
    if (symptom?.type === 'deleting') return deletionCause(fact, symptom, this)
    if (!isUnhealthy(fact)) return this.#explainBrokenLink(fact)
    if (kind === podKind) return symptom && podCause(fact, symptom, this)
    // An unhealthy EndpointSlice is diagnosed through its Pods.
    if (kind === sliceKind) return null
    if (kind === claimKind && fact.health.state === 'progressing') return this.#explainUnboundClaim(fact)
    if (!this.reader.isInScope(fact)) this.reader.requireChildren(fact)
    const children = this.reader.graph.childrenOf(fact)
    const { reason, message = '', since = 0 } = fact.health
    const isSyncError = syncErrors.test(reason) && fact.links.some(({ relation }) => relation === 'manages')
    return (
      this.#explainRejectedPods(fact, children) ??
      (isSyncError ? null : this.#explainChildren(fact, children)) ??
      explainBlockedRequest(
        { object: linkedObject(fact), action: `${kind.kind} ${fact.name}`, message, since },
        this,
      ) ??
      this.#explainBrokenLink(fact) ??
      this.#explainStatus(fact, children)
    )
  }

  #explainUnboundClaim(claim: Fact): Explanation | null {
    const { reader } = this
    const link = claim.links.find(({ relation }) => relation === 'uses class')
    if (link !== undefined && reader.isMissing(link)) return explainMissing(claim, link, claim.created)
    const title = `PVC ${claim.name} is not bound`
    const warning = reader.warningOf(claim, 'ProvisioningFailed')
    if (warning !== null)
      return explanation('volume', claim, { title, detail: warning.message, since: claim.created })
    const storageClass = link && reader.find(link).facts[0]
    const isImmediate =
      link === undefined ||
      (storageClass !== undefined &&
        textAt(storageClass.object, 'volumeBindingMode') !== 'WaitForFirstConsumer')
    if (!isImmediate || this.now - claim.created < minuteMs) return null
    return explanation('volume', claim, {
      title,
      detail: 'No PersistentVolume matches the claim, and none has been provisioned.',
      since: claim.created,
    })
  }

  /** A Deployment copies the failure from its ReplicaSet. Other workloads report it only in an event. */
  #explainRejectedPods(fact: Fact, children: readonly Fact[]): Explanation | null {
    if (fact.symptom?.type === 'createFailed') {
      const child = children.find(({ symptom }) => symptom?.type === 'createFailed')
      return (child && this.explain(child)) ?? creationCause(fact, fact.symptom, this)
    }
    if (!podCreators.has(fact.kind.key)) return null
    const warning = this.reader.warningOf(fact, 'FailedCreate')
    // A newer Pod shows that creation works again.
    if (warning === null || children.some(({ kind, created }) => kind === podKind && created > warning.since))
      return null
    return creationCause(fact, { ...warning, since: warning.first ?? warning.since }, this)
  }

  /** The worst cause among the objects that this one owns, manages or protects. */
  #explainChildren(fact: Fact, children: readonly Fact[]): Explanation | null {
    const managed = fact.links
      .filter(({ relation }) => relation === 'manages' || fact.kind.key === 'policy/PodDisruptionBudget')
      .flatMap(link => this.#targets(fact, link))
    let worst: Explanation | null = null
    for (const child of [...children, ...managed].filter(isUnhealthy).sort(byId).slice(0, maxChildren)) {
      const result = this.explain(child)
      if (severityOf(result?.cause.state ?? null) > severityOf(worst?.cause.state ?? null)) worst = result
    }
    return worst
  }

  #targets(fact: Fact, link: Link): readonly Fact[] {
    return !this.reader.isInScope(fact) || this.reader.loader.has(link.kind, link.namespace)
      ? this.reader.find(link).facts
      : []
  }

  #explainBrokenLink(fact: Fact): Explanation | null {
    const links = requiredLinks(fact)
    const broken = links.find(link => this.reader.isMissing(link))
    if (broken !== undefined) return explainMissing(fact, broken)
    if (isRoute(fact.kind)) return this.#routes.explain(fact)
    // Mark the object as checked, so that later updates do not resolve its references again.
    const targetIds = links.map(link => this.reader.targetInScope(link)?.id ?? '')
    if (this.reader.isInScope(fact) && !isUnhealthy(fact) && !targetIds.includes('') && this.#isLoaded)
      this.reader.graph.clearSuspect(fact, targetIds)
    return null
  }

  #explainStatus(fact: Fact, children: readonly Fact[]): Explanation | null {
    const { health, kind } = fact
    const { state, reason, message, since } = health
    const title = `${kind.kind} ${fact.name} is ${state === 'unknown' ? 'in an unknown state' : state}: ${reason || `${healthLabel(health)} ready`}`
    if (state === 'degraded') {
      // Ignore a workload that is still starting. A stuck Pod is reported separately.
      const isStarting = reason === '' && (children.some(isUnhealthy) || this.now - fact.created < minuteMs)
      return isStarting
        ? null
        : explanation(kind.key === '/Node' ? 'node' : 'status', fact, { title, detail: message, since })
    }
    const warning = kind.key === '/Service' ? this.reader.warningOf(fact, 'SyncLoadBalancerFailed') : null
    if (warning !== null) return explanation('status', fact, { title, detail: warning.message, since })
    // Report objects that have no status, so that the cluster does not appear healthy.
    if (
      state === 'unknown' &&
      since === undefined &&
      (fact.created === 0 || this.now - fact.created > minuteMs)
    )
      return explanation('status', fact, { title, detail: message, state })
    if (since === undefined || this.now - since < stuckProgressMs || kind.key === 'batch/Job') return null
    return explanation('status', fact, {
      title,
      detail: message,
      since,
      state: state === 'unknown' ? state : 'progressing',
    })
  }
}

/** These kinds report a rejected Pod only in an event. ReplicaSets report it in a condition. */
const podCreators = new Set(
  primaryWorkloads
    .filter(({ owns }) => owns?.includes(kinds.pod))
    .map(({ group, kind }) => `${group}/${kind}`),
)
