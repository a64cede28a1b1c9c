import {
  byId,
  type ClusterModel,
  type GraphResource,
  podKind,
  toPodOutline,
} from '#main/cluster/model/index.ts'
import { getSkipReason } from '#shared/apiserver/eviction/filters.ts'
import { evaluateEviction, type PdbState } from '#shared/apiserver/eviction/pdb.ts'
import type { Steps } from '#shared/async/index.ts'
import { getOrCreate } from '#shared/async/index.ts'
import type { LinkedObject } from '#shared/kinds/index.ts'
import { namespaceOf, selectorAt } from '#shared/kinds/index.ts'
import { getListError, itemsOf, type Target, toRef } from '#shared/kube/index.ts'
import { idOfObject } from './causes.ts'

/** What the drains of a cluster's nodes, one at a time, would run into. */
export interface DrainReport {
  readonly blockers: readonly { readonly object: LinkedObject; readonly reason: string }[]
  /** What could not be checked, apart from the read errors that the model reports. */
  readonly gaps: readonly string[]
}

const pdbResource = { group: 'policy', version: 'v1', resource: 'poddisruptionbudgets' }
/** For more namespaces, one watch of all Pods is cheaper. */
const maxNamespaceWatches = 20

export function isEvictedByDrain(pod: Target): boolean {
  return getSkipReason(pod, { deleteEmptyDir: true, deleteUnmanaged: true }) === null
}

/** An empty namespace means all namespaces. */
export function readPdbs({ sources }: ClusterModel, namespace: string): PdbState {
  const kind = 'PodDisruptionBudget'
  const list = sources.readKind(pdbResource.group, kind, { namespace })
  const all = itemsOf(list).map(object => ({
    kind,
    object,
    ref: toRef(pdbResource, namespaceOf(object), object.metadata.name),
  }))
  return { all, pendingPods: [], listError: getListError(list)?.message ?? null }
}

/** Finds the PodDisruptionBudgets that deny an eviction now. */
export function* findBlockingPdbs(model: ClusterModel, scope: string): Steps<DrainReport> {
  const state = readPdbs(model, scope)
  const pdbsByNamespace = Map.groupBy(state.all, ({ ref }) => ref.namespace)
  const podsByNamespace = Map.groupBy(model.graph.ofKind(podKind), ({ namespace }) => namespace)
  const { mayLackCrds, assumeComplete } = model.sources.servedApis
  const reasons = new Map<Target, string>()
  const gaps = new Set<string>()
  if (pdbsByNamespace.size > maxNamespaceWatches) model.require(podKind, '')
  for (const [namespace, all] of pdbsByNamespace) {
    if (model.require(podKind, namespace) === 'loading') continue
    const pods = podsByNamespace.get(namespace) ?? []
    // Only Pods that were exported from an API server have a creation time.
    const isExported = pods.length > 0 && pods.every(({ created }) => created > 0)
    if (mayLackCrds && !assumeComplete && !isExported) gaps.add('The snapshot may not include all pods.')
    const pdbsByPod = new Map<GraphResource, Target[]>()
    for (const pdb of all) {
      yield
      const selector = selectorAt(pdb.object, 'spec', 'selector')
      for (const resource of selector === null ? [] : model.graph.select(namespace, selector))
        getOrCreate(pdbsByPod, resource, () => []).push(pdb)
    }
    for (const resource of pods.filter(pod => pdbsByPod.has(pod)).sort(byId)) {
      yield
      const pod = toPodOutline(resource)
      const verdict = evaluateEviction(pod, { ...state, all: pdbsByPod.get(resource) ?? [] })
      if (verdict.type === 'allowed' || !isEvictedByDrain(pod)) continue
      for (const pdb of verdict.pdbs)
        if (pdb.object.status === undefined)
          gaps.add(`PodDisruptionBudget ${namespace}/${pdb.ref.name} has no status.`)
        else reasons.set(pdb, `Blocks the eviction of Pod ${pod.ref.name}. ${verdict.text}`)
    }
  }
  const blockers = [...reasons].map(([{ kind, ref }, reason]) => ({
    object: { kind, ref, namespace: ref.namespace, name: ref.name },
    reason,
  }))
  return {
    blockers: blockers.sort((a, b) => idOfObject(a.object).localeCompare(idOfObject(b.object))),
    gaps: [...gaps],
  }
}
