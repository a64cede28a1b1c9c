import { createHash } from 'node:crypto'
import type { KubeObject } from '#shared/kube/index.ts'
import { nodeNames, type SampleBuilder } from './builder.ts'
import { makeObject, minuteMs } from './objects.ts'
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
  const { namespace, name, imageTags } = options
  let hash = ''
  for (const [index, tag] of imageTags.entries()) {
    hash = templateHash(namespace, name, tag)
    const createdAt = getRolloutTime(builder, options, index)
    const labels = { ...appLabels(options), 'controller.kubernetes.io/hash': hash }
    const content = { spec: { template: { $patch: 'replace', ...makePodTemplate(options, tag) } } }
    const object = makeObject('ControllerRevision', namespace, `${name}-${hash}`, createdAt, {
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

export function addStatefulSet(builder: SampleBuilder, options: StatefulSetOptions): void {
  const { namespace, name, replicas, imageTags, ageMs, storage, storageClass } = options
  const createdAt = builder.ago(ageMs)
  const labels = appLabels(options)
  const claimTemplate = {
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
      { apiVersion: 'v1', kind: 'PersistentVolumeClaim', ...claimTemplate, status: { phase: 'Pending' } },
    ],
    podManagementPolicy: 'OrderedReady',
    updateStrategy: { type: 'RollingUpdate', rollingUpdate: { partition: 0 } },
    revisionHistoryLimit: 10,
  }
  const statefulSet = makeObject('StatefulSet', namespace, name, createdAt, {
    labels,
    generation: imageTags.length,
    spec,
  })
  const hash = addRevisions(builder, statefulSet, options)
  const readyCount = countReadyReplicas(options)
  const revision = `${name}-${hash}`
  const status = {
    observedGeneration: imageTags.length,
    replicas,
    readyReplicas: readyCount,
    currentReplicas: replicas,
    updatedReplicas: replicas,
    availableReplicas: readyCount,
    currentRevision: revision,
    updateRevision: revision,
    collisionCount: 0,
  }
  builder.apply({ ...statefulSet, status }, { controller: 'kube-controller-manager' })
  for (let index = 0; index < replicas; index++)
    addStatefulReplica(builder, statefulSet, options, index, hash)
}

function addStatefulReplica(
  builder: SampleBuilder,
  owner: KubeObject,
  options: StatefulSetOptions,
  index: number,
  hash: string,
): void {
  const { name, imageTags } = options
  const container = makeContainer(options)
  const replicaName = `${name}-${index}`
  const claimName = `data-${replicaName}`
  const labels = {
    ...appLabels(options),
    'apps.kubernetes.io/pod-index': String(index),
    'controller-revision-hash': `${name}-${hash}`,
    'statefulset.kubernetes.io/pod-name': replicaName,
  }
  const createdAt =
    getRolloutTime(builder, options, imageTags.length - 1) + (options.replicas - index) * minuteMs
  const spec = {
    ...makePodSpec(container, options.spec),
    hostname: replicaName,
    subdomain: name,
    volumes: [{ name: 'data', persistentVolumeClaim: { claimName } }],
  }
  const state = options.states?.[index]
  builder.add(makePod(builder, { name: replicaName, createdAt, owner, labels, spec, container, state }))
  addVolume(builder, options, claimName)
}

/** Adds a PVC and its bound PersistentVolume. */
function addVolume(builder: SampleBuilder, options: StatefulSetOptions, claimName: string): void {
  const { namespace, storage, storageClass, ageMs } = options
  const createdAt = builder.ago(ageMs)
  const common = { accessModes: ['ReadWriteOnce'], storageClassName: storageClass, volumeMode: 'Filesystem' }
  const pvc = makeObject('PersistentVolumeClaim', namespace, claimName, createdAt, {
    labels: selectorOf(options),
    finalizers: ['kubernetes.io/pvc-protection'],
    annotations: { 'pv.kubernetes.io/bind-completed': 'yes' },
  })
  const volumeName = `pvc-${pvc.metadata.uid}`
  const claimSpec = { ...common, resources: { requests: { storage } }, volumeName }
  const status = { phase: 'Bound', accessModes: common.accessModes, capacity: { storage } }
  const manager = 'kube-controller-manager'
  builder.apply({ ...pvc, spec: claimSpec, status }, { manager, controller: manager })
  const handle = createHash('sha1').update(volumeName).digest('hex').slice(0, 12)
  const volumeSpec = {
    ...common,
    capacity: { storage },
    csi: { driver: 'block.csi.lanternfish.example', fsType: 'ext4', volumeHandle: `vol-${handle}` },
    claimRef: {
      apiVersion: 'v1',
      kind: 'PersistentVolumeClaim',
      namespace,
      name: claimName,
      uid: pvc.metadata.uid,
    },
    persistentVolumeReclaimPolicy: 'Delete',
  }
  const object = makeObject('PersistentVolume', '', volumeName, createdAt + 3000, {
    annotations: { 'pv.kubernetes.io/provisioned-by': 'block.csi.lanternfish.example' },
    finalizers: ['kubernetes.io/pv-protection'],
    spec: volumeSpec,
    status: { phase: 'Bound' },
  })
  builder.apply(object, { manager: 'csi-provisioner', controller: 'kube-controller-manager' })
}

export function addDaemonSet(builder: SampleBuilder, options: Omit<WorkloadOptions, 'replicas'>): void {
  const { namespace, name, imageTags, ageMs } = options
  const workload = { ...options, replicas: nodeNames.length }
  const createdAt = builder.ago(ageMs)
  const spec = {
    selector: { matchLabels: selectorOf(options) },
    template: makePodTemplate(workload),
    updateStrategy: { type: 'RollingUpdate', rollingUpdate: { maxUnavailable: 1, maxSurge: 0 } },
    revisionHistoryLimit: 10,
  }
  const daemonSet = makeObject('DaemonSet', namespace, name, createdAt, {
    labels: appLabels(options),
    annotations: { 'deprecated.daemonset.template.generation': String(imageTags.length) },
    generation: imageTags.length,
    spec,
  })
  const hash = addRevisions(builder, daemonSet, workload)
  const nodeCount = nodeNames.length
  const status = {
    currentNumberScheduled: nodeCount,
    numberMisscheduled: 0,
    desiredNumberScheduled: nodeCount,
    numberReady: nodeCount,
    observedGeneration: imageTags.length,
    updatedNumberScheduled: nodeCount,
    numberAvailable: nodeCount,
  }
  builder.apply({ ...daemonSet, status }, { manager: options.manager, controller: 'kube-controller-manager' })
  for (const [index, node] of nodeNames.entries()) {
    const labels = {
      ...appLabels(options),
      'controller-revision-hash': hash,
      'pod-template-generation': String(imageTags.length),
    }
    const container = makeContainer(workload)
    const podCreatedAt = getRolloutTime(builder, workload, imageTags.length - 1) + index * minuteMs
    const spec = makePodSpec(container, options.spec)
    const name = podName(daemonSet, index)
    builder.add(
      makePod(builder, { name, createdAt: podCreatedAt, owner: daemonSet, labels, spec, container, node }),
    )
  }
}
