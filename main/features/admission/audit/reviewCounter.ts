import { readPolicy } from '#shared/apiserver/plugins/podSecurity/levels.ts'
import type { ClusterState } from '#shared/apiserver/request/types.ts'
import { apiVersionOf, type KubeObject, type ResourceInfo } from '#shared/kube/index.ts'
import type { ObjectAuditResult } from '#shared/policy/audit/auditor.ts'
import {
  compareResults,
  ImpactAggregator,
  type ImpactGroup,
  type ImpactItem,
} from '#shared/policy/audit/impact.ts'
import { hasCurrentPods, hasPods, type NextPod } from '#shared/policy/audit/nextPod.ts'
import { getLevelChange, getPodSecurityImpact, type LevelChange } from '#shared/policy/audit/podSecurity.ts'
import { PodTimes } from '#shared/policy/audit/podTimes.ts'
import type { AuditedObject } from '#shared/policy/audit/types.ts'
import { findUnreadableMutators } from '#shared/policy/audit/webhookScope.ts'
import type { WriteReview } from './messages.ts'

/** The results of one object in each scenario. */
export interface ObjectResults {
  readonly object: KubeObject
  readonly info: ResourceInfo
  readonly native: readonly ObjectAuditResult[]
  readonly engines: readonly ObjectAuditResult[]
  /** Set if the results are those of the object's next Pod. */
  readonly next?: NextPod
  /** Set if the results are those of the object's next Job or PVC. */
  readonly childKind?: string
}

const noResult: ObjectAuditResult = { findings: [], coverage: [], evaluations: 0 }

/** Turns the results before and after planned writes into their impact. */
export class ReviewCounter {
  readonly #impact = new ImpactAggregator()
  readonly #isReadiness: boolean
  readonly #levelChanges: readonly LevelChange[]
  /** Next Jobs and PVCs, and the next Pods of running workloads. They count last, for what stored objects do not show. */
  readonly #deferred: Parameters<ImpactAggregator['add']>[] = []
  /** These run at the end, when all Pods have been read. */
  readonly #podAgeChecks: (() => void)[] = []
  readonly #podTimes = new PodTimes()

  constructor({ changes, isReadiness = false }: WriteReview) {
    this.#isReadiness = isReadiness
    this.#levelChanges = changes
      .flatMap(change => getLevelChange(change) ?? [])
      .map(change => (isReadiness ? { ...change, before: readPolicy({}) } : change))
  }

  add(
    { object, info, native, engines, next, childKind }: ObjectResults,
    owner: AuditedObject,
    cluster: ClusterState,
  ): void {
    const items = [native, engines].flatMap(([before, after]) =>
      before && after ? compareResults(this.#isReadiness ? noResult : before, after) : [],
    )
    // A review already checks Pod Security on the template.
    if (!childKind && (next === undefined || this.#isReadiness))
      items.push(...getPodSecurityImpact(next?.pod ?? object, this.#levelChanges, cluster.minor))
    const ownerInfo =
      cluster.servedApis.resources.find(
        item => item.kind === owner.kind && apiVersionOf(item) === owner.apiVersion,
      ) ?? info
    if (childKind)
      this.#deferred.push([object.kind, owner, ownerInfo, toChildItems(items, childKind, object)])
    else if (next === undefined) this.#count(object.kind, owner, ownerInfo, items)
    else if (!hasPods(object)) this.#count(object.kind, owner, ownerInfo, toIdleItems(items))
    else if (items.length > 0)
      this.#deferred.push([object.kind, owner, ownerInfo, toRunningItems(items, next, object)])
    if (!this.#isReadiness) return
    if (object.kind === 'Pod' && next === undefined) this.#podTimes.add(owner, object)
    if (object.kind !== 'Pod' && next !== undefined)
      this.#checkMutations(object, next, owner, ownerInfo, cluster)
  }

  /** Only stored Pods of the current template show what an unknown mutation adds. */
  #checkMutations(
    workload: KubeObject,
    { uncertainty, webhooksChangedAt }: NextPod,
    owner: AuditedObject,
    ownerInfo: ResourceInfo,
    cluster: ClusterState,
  ): void {
    const { kind } = workload
    const { name } = workload.metadata
    const countUnknown = (reason: string): void =>
      this.#count(kind, owner, ownerInfo, [
        { type: 'unknown', source: 'New Pods', message: describeUncertainty(reason) },
      ])
    const unreadableKind = findUnreadableMutators(cluster)
    if (unreadableKind !== undefined) countUnknown(`${unreadableKind} objects could not be listed`)
    if (uncertainty === null) return
    if (!hasCurrentPods(workload)) countUnknown(uncertainty)
    else if (webhooksChangedAt)
      this.#podAgeChecks.push(() => {
        if (!this.#podTimes.hasPodAfter(owner, name, webhooksChangedAt))
          countUnknown(
            `${uncertainty}, and the running Pods may have started before a webhook applied to them`,
          )
      })
  }

  end(): void {
    for (const check of this.#podAgeChecks.splice(0)) check()
    for (const [kind, owner, info, items] of this.#deferred.splice(0))
      this.#count(
        kind,
        owner,
        info,
        items.filter(({ source }) => !this.#impact.isDenied(owner, source)),
      )
  }

  groups(): readonly ImpactGroup[] {
    return this.#impact.groups()
  }

  /** Readiness counts an owner once, whether it or its Pods are denied. */
  #count(kind: string, owner: AuditedObject, info: ResourceInfo, items: readonly ImpactItem[]): void {
    const merge = (item: ImpactItem): ImpactItem =>
      item.type === 'podsDenied' ? { ...item, type: 'denied' } : item
    this.#impact.add(kind, owner, info, this.#isReadiness ? items.map(merge) : items)
  }
}

const toIdleItems = (items: readonly ImpactItem[]): readonly ImpactItem[] =>
  items.map(item => (item.type === 'denied' ? { ...item, type: 'podsDenied' } : item))

/** The predicted Job or PVC has no defaults or mutations, which could make it pass. */
const toChildItems = (
  items: readonly ImpactItem[],
  childKind: string,
  { kind }: KubeObject,
): readonly ImpactItem[] =>
  items
    .filter(({ type }) => type === 'denied' || type === 'unknown')
    .map(item => ({
      ...item,
      type: 'unknown',
      message: `The policy may deny the next ${childKind} of a ${kind}.`,
    }))

/** If the stored Pods pass and the next one does not, an unknown mutation may be what makes them pass. */
function toRunningItems(
  items: readonly ImpactItem[],
  { uncertainty }: NextPod,
  { kind }: KubeObject,
): readonly ImpactItem[] {
  return items.flatMap((item): readonly ImpactItem[] => {
    if (item.type !== 'denied') return item.type === 'unknown' ? [item] : []
    if (uncertainty !== null) return [{ ...item, type: 'unknown', message: describeUncertainty(uncertainty) }]
    return [kind === 'Pod' ? item : { ...item, type: 'podsDenied' }]
  })
}

const describeUncertainty = (reason: string): string =>
  `The next Pod could not be checked, because ${reason}.`
