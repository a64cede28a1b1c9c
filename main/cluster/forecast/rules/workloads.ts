import {
  byId,
  type ClusterModel,
  type GraphResource,
  internKind,
  type Kind,
  podKind,
  toPodOutline,
} from '#main/cluster/model/index.ts'
import { getWorkloadTemplate } from '#shared/admission/trace/workloadPod.ts'
import { getOrCreate } from '#shared/async/index.ts'
import { podSpecOf, selectorAt, workloadKinds } from '#shared/kinds/index.ts'
import { isEqual, type KubeObject, listAt, matchesLabels } from '#shared/kube/index.ts'
import type { ClusterSide } from './clusterSide.ts'

/** An object from which a built-in controller creates Pods. */
export interface Workload {
  readonly resource: GraphResource
  readonly object: KubeObject
  /** Its Pods that have not finished and are not terminating, oldest first. */
  readonly pods: readonly GraphResource[]
}

export const controllerKinds: readonly Kind[] = [
  ...workloadKinds,
  { group: '', kind: 'ReplicationController' },
]
  .map(internKind)
  .filter(kind => kind !== podKind)
const outlines = new WeakMap<GraphResource, KubeObject>()

export function labelOf({ kind, name }: Pick<GraphResource, 'kind' | 'name'>): string {
  return `${kind.kind} ${name}`
}

export function isControllerKind(kind: Kind): boolean {
  return controllerKinds.includes(kind)
}

export function isActivePod({ pod, isFinished, symptom }: GraphResource): boolean {
  return pod !== null && !isFinished && symptom?.type !== 'deleting'
}

export function isServingPod(resource: GraphResource): boolean {
  return isActivePod(resource) && resource.pod?.isReady === true
}

export function outlineOf(pod: GraphResource): KubeObject {
  return getOrCreate(outlines, pod, () => toPodOutline(pod).object)
}

/** False for the ReplicaSets of a Deployment and the Jobs of a CronJob. */
export function hasOwnTemplate({ kind, owners, isFinished }: GraphResource): boolean {
  return isControllerKind(kind) && !isFinished && !owners.some(owner => isControllerKind(owner.kind))
}

/** An empty namespace means all namespaces. */
export function listWorkloads(cluster: ClusterSide, namespace: string): readonly GraphResource[] {
  cluster.context.loadNamespaces([namespace])
  cluster.model.require(podKind, cluster.context.scopeOf(namespace))
  return controllerKinds.flatMap(kind => cluster.resources(kind, namespace)).filter(hasOwnTemplate)
}

/** The workload whose template a Pod is replaced from, if a built-in controller manages it. */
export function findController(
  cluster: ClusterSide,
  { owners: [link] }: GraphResource,
): GraphResource | undefined {
  const owner = link && isControllerKind(link.kind) ? cluster.find(link) : undefined
  const parent = owner && cluster.model.graph.ownerOf(owner)
  return parent?.kind.key === 'apps/Deployment' ? parent : owner
}

export function readWorkload(cluster: ClusterSide, id: string): Workload | undefined {
  const { graph } = cluster.model
  const resource = graph.get(id)
  if (resource === undefined || resource.isFinished || resource.symptom?.type === 'deleting') return undefined
  cluster.requirePods(resource)
  const object = cluster.readNamed(resource)
  if (object === undefined || getWorkloadTemplate(object) === undefined) return undefined
  const selector = selectorAt(object, 'spec', 'selector') ?? []
  const pods = graph
    .childrenOf(resource)
    .flatMap(child => (child.kind.key === 'apps/ReplicaSet' ? graph.childrenOf(child) : child))
    .filter(pod => isActivePod(pod) && matchesLabels(selector, pod.labels))
  return { resource, object, pods: pods.sort((a, b) => a.created - b.created || byId(a, b)) }
}

/** The active Pods of a workload and of its ReplicaSets or Jobs, newest first. */
export function listOwnedPods({ graph }: ClusterModel, { id }: GraphResource): readonly GraphResource[] {
  return [...graph.dependentsOf(id)]
    .flatMap(child => (child.kind === podKind ? child : graph.childrenOf(child)))
    .filter(isActivePod)
    .sort((a, b) => b.created - a.created || byId(a, b))
}

/** The items that the plan adds to a list in a workload's Pod spec. */
export function listAddedItems(
  { context, side }: ClusterSide,
  { id }: GraphResource,
  ...path: readonly string[]
): readonly unknown[] {
  const { before, after } = (side === 'after' && context.findChange(id)) || {}
  const oldItems = before ? listAt(podSpecOf(before), ...path) : []
  return after
    ? listAt(podSpecOf(after), ...path).filter(item => !oldItems.some(old => isEqual(old, item)))
    : []
}
