import { mirrorAnnotation } from '#shared/apiserver/eviction/filters.ts'
import { apiVersionOf, type Target } from '#shared/kube/index.ts'
import { type GraphResource, nodeNameOf, refOf } from './graphResource.ts'

/** Rebuilds the part of a Pod that eviction, scheduling and quota rules read, so that whole Pods need not stay in memory. */
export function toPodOutline(resource: GraphResource): Target {
  const { namespace, name, uid, labels, owners, symptom, pod } = resource
  const ownerReferences = owners.slice(0, 1).map(owner => ({
    apiVersion: apiVersionOf({ group: owner.kind.group, version: 'v1' }),
    kind: owner.kind.kind,
    name: owner.name,
    uid: owner.uid,
    controller: pod?.hasController === true,
  }))
  const metadata = {
    namespace,
    name,
    uid,
    labels,
    ownerReferences,
    ...(pod?.isMirror && { annotations: { [mirrorAnnotation]: '' } }),
    ...(symptom?.type === 'deleting' && { deletionTimestamp: new Date(symptom.since).toISOString() }),
  }
  const status = {
    phase: pod?.phase,
    conditions: [{ type: 'Ready', status: pod?.isReady ? 'True' : 'False' }],
  }
  const spec = { ...pod?.spec, nodeName: nodeNameOf(resource) }
  return {
    kind: 'Pod',
    ref: refOf(resource),
    object: { apiVersion: 'v1', kind: 'Pod', metadata, spec, status },
  }
}
