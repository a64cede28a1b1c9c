import type { TraceRequest } from '#shared/apiserver/request/types.ts'
import {
  at,
  isMapping,
  type JsonObject,
  numberAt,
  type OwnerReference,
  objectOf,
  objectsAt,
  textAt,
  withImplicitGroups,
} from '#shared/kube/index.ts'
import { selectNodeByName } from '#shared/scheduling/index.ts'

/** Placeholders for values that exist only after the workload is stored. */
const placeholderHash = 'xxxxxxxxxx'
const placeholderUid = '00000000-0000-0000-0000-000000000000'
const placeholderTime = '00000000'

/** What a controller adds to the Pod template. */
interface PodAdditions {
  readonly owner: OwnerReference
  readonly metadata?: JsonObject
  readonly labels?: JsonObject
  readonly annotations?: JsonObject
  readonly spec?: JsonObject
}

interface Controller {
  /** Its ServiceAccount in kube-system. */
  readonly serviceAccount: string
  /** Path of the spec that contains the Pod template. Default: `spec`. */
  readonly specPath?: readonly string[]
  readonly getAdditions: (workload: OwnerReference, spec: JsonObject, object: JsonObject) => PodAdditions
}

/** Source: kubernetes, pkg/controller. */
const controllers: ReadonlyMap<string, Controller> = new Map<string, Controller>([
  [
    'apps/v1 Deployment',
    {
      serviceAccount: 'replicaset-controller',
      getAdditions: ({ name }) => ({
        owner: {
          apiVersion: 'apps/v1',
          kind: 'ReplicaSet',
          name: `${name}-${placeholderHash}`,
          uid: placeholderUid,
        },
        labels: { 'pod-template-hash': placeholderHash },
      }),
    },
  ],
  ['apps/v1 ReplicaSet', { serviceAccount: 'replicaset-controller', getAdditions: owner => ({ owner }) }],
  [
    'v1 ReplicationController',
    { serviceAccount: 'replication-controller', getAdditions: owner => ({ owner }) },
  ],
  [
    'apps/v1 StatefulSet',
    { serviceAccount: 'statefulset-controller', getAdditions: getStatefulSetAdditions },
  ],
  ['apps/v1 DaemonSet', { serviceAccount: 'daemon-set-controller', getAdditions: getDaemonSetAdditions }],
  ['batch/v1 Job', { serviceAccount: 'job-controller', getAdditions: getJobAdditions }],
  [
    'batch/v1 CronJob',
    {
      serviceAccount: 'job-controller',
      specPath: ['spec', 'jobTemplate', 'spec'],
      getAdditions: ({ name }, spec) =>
        getJobAdditions(
          { apiVersion: 'batch/v1', kind: 'Job', name: `${name}-${placeholderTime}`, uid: placeholderUid },
          spec,
        ),
    },
  ],
])

function controllerOf(object: unknown): Controller | undefined {
  return controllers.get(`${textAt(object, 'apiVersion')} ${textAt(object, 'kind')}`)
}

/** The Pod template of a workload that a built-in controller manages, or undefined. */
export function getWorkloadTemplate(object: unknown): JsonObject | undefined {
  const controller = controllerOf(object)
  const template = controller && at(object, ...(controller.specPath ?? ['spec']), 'template')
  return isMapping(template) ? objectOf(template) : undefined
}

/** The field of a workload that contains its Pod template. */
export function getTemplateField(object: unknown): string {
  return [...(controllerOf(object)?.specPath ?? ['spec']), 'template'].join('.')
}

/** The request with which a workload's controller creates its first Pod. Null for other objects. */
export function createPodRequest(object: JsonObject | null, namespace: string): TraceRequest | null {
  const controller = controllerOf(object)
  const template = getWorkloadTemplate(object)
  if (object === null || controller === undefined || template === undefined) return null
  const workload: OwnerReference = {
    apiVersion: textAt(object, 'apiVersion'),
    kind: textAt(object, 'kind'),
    name: textAt(object, 'metadata', 'name') || `${textAt(object, 'metadata', 'generateName')}xxxxx`,
    uid: textAt(object, 'metadata', 'uid') || placeholderUid,
  }
  const spec = objectOf(at(object, ...(controller.specPath ?? ['spec'])))
  const pod = createPod(template, namespace, controller.getAdditions(workload, spec, object))
  return {
    operation: 'CREATE',
    verb: 'create',
    resource: { group: '', version: 'v1', resource: 'pods' },
    kind: { group: '', version: 'v1', kind: 'Pod' },
    subresource: '',
    namespace,
    name: textAt(pod, 'metadata', 'name'),
    object: pod,
    oldObject: null,
    options: { kind: 'CreateOptions', apiVersion: 'meta.k8s.io/v1' },
    user: withImplicitGroups(`system:serviceaccount:kube-system:${controller.serviceAccount}`),
    dryRun: false,
    isObjectKnown: true,
  }
}

function createPod(template: JsonObject, namespace: string, additions: PodAdditions): JsonObject {
  const templateMetadata = objectOf(template.metadata)
  const labels = { ...objectOf(templateMetadata.labels), ...additions.labels }
  const annotations = { ...objectOf(templateMetadata.annotations), ...additions.annotations }
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: {
      generateName: `${additions.owner.name}-`,
      namespace,
      ...(Object.keys(labels).length === 0 ? {} : { labels }),
      ...(Object.keys(annotations).length === 0 ? {} : { annotations }),
      ...(Array.isArray(templateMetadata.finalizers) ? { finalizers: templateMetadata.finalizers } : {}),
      ownerReferences: [{ ...additions.owner, controller: true, blockOwnerDeletion: true }],
      ...additions.metadata,
    },
    spec: { ...objectOf(template.spec), ...additions.spec },
  }
}

function getStatefulSetAdditions(owner: OwnerReference, spec: JsonObject): PodAdditions {
  const ordinal = String(numberAt(spec, 'ordinals', 'start') ?? 0)
  const name = `${owner.name}-${ordinal}`
  const claimNames = objectsAt(spec, 'volumeClaimTemplates').map(claim => textAt(claim, 'metadata', 'name'))
  const volumes = [
    ...claimNames.map(claim => ({ name: claim, persistentVolumeClaim: { claimName: `${claim}-${name}` } })),
    ...objectsAt(spec, 'template', 'spec', 'volumes').filter(
      volume => !claimNames.includes(textAt(volume, 'name')),
    ),
  ]
  const subdomain = textAt(spec, 'serviceName')
  return {
    owner,
    metadata: { name },
    labels: {
      'controller-revision-hash': `${owner.name}-${placeholderHash}`,
      'statefulset.kubernetes.io/pod-name': name,
      'apps.kubernetes.io/pod-index': ordinal,
    },
    spec: {
      hostname: name,
      ...(subdomain === '' ? {} : { subdomain }),
      ...(volumes.length === 0 ? {} : { volumes }),
    },
  }
}

function getDaemonSetAdditions(owner: OwnerReference, spec: JsonObject, object: JsonObject): PodAdditions {
  const podSpec = objectOf(at(spec, 'template', 'spec'))
  const toTolerations = (effect: string, taints: readonly string[]): readonly JsonObject[] =>
    taints.map(taint => ({ key: `node.kubernetes.io/${taint}`, operator: 'Exists', effect }))
  const added = [
    ...toTolerations('NoExecute', ['not-ready', 'unreachable']),
    ...toTolerations('NoSchedule', ['disk-pressure', 'memory-pressure', 'pid-pressure', 'unschedulable']),
    ...toTolerations('NoSchedule', podSpec.hostNetwork === true ? ['network-unavailable'] : []),
  ]
  const userTolerations = objectsAt(podSpec, 'tolerations').filter(
    existing =>
      !added.some(toleration =>
        ['key', 'operator', 'effect'].every(field => existing[field] === toleration[field]),
      ),
  )
  const affinity = objectOf(podSpec.affinity)
  const nodeAffinity = {
    ...objectOf(affinity.nodeAffinity),
    requiredDuringSchedulingIgnoredDuringExecution: objectOf(selectNodeByName('xxxxx')),
  }
  const generation = textAt(object, 'metadata', 'annotations', 'deprecated.daemonset.template.generation')
  return {
    owner,
    labels: { 'controller-revision-hash': placeholderHash, 'pod-template-generation': generation || '1' },
    spec: { tolerations: [...userTolerations, ...added], affinity: { ...affinity, nodeAffinity } },
  }
}

export const jobTrackingFinalizer = 'batch.kubernetes.io/job-tracking'
const completionIndexKey = 'batch.kubernetes.io/job-completion-index'

function getJobAdditions(owner: OwnerReference, spec: JsonObject): PodAdditions {
  const { name, uid } = owner
  const template = objectOf(spec.template)
  const labels =
    spec.manualSelector === true
      ? {}
      : {
          'batch.kubernetes.io/controller-uid': uid,
          'batch.kubernetes.io/job-name': name,
          'controller-uid': uid,
          'job-name': name,
        }
  const templateFinalizers = objectOf(template.metadata).finalizers
  const finalizers = [
    ...new Set([...(Array.isArray(templateFinalizers) ? templateFinalizers : []), jobTrackingFinalizer]),
  ]
  if (spec.completionMode !== 'Indexed') return { owner, labels, metadata: { finalizers } }
  const containerLists = ['initContainers', 'containers'].flatMap(list => {
    const containers = objectsAt(template, 'spec', list)
    return containers.length === 0 ? [] : [[list, containers.map(withCompletionIndexEnv)] as const]
  })
  return {
    owner,
    metadata: { finalizers, generateName: `${name}-0-` },
    labels: { ...labels, [completionIndexKey]: '0' },
    annotations: { [completionIndexKey]: '0' },
    spec: { hostname: `${name}-0`, ...Object.fromEntries(containerLists) },
  }
}

function withCompletionIndexEnv(container: JsonObject): JsonObject {
  const name = 'JOB_COMPLETION_INDEX'
  const env = objectsAt(container, 'env')
  if (env.some(variable => variable.name === name)) return container
  const valueFrom = { fieldRef: { fieldPath: `metadata.labels['${completionIndexKey}']` } }
  return { ...container, env: [...env, { name, valueFrom }] }
}
