import { createHash } from 'node:crypto'
import type { KubeObject } from '#shared/kube/index.ts'
import { nodeNames, type SampleBuilder } from './builder.ts'
import { makeObject, minutes } from './objects.ts'
import { makePod, makePodSpec, podName } from './pods.ts'
import {
  appLabels,
  countReadyReplicas,
  getRolloutTime,
  makeContainer,
  makePodTemplate,
  selectorOf,
  templateHash,
  type WorkloadOptions,
} from './workloads.ts'

/** Adds the ControllerRevisions of a StatefulSet or DaemonSet, and returns the current hash. */
function addRevisions(builder: SampleBuilder, owner: KubeObject, options: WorkloadOptions): string {
  const { namespace, name, tags } = options
  let hash = ''
  for (const [index, tag] of tags.entries()) {
    hash = templateHash(namespace, name, tag)
    const created = getRolloutTime(builder, options, index)
    const labels = { ...appLabels(options), 'controller.kubernetes.io/hash': hash }
    const content = { spec: { template: { $patch: 'replace', ...makePodTemplate(options, tag) } } }
    const object = makeObject('ControllerRevision', namespace, `${name}-${hash}`, created, {
      labels,
      owner,
      data: content,
      revision: index + 1,
    })
    builder.apply(object, { manager: 'kube-controller-manager' })
  }
  return hash
}

interface StatefulSetOptions extends WorkloadOptions {
  /** Size of the volume of each replica. */
  readonly storage: string
  readonly storageClass: string
}

export function addStatefulSet(builder: SampleBuilder, options: StatefulSetOptions): KubeObject {
  const { namespace, name, replicas, tags, age, storage, storageClass } = options
  const created = builder.ago(age)
  const labels = appLabels(options)
  const claim = {
    metadata: { name: 'data' },
    spec: {
      accessModes: ['ReadWriteOnce'],
      resources: { requests: { storage } },
      storageClassName: storageClass,
      volumeMode: 'Filesystem',
    },
  }
  const spec = {
    replicas,
    selector: { matchLabels: selectorOf(options) },
    serviceName: name,
    template: makePodTemplate(options),
    volumeClaimTemplates: [
      { apiVersion: 'v1', kind: 'PersistentVolumeClaim', ...claim, status: { phase: 'Pending' } },
    ],
    podManagementPolicy: 'OrderedReady',
    updateStrategy: { type: 'RollingUpdate', rollingUpdate: { partition: 0 } },
    revisionHistoryLimit: 10,
  }
  const base = makeObject('StatefulSet', namespace, name, created, { labels, generation: tags.length, spec })
  const hash = addRevisions(builder, base, options)
  const readyCount = countReadyReplicas(options)
  const revision = `${name}-${hash}`
  const status = {
    observedGeneration: tags.length,
    replicas,
    readyReplicas: readyCount,
    currentReplicas: replicas,
    updatedReplicas: replicas,
    availableReplicas: readyCount,
    currentRevision: revision,
    updateRevision: revision,
    collisionCount: 0,
  }
  builder.apply({ ...base, status }, { controller: 'kube-controller-manager' })
  for (let index = 0; index < replicas; index++) addStatefulReplica(builder, base, options, index, hash)
  return base
}

function addStatefulReplica(
  builder: SampleBuilder,
  owner: KubeObject,
  options: StatefulSetOptions,
  index: number,
  hash: string,
): void {
  const { name, tags } = options
  const container = makeContainer(options)
  const pod = `${name}-${index}`
  const claim = `data-${pod}`
  const labels = {
    ...appLabels(options),
    'apps.kubernetes.io/pod-index': String(index),
    'controller-revision-hash': `${name}-${hash}`,
    'statefulset.kubernetes.io/pod-name': pod,
  }
  const created = getRolloutTime(builder, options, tags.length - 1) + (options.replicas - index) * minutes
  const spec = {
    ...makePodSpec(container, options.spec),
    hostname: pod,
    subdomain: name,
    volumes: [{ name: 'data', persistentVolumeClaim: { claimName: claim } }],
  }
  const state = options.states?.[index]
  builder.add(makePod(builder, { name: pod, created, owner, labels, spec, container, state }))
  addVolume(builder, options, claim)
}

/** Adds a PVC and its bound PersistentVolume. */
function addVolume(builder: SampleBuilder, options: StatefulSetOptions, claim: string): void {
  const { namespace, storage, storageClass, age } = options
  const created = builder.ago(age)
  const common = { accessModes: ['ReadWriteOnce'], storageClassName: storageClass, volumeMode: 'Filesystem' }
  const pvc = makeObject('PersistentVolumeClaim', namespace, claim, created, {
    labels: selectorOf(options),
    finalizers: ['kubernetes.io/pvc-protection'],
    annotations: { 'pv.kubernetes.io/bind-completed': 'yes' },
  })
  const volume = `pvc-${pvc.metadata.uid}`
  const claimSpec = { ...common, resources: { requests: { storage } }, volumeName: volume }
  const status = { phase: 'Bound', accessModes: common.accessModes, capacity: { storage } }
  const manager = 'kube-controller-manager'
  builder.apply({ ...pvc, spec: claimSpec, status }, { manager, controller: manager })
  const handle = createHash('sha1').update(volume).digest('hex').slice(0, 12)
  const volumeSpec = {
    ...common,
    capacity: { storage },
    csi: { driver: 'block.csi.lanternfish.example', fsType: 'ext4', volumeHandle: `vol-${handle}` },
    claimRef: {
      apiVersion: 'v1',
      kind: 'PersistentVolumeClaim',
      namespace,
      name: claim,
      uid: pvc.metadata.uid,
    },
    persistentVolumeReclaimPolicy: 'Delete',
  }
  const object = makeObject('PersistentVolume', '', volume, created + 3000, {
    annotations: { 'pv.kubernetes.io/provisioned-by': 'block.csi.lanternfish.example' },
    finalizers: ['kubernetes.io/pv-protection'],
    spec: volumeSpec,
    status: { phase: 'Bound' },
  })
  builder.apply(object, { manager: 'csi-provisioner', controller: 'kube-controller-manager' })
}

export function addDaemonSet(builder: SampleBuilder, options: Omit<WorkloadOptions, 'replicas'>): KubeObject {
  const { namespace, name, tags, age } = options
  const workload = { ...options, replicas: nodeNames.length }
  const created = builder.ago(age)
  const spec = {
    selector: { matchLabels: selectorOf(options) },
    template: makePodTemplate(workload),
    updateStrategy: { type: 'RollingUpdate', rollingUpdate: { maxUnavailable: 1, maxSurge: 0 } },
    revisionHistoryLimit: 10,
  }
  const base = makeObject('DaemonSet', namespace, name, created, {
    labels: appLabels(options),
    annotations: { 'deprecated.daemonset.template.generation': String(tags.length) },
    generation: tags.length,
    spec,
  })
  const hash = addRevisions(builder, base, workload)
  const nodeCount = nodeNames.length
  const status = {
    currentNumberScheduled: nodeCount,
    numberMisscheduled: 0,
    desiredNumberScheduled: nodeCount,
    numberReady: nodeCount,
    observedGeneration: tags.length,
    updatedNumberScheduled: nodeCount,
    numberAvailable: nodeCount,
  }
  builder.apply({ ...base, status }, { manager: options.manager, controller: 'kube-controller-manager' })
  for (const [index, node] of nodeNames.entries()) {
    const labels = {
      ...appLabels(options),
      'controller-revision-hash': hash,
      'pod-template-generation': String(tags.length),
    }
    const container = makeContainer(workload)
    const podCreated = getRolloutTime(builder, workload, tags.length - 1) + index * minutes
    const spec = makePodSpec(container, options.spec)
    const name = podName(base, index)
    builder.add(makePod(builder, { name, created: podCreated, owner: base, labels, spec, container, node }))
  }
  return base
}
