import { at, fieldsOf, type KubeObject, listAt } from '#shared/kube/index.ts'
import { toInteger, toText } from '../tables/index.ts'
import {
  type ControllerClient,
  getSpecNumber,
  isTerminating,
  maxPodsPerWorkload,
  resourceTypes,
} from './controllerClient.ts'
import { adoptOrphans, isReady, podFromTemplate } from './replicas.ts'
import { ensureCurrentRevision } from './revisions.ts'

const component = 'statefulset-controller'

/**
 * Manages Pods in ordinal order, one at a time unless the policy is Parallel. Source:
 * kubernetes/pkg/controller/statefulset.
 */
export function reconcileStatefulSet(cluster: ControllerClient, statefulSet: KubeObject): void {
  if (isTerminating(statefulSet)) return
  adoptOrphans(cluster, resourceTypes.pods, statefulSet)
  const revision = ensureCurrentRevision(cluster, statefulSet)
  const pods = new Map(
    cluster.listControlled(resourceTypes.pods, statefulSet).map(pod => [pod.metadata.name, pod]),
  )
  if (scaleUp(cluster, statefulSet, pods, revision) && scaleDown(cluster, statefulSet, pods))
    replaceOutdatedPod(cluster, statefulSet, pods, revision)
  updateStatus(cluster, statefulSet, revision)
}

function getDesiredPodNames(statefulSet: KubeObject): readonly string[] {
  const start = toInteger(at(statefulSet, 'spec', 'ordinals', 'start'))
  const count = Math.min(getSpecNumber(statefulSet, 'replicas', 1), maxPodsPerWorkload)
  return Array.from({ length: count }, (_, index) => `${statefulSet.metadata.name}-${start + index}`)
}

const isParallel = (statefulSet: KubeObject): boolean =>
  at(statefulSet, 'spec', 'podManagementPolicy') === 'Parallel'

type Pods = ReadonlyMap<string, KubeObject>

/** Creates missing Pods. Returns false if the controller must wait for one to become ready. */
function scaleUp(
  cluster: ControllerClient,
  statefulSet: KubeObject,
  pods: Pods,
  revision: KubeObject,
): boolean {
  const { namespace = '' } = statefulSet.metadata
  for (const name of getDesiredPodNames(statefulSet)) {
    const pod = pods.get(name)
    if (pod !== undefined && isReady(pod)) continue
    if (pod === undefined && cluster.store.get(resourceTypes.pods, namespace, name) === null)
      addPod(cluster, statefulSet, name, revision)
    if (!isParallel(statefulSet)) return false
  }
  return true
}

function addPod(
  cluster: ControllerClient,
  statefulSet: KubeObject,
  name: string,
  revision: KubeObject,
): void {
  const claimTemplates = listAt(statefulSet, 'spec', 'volumeClaimTemplates')
  const template = at(statefulSet, 'spec', 'template')
  for (const claimTemplate of claimTemplates) addPvc(cluster, statefulSet, claimTemplate, name)
  const volumes = claimTemplates.map(claimTemplate => {
    const volume = toText(at(claimTemplate, 'metadata', 'name'))
    return { name: volume, persistentVolumeClaim: { claimName: `${volume}-${name}` } }
  })
  const templateVolumes = listAt(template, 'spec', 'volumes').filter(
    item => !volumes.some(volume => volume.name === at(item, 'name')),
  )
  const labels = {
    'apps.kubernetes.io/pod-index': name.slice(name.lastIndexOf('-') + 1),
    'controller-revision-hash': revision.metadata.name,
    'statefulset.kubernetes.io/pod-name': name,
  }
  const spec = {
    hostname: name,
    subdomain: at(statefulSet, 'spec', 'serviceName'),
    volumes: [...templateVolumes, ...volumes],
  }
  cluster.create(resourceTypes.pods, podFromTemplate(statefulSet, template, name, { labels, spec }))
  const { name: setName } = statefulSet.metadata
  const message = `create Pod ${name} in StatefulSet ${setName} successful`
  cluster.recordEvent(statefulSet, 'SuccessfulCreate', message, component)
}

function addPvc(
  cluster: ControllerClient,
  statefulSet: KubeObject,
  claimTemplate: unknown,
  podName: string,
): void {
  const namespace = statefulSet.metadata.namespace ?? ''
  const name = `${toText(at(claimTemplate, 'metadata', 'name'))}-${podName}`
  if (cluster.store.get(resourceTypes.claims, namespace, name) !== null) return
  const spec = fieldsOf(at(claimTemplate, 'spec'))
  const labels = fieldsOf(at(statefulSet, 'spec', 'selector', 'matchLabels')) as Readonly<
    Record<string, string>
  >
  cluster.create(resourceTypes.claims, {
    apiVersion: 'v1',
    kind: 'PersistentVolumeClaim',
    metadata: { name, namespace, labels, finalizers: ['kubernetes.io/pvc-protection'] },
    spec,
    status: { phase: 'Pending' },
  })
}

/** Deletes surplus Pods, highest ordinal first. Returns true if there are none. */
function scaleDown(cluster: ControllerClient, statefulSet: KubeObject, pods: Pods): boolean {
  const desiredNames = new Set(getDesiredPodNames(statefulSet))
  const surplus = [...pods.values()]
    .filter(({ metadata }) => !desiredNames.has(metadata.name))
    .sort(byOrdinalDescending)
  for (const pod of surplus) {
    if (!isTerminating(pod)) deletePod(cluster, statefulSet, pod)
    if (!isParallel(statefulSet)) break
  }
  return surplus.length === 0
}

const ordinalOf = ({ metadata: { name } }: KubeObject): number =>
  Number(name.slice(name.lastIndexOf('-') + 1))
const byOrdinalDescending = (a: KubeObject, b: KubeObject): number => ordinalOf(b) - ordinalOf(a)

function deletePod(cluster: ControllerClient, statefulSet: KubeObject, pod: KubeObject): void {
  cluster.delete(resourceTypes.pods, pod)
  const message = `delete Pod ${pod.metadata.name} in StatefulSet ${statefulSet.metadata.name} successful`
  cluster.recordEvent(statefulSet, 'SuccessfulDelete', message, component)
}

/** Replaces the outdated Pod with the highest ordinal, if it is at or above the partition. */
function replaceOutdatedPod(
  cluster: ControllerClient,
  statefulSet: KubeObject,
  pods: Pods,
  revision: KubeObject,
): void {
  const strategy = at(statefulSet, 'spec', 'updateStrategy')
  if (at(strategy, 'type') === 'OnDelete') return
  const partition = toInteger(at(strategy, 'rollingUpdate', 'partition'))
  const outdated = [...pods.values()].sort(byOrdinalDescending).find(pod => !hasRevision(pod, revision))
  if (outdated !== undefined && ordinalOf(outdated) >= partition && !isTerminating(outdated))
    deletePod(cluster, statefulSet, outdated)
}

const hasRevision = ({ metadata }: KubeObject, revision: KubeObject): boolean =>
  metadata.labels?.['controller-revision-hash'] === revision.metadata.name

function updateStatus(cluster: ControllerClient, original: KubeObject, revision: KubeObject): void {
  const statefulSet = cluster.getLatest(resourceTypes.statefulSets, original)
  if (statefulSet === null) return
  const pods = cluster.listControlled(resourceTypes.pods, statefulSet)
  const readyCount = pods.filter(isReady).length
  const updatedCount = pods.filter(pod => hasRevision(pod, revision)).length
  const isDone = updatedCount === pods.length && pods.length === getSpecNumber(statefulSet, 'replicas', 1)
  const { name } = revision.metadata
  const previousRevision = toText(at(statefulSet, 'status', 'currentRevision'), name)
  cluster.setStatus(resourceTypes.statefulSets, statefulSet, {
    observedGeneration: statefulSet.metadata.generation,
    replicas: pods.length,
    readyReplicas: readyCount || undefined,
    availableReplicas: readyCount,
    updatedReplicas: updatedCount || undefined,
    currentReplicas: (isDone ? updatedCount : pods.length - updatedCount) || undefined,
    currentRevision: isDone ? name : previousRevision,
    updateRevision: name,
  })
}
