import type { AdmissionQuestion } from '#main/cluster/forecast/index.ts'
import { readEngines } from '#shared/admission/engines/engine.ts'
import { createStubWebhooks } from '#shared/admission/engines/stubWebhooks.ts'
import { createDefaultServiceAccount } from '#shared/admission/trace/controlPlaneDefaults.ts'
import type { ClusterState } from '#shared/apiserver/request/types.ts'
import { getOrCreate } from '#shared/async/index.ts'
import {
  at,
  isEqual,
  itemsOf,
  type KubeObject,
  listAt,
  type ObjectListState,
  type ObjectQuery,
  resourceKey,
} from '#shared/kube/index.ts'
import { addCrdResources, getCrdResources, type Overlay } from '#shared/overlay/index.ts'
import { overlayCluster } from '#shared/policy/audit/clusterState.ts'
import { isEngineObject, withEngineKinds } from '#shared/policy/audit/engines.ts'
import { withAssumedPermissions } from '#shared/policy/audit/requester.ts'
import { withSharedLists } from '#shared/policy/audit/sharedLists.ts'
import { objectQueryKey } from '../trace/keys.ts'

export type ClusterSides = Readonly<Record<AdmissionQuestion['side'], ClusterState>>

/** The cluster as the traces of one job read it, without and with the plan. */
export function createSides(cluster: ClusterState, plan: Overlay, isClusterWide: boolean): ClusterSides {
  // A snapshot that is assumed to be complete supplies a missing Namespace only by name.
  const shared = withSharedLists(cluster, isClusterWide && !cluster.servedApis.assumeComplete)
  return { before: withAssumptions(shared), after: withAssumptions(withPlan(shared, plan)) }
}

function withAssumptions(cluster: ClusterState): ClusterState {
  const lists = new Map<string, ObjectListState>()
  const read = (query: ObjectQuery): ObjectListState => {
    const { group, kind, namespace, name } = query
    if (group === '' && kind === 'ResourceQuota') return { state: 'known', staleSince: null, items: [] }
    const list = cluster.objects(query)
    const isDefaultAccount = group === '' && kind === 'ServiceAccount' && name === 'default'
    // The control plane creates it in a new namespace, and again after a deletion.
    return isDefaultAccount && list.state === 'known' && list.items.length === 0
      ? { ...list, items: [createDefaultServiceAccount(namespace)] }
      : list
  }
  return {
    ...withAssumedPermissions(cluster),
    objects: query => getOrCreate(lists, objectQueryKey(query), () => read(query)),
  }
}

function withPlan(cluster: ClusterState, plan: Overlay): ClusterState {
  const objects = plan.getObjects([], 'after')
  const replaced = new Set(plan.getObjects([], 'before').flatMap(getCrdResources).map(resourceKey))
  const served = cluster.servedApis.resources
  const resources = addCrdResources(
    replaced.size === 0 ? served : served.filter(info => !replaced.has(resourceKey(info))),
    objects.flatMap(getCrdResources),
  )
  const extended = withEngineKinds({ ...cluster, servedApis: { ...cluster.servedApis, resources } }, objects)
  const planned = overlayCluster(extended, plan, { keepPlanned: true })
  const changesKyverno = objects.some(
    object => isEngineObject(object) && object.apiVersion.includes('kyverno'),
  )
  return changesKyverno ? withKyvernoRules(planned) : planned
}

/** A planned MutatingPolicy has no webhook yet, and the `mutate` rules of a ClusterPolicy are not evaluated. */
export function describeUnappliedMutations({ changes }: Overlay): readonly string[] {
  const listRules = (policy: KubeObject | null): readonly unknown[] =>
    policy?.kind.endsWith('MutatingPolicy')
      ? [at(policy, 'spec', 'matchConstraints')]
      : listAt(policy, 'spec', 'rules').filter(rule => at(rule, 'mutate'))
  return changes.flatMap(({ before, after }) =>
    after?.apiVersion.includes('kyverno.io/') && !isEqual(listRules(before), listRules(after))
      ? `New Pods were checked without the planned mutations of ${after.kind} ${after.metadata.name}.`
      : [],
  )
}

/** Kyverno adds the rules of a policy to its webhooks only after the policy is stored. */
function withKyvernoRules(cluster: ClusterState): ClusterState {
  return {
    ...cluster,
    objects: query => {
      const list = cluster.objects(query)
      if (query.kind !== 'ValidatingWebhookConfiguration' || list.state !== 'known') return list
      if (!itemsOf(list).some(({ metadata }) => metadata.name.includes('kyverno'))) return list
      const installations = readEngines(cluster).installations.filter(({ engine }) => engine === 'kyverno')
      const stubs = createStubWebhooks(installations).filter(({ kind }) => kind === query.kind)
      return { ...list, items: [...list.items, ...stubs] }
    },
  }
}
