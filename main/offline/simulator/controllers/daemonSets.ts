import { at, type KubeObject } from '#shared/kube/index.ts'
import { toText } from '../tables/index.ts'
import { type ControllerClient, isPodFinished, isTerminating, resourceTypes } from './controllerClient.ts'
import { adoptOrphans, isReady, podFromTemplate } from './replicas.ts'
import { ensureCurrentRevision, revisionHashOf } from './revisions.ts'
import { canRunDaemonPod, daemonTolerations } from './scheduler.ts'

const eventSource = 'daemonset-controller'
const nodeNameOf = (pod: KubeObject): string => toText(at(pod, 'spec', 'nodeName'))

/** Runs one Pod on each eligible node, and replaces outdated Pods one at a time. */
export function reconcileDaemonSet(cluster: ControllerClient, daemonSet: KubeObject): void {
  if (isTerminating(daemonSet)) return
  adoptOrphans(cluster, resourceTypes.pods, daemonSet)
  const hash = revisionHashOf(ensureCurrentRevision(cluster, daemonSet))
  const template = at(daemonSet, 'spec', 'template')
  const nodeNames = cluster.store
    .list(resourceTypes.nodes)
    .filter(node => canRunDaemonPod(node, podFromTemplate(daemonSet, template, '')))
    .map(({ metadata }) => metadata.name)
  for (const name of nodeNames) {
    const hasPod = listPods(cluster, daemonSet).some(pod => nodeNameOf(pod) === name)
    if (!hasPod) addPod(cluster, daemonSet, name, hash)
  }
  for (const pod of listPods(cluster, daemonSet))
    if (!nodeNames.includes(nodeNameOf(pod))) deletePod(cluster, daemonSet, pod)
  replaceOutdated(cluster, daemonSet, hash)
  updateStatus(cluster, daemonSet, nodeNames.length, hash)
}

const listPods = (cluster: ControllerClient, daemonSet: KubeObject): readonly KubeObject[] =>
  cluster.listControlled(resourceTypes.pods, daemonSet).filter(pod => !isPodFinished(pod))

function addPod(cluster: ControllerClient, daemonSet: KubeObject, node: string, hash: string): void {
  const { name, namespace = '', uid = '' } = daemonSet.metadata
  const podName = cluster.generateName(resourceTypes.pods, namespace, `${name}-`, uid, node)
  const labels = { 'controller-revision-hash': hash, 'pod-template-generation': '1' }
  const pod = podFromTemplate(daemonSet, at(daemonSet, 'spec', 'template'), podName, {
    labels,
    spec: { nodeName: node },
  })
  const spec = { ...(pod.spec as object), tolerations: daemonTolerations(pod) }
  cluster.create(resourceTypes.pods, { ...pod, spec })
  cluster.recordEvent(daemonSet, 'SuccessfulCreate', `Created pod: ${podName}`, eventSource)
}

function deletePod(cluster: ControllerClient, daemonSet: KubeObject, pod: KubeObject): void {
  if (isTerminating(pod)) return
  cluster.delete(resourceTypes.pods, pod)
  cluster.recordEvent(daemonSet, 'SuccessfulDelete', `Deleted pod: ${pod.metadata.name}`, eventSource)
}

const hasRevision = (pod: KubeObject, hash: string): boolean =>
  pod.metadata.labels?.['controller-revision-hash'] === hash

function replaceOutdated(cluster: ControllerClient, daemonSet: KubeObject, hash: string): void {
  if (at(daemonSet, 'spec', 'updateStrategy', 'type') === 'OnDelete') return
  const pods = listPods(cluster, daemonSet)
  const outdated = pods.filter(pod => !hasRevision(pod, hash))
  const [next] = [...outdated.filter(pod => !isReady(pod)), ...outdated]
  if (next !== undefined && (pods.every(isReady) || !isReady(next))) deletePod(cluster, daemonSet, next)
}

function updateStatus(
  cluster: ControllerClient,
  original: KubeObject,
  desiredCount: number,
  hash: string,
): void {
  const daemonSet = cluster.getLatest(resourceTypes.daemonSets, original)
  if (daemonSet === null) return
  const pods = listPods(cluster, daemonSet).filter(pod => !isTerminating(pod))
  const readyCount = pods.filter(isReady).length
  cluster.setStatus(resourceTypes.daemonSets, daemonSet, {
    observedGeneration: daemonSet.metadata.generation,
    currentNumberScheduled: pods.length,
    desiredNumberScheduled: desiredCount,
    numberMisscheduled: 0,
    numberReady: readyCount,
    numberAvailable: readyCount || undefined,
    numberUnavailable: desiredCount - readyCount || undefined,
    updatedNumberScheduled: pods.filter(pod => hasRevision(pod, hash)).length || undefined,
  })
}
