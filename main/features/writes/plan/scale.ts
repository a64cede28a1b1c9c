import type { ApiClient } from '#main/cluster/api/index.ts'
import { getOrCreate } from '#shared/async/index.ts'
import { isAppError, isCanceled } from '#shared/errors/index.ts'
import { crdRef } from '#shared/kinds/index.ts'
import { type KubeObject, listAt, numberAt, type Resource, resourceKey, textAt } from '#shared/kube/index.ts'
import { setField } from '#shared/policy/rollout/objects.ts'

type ReplicasPath = readonly string[]

/** Finds the field that a resource's scale subresource writes. Returns null if its CRD cannot be read. */
export type ReplicasPathLookup = (resource: Resource) => Promise<ReplicasPath | null>

/** Reads each CRD once. */
export function createReplicasPathLookup(api: ApiClient, signal: AbortSignal): ReplicasPathLookup {
  const paths = new Map<string, Promise<ReplicasPath | null>>()
  return resource => getOrCreate(paths, resourceKey(resource), () => readReplicasPath(api, resource, signal))
}

async function readReplicasPath(
  api: ApiClient,
  { group, version, resource }: Resource,
  signal: AbortSignal,
): Promise<ReplicasPath | null> {
  if (group === '' || group === 'apps') return ['spec', 'replicas']
  // Only the prediction needs the CRD, so a failure must not prevent scaling.
  const crd = await api
    .get(crdRef(`${resource}.${group}`), signal)
    .catch(error => (isAppError(error) && !isCanceled(error) ? null : Promise.reject(error)))
  const served = listAt(crd, 'spec', 'versions').find(item => textAt(item, 'name') === version)
  const path = textAt(served, 'subresources', 'scale', 'specReplicasPath')
  return path === '' ? null : path.split('.').slice(1)
}

/** Returns the workload that the API server stores when it accepts `scale`. */
export function applyScale(workload: KubeObject, path: ReplicasPath, scale: KubeObject): KubeObject {
  // A Scale omits `replicas` when it is 0.
  const replicas = numberAt(scale, 'spec', 'replicas') ?? 0
  if (numberAt(workload, ...path) === replicas) return workload
  const metadata = { ...workload.metadata, generation: (workload.metadata.generation ?? 0) + 1 }
  return setField({ ...workload, metadata }, path, replicas)
}
