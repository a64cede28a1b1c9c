import { at, type KubeObject, listOf } from '#shared/kube/index.ts'
import { text } from '../tables/index.ts'
import { type Cluster, hasEnded, isGoing, places } from './cluster.ts'
import { withoutFinalizer } from './garbage.ts'

/** Removes protection finalizers from unused PVCs and unbound volumes, and applies reclaim policies. */
export function tendStorage(cluster: Cluster): void {
  const { store } = cluster
  for (const claim of store.collection(places.claims).list().filter(isGoing))
    if (
      !store
        .collection(places.pods)
        .list(claim.metadata.namespace)
        .some(pod => uses(pod, claim))
    )
      cluster.update(places.claims, withoutFinalizer(claim, 'kubernetes.io/pvc-protection'))
  for (const volume of [...store.collection(places.volumes).list()]) {
    const claimed = (field: string): string => text(at(volume, 'spec', 'claimRef', field))
    if (store.get(places.claims, claimed('namespace'), claimed('name'))?.metadata.uid === claimed('uid'))
      continue
    if (isGoing(volume))
      cluster.update(places.volumes, withoutFinalizer(volume, 'kubernetes.io/pv-protection'))
    else if (claimed('uid') === '') continue
    else if (at(volume, 'spec', 'persistentVolumeReclaimPolicy') === 'Delete')
      cluster.delete(places.volumes, volume)
    else cluster.setStatus(places.volumes, volume, { phase: 'Released' })
  }
}

function uses(pod: KubeObject, claim: KubeObject): boolean {
  return (
    !hasEnded(pod) &&
    listOf(at(pod, 'spec', 'volumes')).some(
      volume => at(volume, 'persistentVolumeClaim', 'claimName') === claim.metadata.name,
    )
  )
}
