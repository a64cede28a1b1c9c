import type { ClusterState } from '#shared/apiserver/request/types.ts'
import { getOrCreate } from '#shared/async/index.ts'
import { getListError, itemsOf, type KubeObject, type ObjectListState, textAt } from '#shared/kube/index.ts'
import { skippedSecretsNote } from './background.ts'
import { admissionKindQuery } from './clusterState.ts'

const unreadSecrets: ObjectListState = {
  state: 'unreadable',
  error: { kind: 'invalid', message: skippedSecretsNote },
}

const indexes = new WeakMap<ObjectListState, ReadonlyMap<string, readonly KubeObject[]>>()

/** The cluster as a background audit reads it: no Secrets, and one list instead of a watch for each Namespace. */
export function toBackgroundState(cluster: ClusterState, onSkipSecrets: () => void): ClusterState {
  const objects: ClusterState['objects'] = query => {
    if (query.kind === 'Secret' && query.group === '') {
      onSkipSecrets()
      return unreadSecrets
    }
    if (query.kind !== 'Namespace' || query.group !== '' || query.name === '') return cluster.objects(query)
    const all = cluster.objects({ ...query, name: '' })
    if (all.state === 'loading') return all
    if (all.state !== 'known' || getListError(all) !== null) return cluster.objects(query)
    const index = getOrCreate(indexes, all, () => Map.groupBy(all.items, ({ metadata }) => metadata.name))
    return { state: 'known', staleSince: all.staleSince, items: index.get(query.name) ?? [] }
  }
  return { ...cluster, objects }
}

/** Selects the policies that can have violations, so that no objects are listed for the others. */
export function createBoundPolicyFilter(cluster: ClusterState): (policy: KubeObject) => boolean {
  const bindings = cluster.objects(admissionKindQuery('ValidatingAdmissionPolicyBinding'))
  const names = new Set(itemsOf(bindings).map(binding => textAt(binding, 'spec', 'policyName')))
  return ({ kind, metadata }) => kind === 'ValidatingAdmissionPolicy' && names.has(metadata.name)
}
