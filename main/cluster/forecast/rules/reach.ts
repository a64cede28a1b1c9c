/** Finds the workloads whose next Pod a change can affect. */

import { type GraphResource, internKind, type Link } from '#main/cluster/model/index.ts'
import { bindingParamReferences, isBuiltInGroup, kindInfo } from '#shared/kinds/index.ts'
import { isEqual, type KubeObject, textAt } from '#shared/kube/index.ts'
import type { ObjectChange } from '#shared/overlay/index.ts'
import { admissionGroup } from '#shared/policy/audit/clusterState.ts'
import { findAffectedKinds } from './admissionReach.ts'
import { type ClusterSide, changedObject, hasFieldChanged } from './clusterSide.ts'
import { dataOf } from './references.ts'
import { findPodsOnNode } from './removals.ts'
import { findController, hasOwnTemplate, isActivePod, isControllerKind, listWorkloads } from './workloads.ts'

export const engineGroupPattern = /(^|\.)(kyverno\.io|gatekeeper\.sh)$/
const clusterWideKinds = new Set([
  'scheduling.k8s.io/PriorityClass',
  'node.k8s.io/RuntimeClass',
  'storage.k8s.io/StorageClass',
])
/** These may have no Pod on a node today, and still need it. */
const nodeDependentKinds = [
  { group: 'apps', kind: 'DaemonSet' },
  { group: 'batch', kind: 'CronJob' },
]

export function findReachedWorkloads(cluster: ClusterSide, change: ObjectChange): readonly GraphResource[] {
  const object = changedObject(change)
  const link = cluster.linkTo(object)
  const { kind, namespace, name } = link
  if (isControllerKind(kind)) return [cluster.model.graph.get(link.id) ?? []].flat().filter(hasOwnTemplate)
  if (kind.group === admissionGroup) return findAdmittedWorkloads(cluster, change)
  if (engineGroupPattern.test(kind.group) || clusterWideKinds.has(kind.key)) return listWorkloads(cluster, '')
  switch (kind.key) {
    case '/Namespace':
      return listWorkloads(cluster, name)
    // Pods also use ServiceAccounts and claims that their template does not name.
    case '/ServiceAccount':
    case '/PersistentVolumeClaim':
    case '/ResourceQuota':
    case '/LimitRange':
      return listWorkloads(cluster, namespace)
    case '/PersistentVolume':
      return listWorkloads(cluster, textAt(object, 'spec', 'claimRef', 'namespace'))
    case '/Node':
      return hasFieldChanged(change, 'spec') || hasFieldChanged(change, 'metadata', 'labels')
        ? findNodeWorkloads(cluster, name)
        : []
  }
  const { isUsedByPods } = kindInfo(kind)
  const scopes = isUsedByPods || !isBuiltInGroup(kind.group) ? findParameterScopes(cluster, link) : []
  if (scopes.length > 0) return listWorkloads(cluster, scopes.includes('') ? '' : namespace)
  if (!isUsedByPods) return []
  const workloads = listWorkloads(cluster, namespace)
  // New values cannot keep a Pod from starting.
  const keysOf = (item: KubeObject | null): unknown => item && Object.keys(dataOf(item)).sort()
  if (isEqual(keysOf(change.before), keysOf(change.after))) return []
  // Running Pods also show the references that webhooks inject.
  const users = new Set(
    [...cluster.model.graph.referrersOf(link)].map(item =>
      isActivePod(item) ? findController(cluster, item) : item,
    ),
  )
  return workloads.filter(workload => users.has(workload))
}

function findAdmittedWorkloads(cluster: ClusterSide, change: ObjectChange): readonly GraphResource[] {
  const kinds = findAffectedKinds(cluster, change)
  // Listing workloads also loads every Pod.
  if (!kinds.some(kind => cluster.resources(kind, '').length > 0)) return []
  return listWorkloads(cluster, '').filter(({ kind }) => kinds.includes(kind))
}

function findNodeWorkloads(cluster: ClusterSide, name: string): readonly GraphResource[] {
  const pods = [...findPodsOnNode(cluster, name), ...findPodsOnNode(cluster, '')]
  const others = nodeDependentKinds.flatMap(kind => cluster.resources(kind, ''))
  cluster.context.loadNamespaces([...pods, ...others].map(({ namespace }) => namespace))
  return [...pods.flatMap(pod => findController(cluster, pod) ?? []), ...others]
}

/** The namespaces in which the object may be a policy's parameter. An empty name means all. */
function findParameterScopes(cluster: ClusterSide, { kind, namespace, name }: Link): readonly string[] {
  return ['ValidatingAdmissionPolicy', 'MutatingAdmissionPolicy'].flatMap(policyKind => {
    const policies = cluster.objects({ group: admissionGroup, kind: policyKind }, '')
    return [...cluster.objects({ group: admissionGroup, kind: `${policyKind}Binding` }, '').values()]
      .flatMap(binding => {
        const policy = policies.get(textAt(binding, 'spec', 'policyName'))
        return policy === undefined ? [] : bindingParamReferences(binding, policy)
      })
      .filter(
        item =>
          internKind(item.kind) === kind &&
          ['', name].includes(item.name) &&
          ['', namespace].includes(item.namespace),
      )
      .map(item => (item.namespace === '' ? namespace : ''))
  })
}
