import { kindInfo, kindOf } from '#shared/kinds/index.ts'
import {
  at,
  type KubeObject,
  type Labels,
  listAt,
  numberAt,
  stringMapAt,
  textAt,
} from '#shared/kube/index.ts'
import { parseCidrBlock } from './addresses.ts'
import { portRange } from './ports.ts'
import { type Ranges, union, unionAll } from './ranges.ts'
import { type NetworkRef, refId, refOf } from './refs.ts'

export interface ContainerPort {
  readonly name: string
  readonly protocol: string
  readonly port: Ranges
}

export interface PodNetworkInfo {
  readonly labels: Labels
  readonly ports: readonly ContainerPort[]
  readonly isHostNetwork: boolean
  /** Empty if unknown. */
  readonly addresses: Ranges
  /** The addresses of the nodes that run the Pods. Empty if unknown. */
  readonly nodeAddresses: Ranges
  readonly isFinished: boolean
}

/** The Pod or workload fields needed for reachability, retained instead of whole objects. */
export interface WorkloadInfo {
  readonly ref: NetworkRef
  readonly owner: NetworkRef | null
  /** The Pod, or the template of a workload. */
  readonly pod: PodNetworkInfo
  /** The labels that distinguish the Pods of a StatefulSet or an indexed Job. */
  readonly replicaLabels?: readonly Labels[] | undefined
}

export function toWorkloadInfo(object: KubeObject): WorkloadInfo {
  const ref = refOf(object)
  const owners = listAt(object, 'metadata', 'ownerReferences').filter(
    owner => textAt(owner, 'kind') !== 'Node',
  )
  const owner = owners.find(entry => at(entry, 'controller') === true)
  const template = at(object, ...(kindInfo(kindOf(object)).podTemplate ?? []))
  const isFinished =
    ['Succeeded', 'Failed'].includes(textAt(template, 'status', 'phase')) ||
    listAt(object, 'status', 'conditions').some(
      entry => /^(Complete|Failed)$/.test(textAt(entry, 'type')) && at(entry, 'status') === 'True',
    )
  const containers = [
    ...listAt(template, 'spec', 'containers'),
    ...listAt(template, 'spec', 'initContainers'),
  ]
  const addressesAt = (field: string): Ranges => {
    const ips = listAt(template, 'status', `${field}s`).map(entry => textAt(entry, 'ip'))
    return unionAll([textAt(template, 'status', field), ...ips].map(entry => parseCidrBlock(entry) ?? []))
  }
  return {
    ref,
    owner:
      owner === undefined
        ? null
        : {
            apiVersion: textAt(owner, 'apiVersion'),
            kind: textAt(owner, 'kind') || ref.kind,
            namespace: ref.namespace,
            name: textAt(owner, 'name'),
          },
    pod: {
      labels: { ...getControllerLabels(object), ...stringMapAt(template, 'metadata', 'labels') },
      ports: containers.flatMap(container => listAt(container, 'ports').flatMap(readNamedPort)),
      isHostNetwork: at(template, 'spec', 'hostNetwork') === true,
      // A finished Pod's IP address may have been reassigned to another Pod.
      addresses: isFinished ? [] : addressesAt('podIP'),
      nodeAddresses: addressesAt('hostIP'),
      isFinished,
    },
    replicaLabels: getReplicaLabels(object),
  }
}

/** Returns the labels that controllers add to Pods. Generated values use an unmatchable placeholder. */
function getControllerLabels({ kind, metadata, spec }: KubeObject): Labels {
  const generated = '(generated)'
  if (kind === 'Deployment') return { 'pod-template-hash': generated }
  if (kind === 'StatefulSet' || kind === 'DaemonSet') return { 'controller-revision-hash': generated }
  if (!kind.endsWith('Job') || at(spec, 'manualSelector') === true) return {}
  const name = kind === 'Job' ? metadata.name : generated
  const legacyLabels = { 'job-name': name, 'controller-uid': generated }
  return {
    ...legacyLabels,
    'batch.kubernetes.io/job-name': name,
    'batch.kubernetes.io/controller-uid': generated,
  }
}

function getReplicaLabels({ kind, metadata, spec }: KubeObject): readonly Labels[] | undefined {
  if (kind !== 'StatefulSet' && at(spec, 'completionMode') !== 'Indexed') return undefined
  const length = Math.min(100, Math.max(1, numberAt(spec, 'replicas') ?? numberAt(spec, 'completions') ?? 1))
  return Array.from({ length }, (_, offset): Labels => {
    const index = String(offset + (numberAt(spec, 'ordinals', 'start') ?? 0))
    if (kind === 'Job') return { 'batch.kubernetes.io/job-completion-index': index }
    const name = `${metadata.name}-${index}`
    return { 'statefulset.kubernetes.io/pod-name': name, 'apps.kubernetes.io/pod-index': index }
  })
}

function readNamedPort(entry: unknown): readonly ContainerPort[] {
  const [name, protocol] = [textAt(entry, 'name'), textAt(entry, 'protocol') || 'TCP']
  const portNumber = at(entry, 'containerPort') ?? 0
  const port = portRange(protocol, portNumber, portNumber)
  return name === '' || port === null ? [] : [{ name, protocol, port }]
}

export interface GroupedWorkload {
  readonly ref: NetworkRef
  /** Pods that no selector distinguishes share one entry, so most workloads have only one. */
  readonly pods: readonly PodNetworkInfo[]
}

/**
 * Groups Pods under their topmost known owner. A workload without unfinished Pods is represented by its template.
 * @param labelKeys the label keys that any selector uses
 */
export function groupWorkloads(
  workloads: readonly WorkloadInfo[],
  labelKeys: ReadonlySet<string>,
): readonly GroupedWorkload[] {
  const byId = new Map(workloads.map(workload => [refId(workload.ref), workload]))
  const groups = new Map<string, { readonly ref: NetworkRef; readonly pods: Map<string, PodNetworkInfo> }>()
  const add = (ref: NetworkRef, pod: PodNetworkInfo): void => {
    const group = groups.get(refId(ref)) ?? { ref, pods: new Map<string, PodNetworkInfo>() }
    groups.set(refId(ref), group)
    const labels = Object.entries(pod.labels).filter(([key]) => labelKeys.has(key))
    const key = JSON.stringify([labels.sort(), portsKey(pod), pod.isHostNetwork, pod.isFinished])
    const { addresses = [], nodeAddresses = [] } = group.pods.get(key) ?? {}
    const merged = {
      addresses: union(pod.addresses, addresses),
      nodeAddresses: union(pod.nodeAddresses, nodeAddresses),
    }
    group.pods.set(key, { ...pod, ...merged })
  }
  for (const workload of workloads)
    if (workload.ref.kind === 'Pod' && !workload.pod.isFinished)
      add(getTopOwner(workload, byId), workload.pod)
  const idsWithPods = new Set(groups.keys())
  for (const workload of workloads) {
    const isTopLevel = workload.owner === null || !byId.has(refId(workload.owner))
    const topOwner = getTopOwner(workload, byId)
    if (isTopLevel && !idsWithPods.has(refId(topOwner)))
      for (const replicaLabelSet of workload.replicaLabels ?? [{}])
        add(topOwner, { ...workload.pod, labels: { ...workload.pod.labels, ...replicaLabelSet } })
  }
  return [...groups]
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([, { ref, pods }]) => ({ ref, pods: [...pods.values()] }))
}

export function portsKey({ ports }: PodNetworkInfo): string {
  return ports.map(({ name, port }) => `${name}:${port[0]}`).join()
}

/** Returns the top-level owner of the first Pod or workload that matches, or null if none matches. */
export function findTopOwner(
  workloads: readonly WorkloadInfo[],
  predicate: (ref: NetworkRef) => boolean,
): NetworkRef | null {
  const found = workloads.find(({ ref }) => predicate(ref))
  return found === undefined
    ? null
    : getTopOwner(found, new Map(workloads.map(workload => [refId(workload.ref), workload])))
}

/** The depth limit guards against ownership cycles. */
export function getTopOwner(workload: WorkloadInfo, byId: ReadonlyMap<string, WorkloadInfo>): NetworkRef {
  let current = workload
  for (let depth = 0; depth < 10 && current.owner !== null; depth++) {
    const owner = byId.get(refId(current.owner))
    if (owner === undefined) return current.owner
    current = owner
  }
  return current.ref
}
