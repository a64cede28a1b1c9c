import { at, type KubeObject } from '#shared/kube/index.ts'
import { text } from '../tables/index.ts'
import { type Cluster, isPodFinished, isTerminating, resourceTypes } from './cluster.ts'
import { adopt, isReady, podFromTemplate } from './replicas.ts'
import { ensureCurrentRevision, hashOf } from './revisions.ts'
import { canRunDaemonPod, daemonTolerations } from './scheduler.ts'

const component = 'daemonset-controller'
const nodeOf = (pod: KubeObject): string => text(at(pod, 'spec', 'nodeName'))

/** Runs one Pod on each eligible node, and replaces outdated Pods one at a time. */
export function reconcileDaemonSet(cluster: Cluster, set: KubeObject): void {
  if (isTerminating(set)) return
  adopt(cluster, resourceTypes.pods, set)
  const hash = hashOf(ensureCurrentRevision(cluster, set))
  const template = at(set, 'spec', 'template')
  const nodes = cluster.store
    .list(resourceTypes.nodes)
    .filter(node => canRunDaemonPod(node, podFromTemplate(set, template, '')))
    .map(({ metadata }) => metadata.name)
  for (const name of nodes) {
    const hasPod = listPods(cluster, set).some(pod => nodeOf(pod) === name)
    if (!hasPod) addPod(cluster, set, name, hash)
  }
  for (const pod of listPods(cluster, set)) if (!nodes.includes(nodeOf(pod))) remove(cluster, set, pod)
  replaceOutdated(cluster, set, hash)
  updateStatus(cluster, set, nodes.length, hash)
}

const listPods = (cluster: Cluster, set: KubeObject): readonly KubeObject[] =>
  cluster.listControlled(resourceTypes.pods, set).filter(pod => !isPodFinished(pod))

function addPod(cluster: Cluster, set: KubeObject, node: string, hash: string): void {
  const { name, namespace = '', uid = '' } = set.metadata
  const podName = cluster.generateName(resourceTypes.pods, namespace, `${name}-`, uid, node)
  const labels = { 'controller-revision-hash': hash, 'pod-template-generation': '1' }
  const pod = podFromTemplate(set, at(set, 'spec', 'template'), podName, { labels, spec: { nodeName: node } })
  const spec = { ...(pod.spec as object), tolerations: daemonTolerations(pod) }
  cluster.create(resourceTypes.pods, { ...pod, spec })
  cluster.recordEvent(set, 'SuccessfulCreate', `Created pod: ${podName}`, component)
}

function remove(cluster: Cluster, set: KubeObject, pod: KubeObject): void {
  if (isTerminating(pod)) return
  cluster.delete(resourceTypes.pods, pod)
  cluster.recordEvent(set, 'SuccessfulDelete', `Deleted pod: ${pod.metadata.name}`, component)
}

const hasRevision = (pod: KubeObject, hash: string): boolean =>
  pod.metadata.labels?.['controller-revision-hash'] === hash

function replaceOutdated(cluster: Cluster, set: KubeObject, hash: string): void {
  if (at(set, 'spec', 'updateStrategy', 'type') === 'OnDelete') return
  const pods = listPods(cluster, set)
  const outdated = pods.filter(pod => !hasRevision(pod, hash))
  const [next] = [...outdated.filter(pod => !isReady(pod)), ...outdated]
  if (next !== undefined && (pods.every(isReady) || !isReady(next))) remove(cluster, set, next)
}

function updateStatus(cluster: Cluster, original: KubeObject, desired: number, hash: string): void {
  const set = cluster.getLatest(resourceTypes.daemonSets, original)
  if (set === null) return
  const pods = listPods(cluster, set).filter(pod => !isTerminating(pod))
  const ready = pods.filter(isReady).length
  cluster.setStatus(resourceTypes.daemonSets, set, {
    observedGeneration: set.metadata.generation,
    currentNumberScheduled: pods.length,
    desiredNumberScheduled: desired,
    numberMisscheduled: 0,
    numberReady: ready,
    numberAvailable: ready || undefined,
    numberUnavailable: desired - ready || undefined,
    updatedNumberScheduled: pods.filter(pod => hasRevision(pod, hash)).length || undefined,
  })
}
