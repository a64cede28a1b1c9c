import { type Kind, podKind, pvcKind } from '#main/cluster/model/index.ts'
import { findExcess } from '#shared/apiserver/plugins/quota/resourceQuota.ts'
import { readScopes } from '#shared/apiserver/plugins/quota/scopes.ts'
import { createEvaluator } from '#shared/apiserver/plugins/quota/usage.ts'
import { getOrCreate } from '#shared/async/index.ts'
import { namespaceOf } from '#shared/kinds/index.ts'
import { type KubeObject, objectOf } from '#shared/kube/index.ts'
import {
  addResources,
  quantityFromCount,
  type ResourceList,
  resourceListAt,
  subtractResources,
} from '#shared/quantity/resourceList.ts'
import type { Capacity } from './capacity.ts'
import { type ClusterSide, changedObject } from './clusterSide.ts'
import { toDeletion } from './removals.ts'
import { outlineOf } from './workloads.ts'

/** The usage of stored objects, by state, then by quota and kind. A quota's status lags behind a plan. */
const storedUsage = new WeakMap<ClusterSide, Map<string, ResourceList>>()
const noUsage: ResourceList = new Map()

export function listQuotas(cluster: ClusterSide, namespace: string): readonly KubeObject[] {
  return [...cluster.objects({ group: '', kind: 'ResourceQuota' }, namespace).values()]
}

/**
 * The API server's error if a quota denies the new object.
 * @param earlier new objects of the same kind that were admitted before it
 */
export function findQuotaDenial(
  { cluster, stopped }: Capacity,
  object: KubeObject,
  earlier: readonly KubeObject[],
): string | null {
  const { kind, namespace } = cluster.linkTo(object)
  const resource = cluster.model.findKind(kind.group, kind.kind)
  if (resource === null) return null
  for (const quota of listQuotas(cluster, namespace)) {
    const { name } = quota.metadata
    const evaluator = createEvaluator(
      { operation: 'CREATE', resource, subresource: '', oldObject: null },
      objectOf(object),
      cluster.context.input,
    )
    const hard = resourceListAt(objectOf(quota.spec), 'hard')
    const tracked = [...hard.keys()].filter(evaluator.tracks)
    const scopes = readScopes(quota)
    const isInScope = (item: KubeObject): boolean =>
      namespaceOf(item) === namespace && scopes.every(scope => evaluator.inScope(scope, objectOf(item)))
    if (tracked.length === 0 || !isInScope(object)) continue
    const error = evaluator.checkConstraints(tracked, objectOf(object))
    if (error !== null) return `failed quota: ${name}: ${error}`
    const sum = (items: readonly KubeObject[]): ResourceList =>
      items
        .filter(isInScope)
        .map(item => evaluator.getUsage(objectOf(item)))
        .reduce(addResources, noUsage)
    const stored = getOrCreate(
      getOrCreate(storedUsage, cluster, () => new Map()),
      `${kind.key}|${namespace}/${name}`,
      () => sum(listCounted(cluster, kind, namespace)),
    )
    const released = sum(kind === podKind ? [...stopped].map(outlineOf) : [])
    const zero = new Map(tracked.map(item => [item, quantityFromCount(0)]))
    const used = new Map([...zero, ...addResources(subtractResources(stored, released), sum(earlier))])
    const requested = new Map([...sum([object])].filter(([, quantity]) => quantity.unscaled !== 0n))
    const excess = findExcess(name, requested, used, hard)
    if (excess !== null) return excess.message
  }
  return null
}

function listCounted(cluster: ClusterSide, kind: Kind, namespace: string): readonly KubeObject[] {
  if (kind === pvcKind) return [...cluster.objects(kind, namespace).values()]
  return cluster
    .resources(kind, namespace)
    .filter(({ symptom }) => symptom?.type !== 'deleting')
    .map(item => (kind === podKind ? outlineOf(item) : changedObject(toDeletion(item))))
}
