import { at, fieldsOf, type KubeObject, listAt } from '#shared/kube/index.ts'
import { integer, text } from '../tables/index.ts'
import { type Cluster, isTerminating, maxPods, resourceTypes, specNumber } from './cluster.ts'
import { adopt, isReady, podFromTemplate } from './replicas.ts'
import { ensureCurrentRevision } from './revisions.ts'

const component = 'statefulset-controller'

/**
 * Manages Pods in ordinal order, one at a time unless the policy is Parallel. Source:
 * kubernetes/pkg/controller/statefulset.
 */
export function reconcileStatefulSet(cluster: Cluster, set: KubeObject): void {
  if (isTerminating(set)) return
  adopt(cluster, resourceTypes.pods, set)
  const revision = ensureCurrentRevision(cluster, set)
  const pods = new Map(cluster.listControlled(resourceTypes.pods, set).map(pod => [pod.metadata.name, pod]))
  if (scaleUp(cluster, set, pods, revision) && scaleDown(cluster, set, pods))
    replace(cluster, set, pods, revision)
  updateStatus(cluster, set, revision)
}

function desiredPodNames(set: KubeObject): readonly string[] {
  const start = integer(at(set, 'spec', 'ordinals', 'start'))
  const count = Math.min(specNumber(set, 'replicas', 1), maxPods)
  return Array.from({ length: count }, (_, index) => `${set.metadata.name}-${start + index}`)
}

const isParallel = (set: KubeObject): boolean => at(set, 'spec', 'podManagementPolicy') === 'Parallel'

type Pods = ReadonlyMap<string, KubeObject>

/** Creates missing Pods. Returns false if the controller must wait for one to become ready. */
function scaleUp(cluster: Cluster, set: KubeObject, pods: Pods, revision: KubeObject): boolean {
  let allReady = true
  for (const name of desiredPodNames(set)) {
    const pod = pods.get(name)
    if (pod !== undefined && isReady(pod)) continue
    allReady = false
    if (
      pod === undefined &&
      cluster.store.get(resourceTypes.pods, set.metadata.namespace ?? '', name) === null
    )
      addPod(cluster, set, name, revision)
    if (!isParallel(set)) return false
  }
  return allReady || isParallel(set)
}

function addPod(cluster: Cluster, set: KubeObject, name: string, revision: KubeObject): void {
  const claims = listAt(set, 'spec', 'volumeClaimTemplates')
  const template = at(set, 'spec', 'template')
  for (const claim of claims) addClaim(cluster, set, claim, name)
  const volumes = claims.map(claim => {
    const volume = text(at(claim, 'metadata', 'name'))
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
    subdomain: at(set, 'spec', 'serviceName'),
    volumes: [...templateVolumes, ...volumes],
  }
  cluster.create(resourceTypes.pods, podFromTemplate(set, template, name, { labels, spec }))
  const { name: setName } = set.metadata
  const message = `create Pod ${name} in StatefulSet ${setName} successful`
  cluster.recordEvent(set, 'SuccessfulCreate', message, component)
}

function addClaim(cluster: Cluster, set: KubeObject, claim: unknown, pod: string): void {
  const namespace = set.metadata.namespace ?? ''
  const name = `${text(at(claim, 'metadata', 'name'))}-${pod}`
  if (cluster.store.get(resourceTypes.claims, namespace, name) !== null) return
  const spec = fieldsOf(at(claim, 'spec'))
  const labels = fieldsOf(at(set, 'spec', 'selector', 'matchLabels')) as Readonly<Record<string, string>>
  cluster.create(resourceTypes.claims, {
    apiVersion: 'v1',
    kind: 'PersistentVolumeClaim',
    metadata: { name, namespace, labels, finalizers: ['kubernetes.io/pvc-protection'] },
    spec,
    status: { phase: 'Pending' },
  })
}

/** Deletes surplus Pods, highest ordinal first. Returns true if there are none. */
function scaleDown(cluster: Cluster, set: KubeObject, pods: Pods): boolean {
  const desired = new Set(desiredPodNames(set))
  const surplus = [...pods.values()]
    .filter(({ metadata }) => !desired.has(metadata.name))
    .sort(byOrdinalDescending)
  for (const pod of surplus) {
    if (!isTerminating(pod)) remove(cluster, set, pod)
    if (!isParallel(set)) break
  }
  return surplus.length === 0
}

const ordinalOf = ({ metadata: { name } }: KubeObject): number =>
  Number(name.slice(name.lastIndexOf('-') + 1))
const byOrdinalDescending = (a: KubeObject, b: KubeObject): number => ordinalOf(b) - ordinalOf(a)

function remove(cluster: Cluster, set: KubeObject, pod: KubeObject): void {
  cluster.delete(resourceTypes.pods, pod)
  const message = `delete Pod ${pod.metadata.name} in StatefulSet ${set.metadata.name} successful`
  cluster.recordEvent(set, 'SuccessfulDelete', message, component)
}

/** Replaces the highest outdated Pod at or above the partition. */
function replace(cluster: Cluster, set: KubeObject, pods: Pods, revision: KubeObject): void {
  const strategy = at(set, 'spec', 'updateStrategy')
  if (at(strategy, 'type') === 'OnDelete') return
  const partition = integer(at(strategy, 'rollingUpdate', 'partition'))
  const outdated = [...pods.values()].sort(byOrdinalDescending).find(pod => !hasRevision(pod, revision))
  if (outdated !== undefined && ordinalOf(outdated) >= partition && !isTerminating(outdated))
    remove(cluster, set, outdated)
}

const hasRevision = ({ metadata }: KubeObject, revision: KubeObject): boolean =>
  metadata.labels?.['controller-revision-hash'] === revision.metadata.name

function updateStatus(cluster: Cluster, original: KubeObject, revision: KubeObject): void {
  const set = cluster.getLatest(resourceTypes.statefulSets, original)
  if (set === null) return
  const pods = cluster.listControlled(resourceTypes.pods, set)
  const ready = pods.filter(isReady).length
  const updated = pods.filter(pod => hasRevision(pod, revision)).length
  const isDone = updated === pods.length && pods.length === specNumber(set, 'replicas', 1)
  const { name } = revision.metadata
  const before = text(at(set, 'status', 'currentRevision'), name)
  cluster.setStatus(resourceTypes.statefulSets, set, {
    observedGeneration: set.metadata.generation,
    replicas: pods.length,
    readyReplicas: ready || undefined,
    availableReplicas: ready,
    updatedReplicas: updated || undefined,
    currentReplicas: (isDone ? updated : pods.length - updated) || undefined,
    currentRevision: isDone ? name : before,
    updateRevision: name,
  })
}
