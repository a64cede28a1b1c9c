import { PolicyCache } from '#shared/admission/evaluation/compiled.ts'
import { decodeMutated } from '#shared/admission/evaluation/versions.ts'
import type { ClusterState } from '#shared/apiserver/request/types.ts'
import { mainOwner } from '#shared/kinds/index.ts'
import { itemsOf, type KubeObject, objectOf, withImplicitGroups } from '#shared/kube/index.ts'
import type { Subject } from '#shared/rbac/request.ts'
import { createAuditRequest } from '../audit/auditor.ts'
import { createPodOwner, predictNextPod } from '../audit/nextPod.ts'
import { isWorkloadKind } from '../audit/owners.ts'
import type { Exemption } from './types.ts'

/** An ordinary user, because many policies skip administrators. */
export const exemptUser: Subject = withImplicitGroups('gatehouse')

/** The Pods of one workload rarely differ. */
const maxStoredPods = 3

/** The workload and what its controller creates. An exception must lift what any of them violates. */
export function listExemptObjects(
  { workload: manifest, info, namespace, limits }: Exemption,
  cluster: ClusterState,
): readonly KubeObject[] {
  const object = { ...manifest, metadata: { ...manifest.metadata, ...(namespace && { namespace }) } }
  const decoded = decodeMutated(
    objectOf(object),
    createAuditRequest(object, info, 'CREATE', exemptUser),
    cluster,
  )
  const workload = decoded.type === 'decoded' ? { ...object, ...decoded.object } : object
  if (!isWorkloadKind(workload.kind)) return [workload]
  const storedPods = findStoredPods(workload, cluster).slice(0, maxStoredPods)
  const next = predictNextPod(workload, cluster, { ...limits, policyCache: new PolicyCache() })
  return [workload, ...createPodOwner(workload), ...storedPods, ...(next === null ? [] : [next.pod])]
}

/** Only stored Pods show what mutating webhooks add. */
function findStoredPods(workload: KubeObject, cluster: ClusterState): readonly KubeObject[] {
  const { namespace = '' } = workload.metadata
  const findOwned = (owners: readonly KubeObject[], group: string, kind: string): readonly KubeObject[] =>
    itemsOf(cluster.objects({ group, version: '', kind, namespace, name: '' })).filter(item => {
      const owner = mainOwner(item)
      return owners.some(({ kind, metadata }) => kind === owner?.kind.kind && metadata.name === owner.name)
    })
  if (workload.kind === 'Deployment') return findOwned(findOwned([workload], 'apps', 'ReplicaSet'), '', 'Pod')
  return findOwned(
    workload.kind === 'CronJob' ? findOwned([workload], 'batch', 'Job') : [workload],
    '',
    'Pod',
  )
}
