/** The objects that the control plane deletes, or creates again, after a write. */

import {
  commonKinds,
  type GraphResource,
  internKind,
  type Link,
  linkByName,
  namespaceKind,
  podKind,
} from '#main/cluster/model/index.ts'
import { mirrorAnnotation } from '#shared/apiserver/eviction/filters.ts'
import { isBuiltInGroup, kindOf, kinds, routeKinds, workloadKinds } from '#shared/kinds/index.ts'
import { apiVersionOf, at, fieldsOf, isEqual, listAt } from '#shared/kube/index.ts'
import { getCrdResources, type ObjectChange } from '#shared/overlay/index.ts'
import { cordonTaint, isEvictedByTaint } from '#shared/scheduling/index.ts'
import { type ClusterSide, changedObject } from './clusterSide.ts'
import { isActivePod, isControllerKind, outlineOf } from './workloads.ts'

const cascadeKinds = [...commonKinds, ...routeKinds, kinds.endpointSlice].map(internKind)
const ownedKinds = [...workloadKinds, kinds.configMap, kinds.secret, kinds.serviceAccount, kinds.volumeClaim]

export function toDeletion({ info, namespace, name, uid }: GraphResource): ObjectChange {
  return {
    before: { apiVersion: apiVersionOf(info), kind: info.kind, metadata: { namespace, name, uid } },
    after: null,
  }
}

export function toEviction(pod: GraphResource): ObjectChange {
  return { ...toDeletion(pod), removal: 'evict' }
}

/** Whether the control plane recreates the deleted object at once. */
export function isUndoneDeletion({ before, after }: ObjectChange): boolean {
  if (before === null || after !== null) return false
  const { name, labels, annotations } = before.metadata
  return (
    isBuiltInObject({ kind: internKind(kindOf(before)), name }) ||
    annotations?.[mirrorAnnotation] !== undefined ||
    labels?.['endpointslice.kubernetes.io/managed-by'] === 'endpointslice-controller.k8s.io'
  )
}

/** Whether every namespace gets this object. */
export function isBuiltInObject({ kind, name }: Pick<Link, 'kind' | 'name'>): boolean {
  return (
    (kind.key === '/ServiceAccount' && name === 'default') ||
    (kind.key === '/ConfigMap' && name === 'kube-root-ca.crt')
  )
}

export function findPodsOnNode({ model }: ClusterSide, name: string): readonly GraphResource[] {
  return model.findReferrers(linkByName(model, kinds.node, '', name), podKind).resources.filter(isActivePod)
}

/** The dependents of deleted objects and the Pods that new taints evict, each with the change that removes it. */
export function findCascade(
  cluster: ClusterSide,
  changes: readonly ObjectChange[],
): ReadonlyMap<GraphResource, ObjectChange> {
  const { graph } = cluster.model
  const removed = new Map<GraphResource, ObjectChange>()
  const deletions = changes.filter(({ after, removal }) => after === null && removal !== 'orphan')
  const goneIds = new Set(deletions.map(change => cluster.linkTo(changedObject(change)).id))
  const removeDependents = ({ id, kind, namespace }: Link | GraphResource, change: ObjectChange): void => {
    if (!isBuiltInGroup(kind.group)) {
      cluster.context.loadNamespaces([namespace])
      for (const owned of ownedKinds) cluster.resources(owned, namespace)
    }
    const workload = isControllerKind(kind) ? graph.get(id) : undefined
    if (workload !== undefined) cluster.requirePods(workload)
    // The garbage collector keeps an object while it has another owner.
    for (const dependent of graph.dependentsOf(id))
      if (dependent.owners.every(owner => goneIds.has(owner.id))) remove(dependent, change)
  }
  const remove = (resource: GraphResource, change: ObjectChange): void => {
    if (goneIds.has(resource.id)) return
    goneIds.add(resource.id)
    removed.set(resource, change)
    removeDependents(resource, change)
  }
  for (const change of changes) {
    const contents = findContents(cluster, change)
    cluster.context.loadNamespaces(contents.map(({ namespace }) => namespace))
    for (const resource of contents) remove(resource, change)
  }
  for (const change of deletions) removeDependents(cluster.linkTo(changedObject(change)), change)
  return removed
}

function findContents(cluster: ClusterSide, { before, after }: ObjectChange): readonly GraphResource[] {
  if (before === null) return []
  const { kind, name } = cluster.linkTo(before)
  if (kind.key === '/Node') {
    if (after === null) return findPodsOnNode(cluster, name)
    const oldTaints = listAt(before, 'spec', 'taints')
    return listAt(after, 'spec', 'taints')
      .filter(taint => !oldTaints.some(old => isEqual(old, taint)))
      .flatMap(taint =>
        findPodsOnNode(cluster, name).filter(
          pod => !pod.pod?.isMirror && isEvictedByTaint(outlineOf(pod), taint),
        ),
      )
  }
  if (after !== null) return []
  if (kind === namespaceKind)
    return cascadeKinds
      .filter(item => cluster.model.findKind(item.group, item.kind)?.namespaced)
      .flatMap(item => cluster.resources(item, name))
  return getCrdResources(before)
    .slice(0, 1)
    .flatMap(info => cluster.resources(info, ''))
}

/** The node controller keeps this taint in step with `spec.unschedulable`. */
export function withCordonTaint(change: ObjectChange): ObjectChange {
  const { after } = change
  if (after?.kind !== 'Node' || after.apiVersion !== 'v1') return change
  const others = listAt(after, 'spec', 'taints').filter(taint => at(taint, 'key') !== cordonTaint.key)
  const taints = at(after, 'spec', 'unschedulable') === true ? [...others, cordonTaint] : others
  return { ...change, after: { ...after, spec: { ...fieldsOf(after.spec), taints } } }
}
