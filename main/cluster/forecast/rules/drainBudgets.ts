import { byId, type GraphResource, nodeNameOf, podKind, toPodOutline } from '#main/cluster/model/index.ts'
import { getSkipReason } from '#shared/apiserver/eviction/filters.ts'
import { evaluateEviction, getDisruptionsAllowed } from '#shared/apiserver/eviction/pdb.ts'
import type { Steps } from '#shared/async/index.ts'
import type { LinkedObject } from '#shared/kinds/index.ts'
import { kinds, namespaceOf } from '#shared/kinds/index.ts'
import { fieldsOf, itemsOf, type Target } from '#shared/kube/index.ts'
import { findCoveredPods, listPdbs, pdbKind } from './budgets.ts'
import { ClusterSide } from './clusterSide.ts'
import { ForecastContext, type ForecastInput } from './context.ts'
import { toEviction } from './removals.ts'
import { settle } from './settle.ts'
import { isServingPod } from './workloads.ts'

/** What the drains of a cluster's nodes, one at a time, would run into. */
export interface DrainReport {
  readonly blockers: readonly { readonly object: LinkedObject; readonly reason: string }[]
  /** What could not be checked, apart from the read errors that the model reports. */
  readonly gaps: readonly string[]
}

export function isEvictedByDrain(pod: Target): boolean {
  return getSkipReason(pod, { deleteEmptyDir: true, deleteUnmanaged: true }) === null
}

/**
 * Finds the PodDisruptionBudgets that deny an eviction now, or would once an evicted Pod is not replaced.
 * @param scope empty for all namespaces
 */
export function* findBlockingPdbs(input: ForecastInput, scope: string): Steps<DrainReport> {
  const context = new ForecastContext(input)
  const cluster = new ClusterSide(context)
  const { sources } = input.model
  const namespaces = [
    ...new Set(
      itemsOf(sources.readKind(pdbKind.group, pdbKind.kind, { namespace: scope, allowPartial: true })).map(
        namespaceOf,
      ),
    ),
  ]
  context.loadNamespaces(namespaces)
  const blockers: DrainReport['blockers'][number][] = []
  for (const namespace of namespaces.sort()) {
    const pods = cluster.resources(podKind, namespace)
    // Only Pods that were exported from an API server have a creation time.
    const isExported = pods.length > 0 && pods.every(({ created }) => created > 0)
    if (sources.servedApis.mayLackCrds && !sources.servedApis.assumeComplete && !isExported)
      context.gaps.add('The snapshot may not include all pods.')
    const pdbs = listPdbs(cluster, namespace).toSorted((a, b) => a.ref.name.localeCompare(b.ref.name))
    const protections = pdbs.flatMap(pdb => findCoveredPods(cluster, pdb).map(pod => ({ pdb, pod })))
    const byPod = Map.groupBy(protections, ({ pod }) => pod)
    for (const pdb of pdbs) {
      const reason = yield* checkBudget(cluster, pdb, pod => byPod.get(pod)?.map(item => item.pdb) ?? [])
      if (reason !== null)
        blockers.push({ object: { kind: pdb.kind, ref: pdb.ref, namespace, name: pdb.ref.name }, reason })
    }
  }
  return { blockers, gaps: [...context.gaps] }
}

function* checkBudget(
  cluster: ClusterSide,
  pdb: Target,
  pdbsOf: (pod: GraphResource) => readonly Target[],
): Steps<string | null> {
  const pods = findCoveredPods(cluster, pdb)
    .filter(pod => isEvictedByDrain(toPodOutline(pod)))
    .sort(byId)
  if (pods.length > 0 && pdb.object.status === undefined) {
    cluster.context.gaps.add(`PodDisruptionBudget ${pdb.ref.namespace}/${pdb.ref.name} has no status.`)
    return null
  }
  for (const pod of pods.toReversed()) {
    yield
    const verdict = evaluateEviction(toPodOutline(pod), {
      all: pdbsOf(pod),
      pendingPods: [],
      listError: null,
    })
    if (verdict.type !== 'allowed') return `Blocks the eviction of Pod ${pod.name}. ${verdict.text}`
  }
  const serving = pods.filter(isServingPod)
  return serving.length > getDisruptionsAllowed(pdb) ? yield* checkReplacements(cluster, serving) : null
}

/** Drains the node that has the most of these Pods. */
function* checkReplacements(cluster: ClusterSide, pods: readonly GraphResource[]): Steps<string | null> {
  const [name = '', evicted = []] =
    [...Map.groupBy(pods, nodeNameOf)].sort(([, a], [, b]) => b.length - a.length)[0] ?? []
  const node = cluster.objects(kinds.node, '').get(name)
  const cordoned = cluster.with(
    node === undefined
      ? []
      : [{ before: node, after: { ...node, spec: { ...fieldsOf(node.spec), unschedulable: true } } }],
  )
  const { blockers, heldEvictions } = yield* settle(cordoned, evicted.map(toEviction), {
    side: 'before',
    readsSecrets: false,
  })
  // A Pod that only lacks a node starts when the upgraded node returns, unless the drain waits for it.
  const blocker = blockers
    .values()
    .find(({ cause }) => cause.code !== 'scheduling' || heldEvictions.length > 0)
  return blocker === undefined
    ? null
    : `Blocks further evictions, because the Pods that leave node ${name} cannot be replaced. ${blocker.cause.title}. ${blocker.cause.detail}`.trim()
}
