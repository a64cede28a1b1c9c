/** How each kind of workload counts, names and replaces its Pods. Source: kubernetes, pkg/controller. */

import { type GraphResource, nodeNameOf } from '#main/cluster/model/index.ts'
import { kinds } from '#shared/kinds/index.ts'
import {
  at,
  fieldsOf,
  type KubeObject,
  listAt,
  numberAt,
  objectsAt,
  scaleCount,
  textAt,
} from '#shared/kube/index.ts'
import {
  matchesNodeAffinity,
  requiredField,
  selectNodeByName,
  tolerates,
  toleratesNode,
} from '#shared/scheduling/index.ts'
import type { ClusterSide } from './clusterSide.ts'
import { isServingPod, type Workload } from './workloads.ts'

export interface Strategy {
  readonly desired: number
  readonly maxSurge: number
  readonly maxUnavailable: number
  /** The Pods that count toward `desired`, in the order in which they are replaced. */
  readonly members: readonly GraphResource[]
  /** The Pods that the controller deletes without a replacement. */
  readonly surplus: readonly GraphResource[]
  /** Whether a new template replaces the Pod. */
  isUpdated(pod: GraphResource): boolean
  /** Adapts the next Pod to the first ordinal or node that none of these Pods has. */
  createPod(others: readonly KubeObject[]): KubeObject
}

export function getStrategy(cluster: ClusterSide, workload: Workload, next: KubeObject): Strategy {
  const { object, resource, pods } = workload
  const desired = getDesiredCount(object)
  // A controller deletes unready Pods first.
  const sorted = pods.toSorted((a, b) => Number(isServingPod(a)) - Number(isServingPod(b)))
  const surplusCount = object.kind === 'Job' && desired > 0 ? 0 : Math.max(0, pods.length - desired)
  const ownerReferences = [
    {
      apiVersion: object.apiVersion,
      kind: object.kind,
      name: resource.name,
      uid: resource.uid,
      controller: true,
    },
  ]
  const pod = { ...next, metadata: { ...next.metadata, namespace: resource.namespace, ownerReferences } }
  let serial = 0
  const base: Strategy = {
    desired,
    maxSurge: 0,
    maxUnavailable: 1,
    members: sorted.slice(surplusCount),
    surplus: sorted.slice(0, surplusCount),
    isUpdated: () => false,
    createPod: () => withName(pod, `${resource.name}-next-${object.kind.toLowerCase()}-${serial++}`),
  }
  switch (object.kind) {
    case 'Deployment':
      return { ...base, ...getDeploymentStrategy(object, desired) }
    case 'StatefulSet':
      return { ...base, ...getStatefulSetStrategy(workload, pod, desired) }
    case 'DaemonSet':
      return { ...base, ...getDaemonSetStrategy(cluster, workload, pod) }
    default:
      return base
  }
}

/** A Job makes progress with one Pod, and a CronJob needs one for its next run. */
export function getDesiredCount({ kind, spec }: KubeObject): number {
  if (kind !== 'Job' && kind !== 'CronJob') return numberAt(spec, 'replicas') ?? 1
  const jobSpec = at(spec, 'jobTemplate', 'spec') ?? spec
  return at(spec, 'suspend') ||
    at(jobSpec, 'suspend') ||
    at(jobSpec, 'parallelism') === 0 ||
    at(jobSpec, 'completions') === 0
    ? 0
    : 1
}

function withName(pod: KubeObject, name: string): KubeObject {
  return { ...pod, metadata: { ...pod.metadata, name } }
}

function getDeploymentStrategy({ spec }: KubeObject, desired: number): Partial<Strategy> {
  if (at(spec, 'paused') === true) return {}
  if (at(spec, 'strategy', 'type') === 'Recreate') return { maxUnavailable: desired, isUpdated: () => true }
  const limits = at(spec, 'strategy', 'rollingUpdate')
  const maxSurge = scaleCount(at(limits, 'maxSurge') ?? '25%', desired, Math.ceil)
  const maxUnavailable = scaleCount(at(limits, 'maxUnavailable') ?? '25%', desired, Math.floor)
  return {
    maxSurge,
    maxUnavailable: maxSurge + maxUnavailable === 0 ? 1 : maxUnavailable,
    isUpdated: () => true,
  }
}

function getStatefulSetStrategy(
  { object: { spec }, resource, pods }: Workload,
  pod: KubeObject,
  desired: number,
): Partial<Strategy> {
  const start = numberAt(spec, 'ordinals', 'start') ?? 0
  const indexOf = ({ name }: { readonly name: string }): number =>
    Number(name.slice(resource.name.length + 1)) - start
  const isMember = (item: GraphResource): boolean => indexOf(item) >= 0 && indexOf(item) < desired
  const limits = at(spec, 'updateStrategy', 'rollingUpdate')
  const claimNames = listAt(spec, 'volumeClaimTemplates').map(claim => at(claim, 'metadata', 'name'))
  return {
    maxUnavailable: Math.max(1, scaleCount(at(limits, 'maxUnavailable'), desired, Math.floor)),
    members: pods.filter(isMember).sort((a, b) => indexOf(b) - indexOf(a)),
    surplus: pods.filter(item => !isMember(item)),
    isUpdated: item =>
      at(spec, 'updateStrategy', 'type') !== 'OnDelete' &&
      indexOf(item) >= (numberAt(limits, 'partition') ?? 0),
    createPod(others) {
      const used = new Set(others.map(({ metadata }) => indexOf(metadata)))
      let index = 0
      while (used.has(index)) index++
      const name = `${resource.name}-${start + index}`
      const labels = {
        ...pod.metadata.labels,
        'statefulset.kubernetes.io/pod-name': name,
        'apps.kubernetes.io/pod-index': String(start + index),
      }
      const volumes = objectsAt(pod, 'spec', 'volumes').map(volume =>
        claimNames.includes(volume.name)
          ? { ...volume, persistentVolumeClaim: { claimName: `${volume.name}-${name}` } }
          : volume,
      )
      return { ...pod, metadata: { ...pod.metadata, name, labels }, spec: { ...fieldsOf(pod.spec), volumes } }
    },
  }
}

function getDaemonSetStrategy(
  cluster: ClusterSide,
  { object: { spec }, resource, pods }: Workload,
  pod: KubeObject,
): Partial<Strategy> {
  const nodes = [...cluster.objects(kinds.node, '').values()]
  const template = at(spec, 'template')
  const keeping = nodes.filter(
    node =>
      matchesNodeAffinity(template, node) &&
      ['', node.metadata.name].includes(textAt(template, 'spec', 'nodeName')) &&
      listAt(node, 'spec', 'taints').every(
        taint => at(taint, 'effect') !== 'NoExecute' || tolerates(pod, taint),
      ),
  )
  const toNames = (items: readonly KubeObject[]): readonly string[] =>
    items.map(({ metadata }) => metadata.name)
  // Without nodes, assume that the DaemonSet stays where it is, or that a new one gets one Pod.
  const assumed =
    pods.length === 0 && cluster.context.findChange(resource.id)?.before === null
      ? ['']
      : pods.map(nodeNameOf)
  const current = nodes.length === 0 ? assumed : []
  const kept = new Set([...current, ...toNames(keeping)])
  const eligible = new Set([
    ...current,
    ...toNames(keeping.filter(node => toleratesNode(pod, node) && !isUnreachable(node))),
  ])
  const limits = at(spec, 'updateStrategy', 'rollingUpdate')
  const maxSurge = scaleCount(at(limits, 'maxSurge'), eligible.size, Math.ceil)
  return {
    desired: eligible.size,
    maxSurge,
    maxUnavailable:
      maxSurge > 0 ? 0 : Math.max(1, scaleCount(at(limits, 'maxUnavailable'), eligible.size, Math.ceil)),
    members: pods.filter(item => eligible.has(nodeNameOf(item))),
    surplus: pods.filter(item => !kept.has(nodeNameOf(item))),
    isUpdated: () => at(spec, 'updateStrategy', 'type') !== 'OnDelete',
    createPod(others) {
      const used = new Set(others.map(item => textAt(item, 'spec', 'nodeName')))
      // A surge Pod goes beside the Pod that is replaced next.
      const node = [...eligible].find(name => !used.has(name)) ?? textAt(others[0], 'spec', 'nodeName')
      const nodeAffinity = { [requiredField]: selectNodeByName(node) }
      const affinity = { ...fieldsOf(at(pod, 'spec', 'affinity')), nodeAffinity }
      return {
        ...withName(pod, `${resource.name}-next-${node}-${others.length}`),
        spec: { ...fieldsOf(pod.spec), affinity },
      }
    },
  }
}

export const unreachableTaintKey = 'node.kubernetes.io/unreachable'

export function isUnreachable(node: KubeObject): boolean {
  return listAt(node, 'spec', 'taints').some(taint => at(taint, 'key') === unreachableTaintKey)
}
