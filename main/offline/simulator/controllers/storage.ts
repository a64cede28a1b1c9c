import { at, type KubeObject, listAt } from '#shared/kube/index.ts'
import { toText } from '../tables/index.ts'
import { type ControllerClient, isPodFinished, isTerminating, resourceTypes } from './controllerClient.ts'
import { withoutFinalizer } from './garbageCollector.ts'

/** Removes protection finalizers from unused PVCs and unbound volumes, and applies reclaim policies. */
export function reconcileStorage(cluster: ControllerClient): void {
  const { store } = cluster
  for (const claim of store.list(resourceTypes.claims).filter(isTerminating))
    if (!store.list(resourceTypes.pods, claim.metadata.namespace).some(pod => usesClaim(pod, claim)))
      cluster.update(resourceTypes.claims, withoutFinalizer(claim, 'kubernetes.io/pvc-protection'))
  for (const volume of [...store.list(resourceTypes.volumes)]) {
    const claimRefField = (field: string): string => toText(at(volume, 'spec', 'claimRef', field))
    const claim = store.get(resourceTypes.claims, claimRefField('namespace'), claimRefField('name'))
    if (claim?.metadata.uid === claimRefField('uid')) continue
    if (isTerminating(volume))
      cluster.update(resourceTypes.volumes, withoutFinalizer(volume, 'kubernetes.io/pv-protection'))
    else if (claimRefField('uid') === '') continue
    else if (at(volume, 'spec', 'persistentVolumeReclaimPolicy') === 'Delete')
      cluster.delete(resourceTypes.volumes, volume)
    else cluster.setStatus(resourceTypes.volumes, volume, { phase: 'Released' })
  }
}

function usesClaim(pod: KubeObject, claim: KubeObject): boolean {
  if (isPodFinished(pod)) return false
  const volumes = listAt(pod, 'spec', 'volumes')
  return volumes.some(volume => at(volume, 'persistentVolumeClaim', 'claimName') === claim.metadata.name)
}
