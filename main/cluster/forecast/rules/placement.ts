import { createExplanation, type Explanation, explainUnscheduled } from '#main/cluster/diagnosis/index.ts'
import { linkByName, nodeNameOf, podKind, toLinkedObject } from '#main/cluster/model/index.ts'
import { formatNameList } from '#shared/admission/model/format.ts'
import { kinds, namespaceOf } from '#shared/kinds/index.ts'
import { at, fieldsOf, isSet, type KubeObject, listAt, textAt } from '#shared/kube/index.ts'
import { findNode, requiredField } from '#shared/scheduling/index.ts'
import type { Capacity } from './capacity.ts'
import { ClusterSide } from './clusterSide.ts'
import { explainPodDenial, type NextPod } from './nextPod.ts'
import { findQuotaDenial, listQuotas } from './quotas.ts'
import type { ClaimChecker } from './volumes.ts'
import { labelOf, listAddedItems, listOwnedPods, type Workload } from './workloads.ts'

const defaultScheduler = 'default-scheduler'
const autoscalerKinds = [{ group: 'karpenter.sh', kind: 'NodePool' }]

/** Starts one Pod if quota, volumes and a node allow it. Returns the reason if they do not. */
export function startPod(
  capacity: Capacity,
  workload: Workload,
  claims: ClaimChecker,
  next: NextPod,
): Explanation | null {
  const { cluster } = capacity
  const { pod, unknownMutators } = next
  const denial = findQuotaDenial(capacity, pod, capacity.started)
  if (denial !== null) return explainPodDenial(cluster, workload, denial)
  const { volumes, blocker } = claims.check(pod)
  const result =
    blocker ?? findSchedulerBlocker(cluster, workload, pod) ?? chooseNode(capacity, workload, pod, volumes)
  if (typeof result !== 'string') return result
  const isChanged = (quota: KubeObject): boolean =>
    [workload.resource, cluster.linkTo(quota)].some(({ id }) => cluster.context.findChange(id))
  if (unknownMutators.length > 0 && listQuotas(cluster, namespaceOf(pod)).some(isChanged))
    cluster.context.gaps.add(
      `The quotas in namespace ${namespaceOf(pod)} were checked without the containers that ${formatNameList(unknownMutators)} may add.`,
    )
  const status = { phase: 'Running', conditions: [{ type: 'Ready', status: 'True' }] }
  capacity.start({ ...pod, spec: { ...fieldsOf(pod.spec), nodeName: result }, status })
  return null
}

/** Returns the node's name, which is empty if it is not known. */
function chooseNode(
  capacity: Capacity,
  { resource }: Workload,
  pod: KubeObject,
  volumes: readonly KubeObject[],
): string | Explanation {
  const { cluster, nodes } = capacity
  const { context } = cluster
  const hasNodes = nodes.values().some(node => isSet(node, 'status', 'allocatable'))
  if (!hasNodes) {
    // Manifests that stand for a whole cluster never have nodes.
    if (cluster.model.sources.servedApis.assumeComplete && context.changes.length > 0)
      context.notPredicted.add('scheduling')
    else context.gaps.add('Scheduling was not checked, because no nodes could be read.')
    return ''
  }
  const placement = findNode(pod, volumes, capacity)
  if (placement.node !== null) {
    if (placement.needsPreemption)
      context.gaps.add(
        `New Pods of ${labelOf(resource)} fit only by preempting Pods with a lower priority. The effect on those was not checked.`,
      )
    return placement.node
  }
  const addNote = (detail: string): void =>
    context.addNote({
      code: 'capacity',
      object: toLinkedObject(resource),
      title: `New Pods of ${labelOf(resource)} need a new node`,
      detail: `${detail} ${placement.message}`,
    })
  if (
    listOwnedPods(context.input.model, resource).some(
      item => at(item.pod, 'spec', 'schedulerName') === 'fargate-scheduler',
    )
  ) {
    addNote('Fargate starts one for each Pod.')
    return ''
  }
  if (isPinned(pod, volumes) || !isAutoscaled(cluster)) {
    const { cause } = explainUnscheduled(resource, { message: placement.message, since: 0 })
    // With several reasons, the one that a title would name is often not the one that changed.
    return { cause: { ...cause, title: 'No node fits the new Pods' } }
  }
  addNote('The node autoscaler must add one.')
  const emptyNodes = {
    nodes: new ClusterSide(context).objects(kinds.node, ''),
    podsOnNode: () => [],
    selectPods: () => [],
    podsWithAntiAffinity: () => [],
    namespaceLabels: () => ({}),
  }
  if (findNode(pod, volumes, emptyNodes).node === null)
    context.gaps.add(
      `New Pods of ${labelOf(resource)} fit no current type of node. Could not check whether the autoscaler offers another.`,
    )
  return ''
}

/** Whether the Pod needs one particular node, so that a new node does not help. */
function isPinned(pod: KubeObject, volumes: readonly KubeObject[]): boolean {
  const volumeKeys = volumes
    .flatMap(volume => listAt(volume, 'spec', 'nodeAffinity', 'required', 'nodeSelectorTerms'))
    .flatMap(term => listAt(term, 'matchExpressions'))
    .map(item => textAt(item, 'key'))
  if (volumeKeys.some(key => !/zone|region/.test(key))) return true
  const selectors = [
    at(pod, 'spec', 'nodeSelector'),
    at(pod, 'spec', 'affinity', 'nodeAffinity', requiredField),
  ]
  return (
    textAt(pod, 'spec', 'nodeName') !== '' ||
    /"(kubernetes\.io\/hostname|metadata\.name)"/.test(JSON.stringify(selectors))
  )
}

function isAutoscaled(cluster: ClusterSide): boolean {
  return (
    autoscalerKinds.some(kind => cluster.resources(kind, '').length > 0) ||
    cluster.find(linkByName(cluster.model, kinds.configMap, 'kube-system', 'cluster-autoscaler-status')) !==
      undefined
  )
}

/** Scheduling gates and other schedulers are trusted only if Pods have passed them before. */
function findSchedulerBlocker(
  cluster: ClusterSide,
  { resource }: Workload,
  pod: KubeObject,
): Explanation | null {
  const { context } = cluster
  const [gate] = listAddedItems(cluster, resource, 'schedulingGates')
  if (gate !== undefined)
    return createExplanation('scheduling', resource, {
      title: `New Pods wait for scheduling gate ${textAt(gate, 'name')}`,
      detail: 'They stay Pending until a controller removes the gate.',
    })
  const scheduler = textAt(pod, 'spec', 'schedulerName') || defaultScheduler
  if (scheduler === defaultScheduler || textAt(pod, 'spec', 'nodeName') !== '') return null
  const { model } = context.input
  const isUsedIn = (namespace: string): boolean => {
    const { resources, availability } = model.list(podKind, namespace)
    return (
      availability !== 'known' ||
      resources.some(item => at(item.pod, 'spec', 'schedulerName') === scheduler && nodeNameOf(item) !== '')
    )
  }
  if (isUsedIn(resource.namespace) || isUsedIn('')) return null
  return createExplanation('scheduling', resource, {
    title: `No running Pod uses scheduler ${scheduler}`,
    detail: 'Unless that scheduler is running, new Pods stay Pending. Check schedulerName.',
  })
}
