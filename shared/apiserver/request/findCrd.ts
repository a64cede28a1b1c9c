import type { GroupVersionResource } from '#shared/cel/kubernetes/index.ts'
import { identityOf, itemsOf, type KubeObject } from '#shared/kube/index.ts'
import type { ClusterState } from './types.ts'

export interface CrdLookup {
  /** The CRD's name. */
  readonly name: string
  readonly crd: KubeObject | undefined
  /** True if the CRD definitely does not exist, which means that an aggregated API serves the resource. */
  readonly isAbsent: boolean
  /** Why the lookup was inconclusive. Empty otherwise. */
  readonly reason: string
}

export function findCrd(
  resource: Pick<GroupVersionResource, 'group' | 'resource'>,
  cluster: ClusterState,
): CrdLookup {
  const name = `${resource.resource}.${resource.group}`
  const result = cluster.objects({
    group: 'apiextensions.k8s.io',
    version: 'v1',
    kind: 'CustomResourceDefinition',
    namespace: '',
    name,
  })
  const crd = itemsOf(result).find(item => identityOf(item).name === name)
  if (crd !== undefined) return { name, crd, isAbsent: false, reason: '' }
  const isAbsent = result.state === 'known' && result.partialError === undefined
  const status = result.state === 'loading' ? 'is still loading' : 'could not be loaded'
  const reason = isAbsent ? '' : `CRD ${name} ${status}`
  return { name, crd, isAbsent, reason }
}
