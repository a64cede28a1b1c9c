/**
 * The base of a pull request is taken to be deployed and working. Manifests alone do not show that, so this adds
 * ready Pods, their endpoints, and the objects that the base uses but that were created outside the repository.
 */

import { getCreatedSecretName } from '#main/cluster/forecast/index.ts'
import { addDefaults } from '#main/features/writes/plan/localWrite.ts'
import { keyOf } from '#main/offline/repository/index.ts'
import { createPodRequest } from '#shared/admission/trace/workloadPod.ts'
import { namespaceOf, referencesOf } from '#shared/kinds/index.ts'
import {
  fieldsOf,
  type KubeObject,
  listAt,
  numberAt,
  objectOf,
  stringMapAt,
  textAt,
} from '#shared/kube/index.ts'

/** The forecast checks no more Pods of one workload. */
const maxPods = 500

/** The fields that each kind of assumed object needs. */
const assumedFields: Readonly<Record<string, object>> = {
  '/Secret': {},
  '/ConfigMap': {},
  '/ServiceAccount': {},
  '/PersistentVolumeClaim': { spec: {} },
  'scheduling.k8s.io/PriorityClass': { value: 0 },
  'node.k8s.io/RuntimeClass': { handler: 'assumed' },
  'networking.k8s.io/IngressClass': { spec: {} },
  'storage.k8s.io/StorageClass': { provisioner: 'assumed' },
}

/** @param defined the keys of the objects that the repository or the snapshot has */
export function listAssumedObjects(
  objects: readonly KubeObject[],
  defined: ReadonlySet<string>,
): readonly KubeObject[] {
  const assumed = new Map<string, KubeObject>()
  const created = new Set(
    objects.map(object => `/Secret/${namespaceOf(object)}/${getCreatedSecretName(object)}`),
  )
  const add = (groupKind: string, metadata: KubeObject['metadata'], keys: readonly string[] = []): void => {
    const [group, kind = ''] = groupKind.split('/')
    const object = { apiVersion: group ? `${group}/v1` : 'v1', kind, metadata, ...assumedFields[groupKind] }
    const key = keyOf(object)
    if (!(groupKind in assumedFields) || metadata.name === '' || defined.has(key) || created.has(key)) return
    const data = { ...fieldsOf(assumed.get(key)?.data), ...Object.fromEntries(keys.map(name => [name, ''])) }
    assumed.set(key, Object.keys(data).length === 0 ? object : { ...object, data })
  }
  for (const object of objects) {
    for (const { kind, namespace, name, keys = [], subPathKeys = [] } of referencesOf(object))
      add(`${kind.group}/${kind.kind}`, { name, ...(namespace && { namespace }) }, [...keys, ...subPathKeys])
    for (const claim of listAt(object, 'spec', 'volumeClaimTemplates'))
      add('storage.k8s.io/StorageClass', { name: textAt(claim, 'spec', 'storageClassName') })
  }
  if (
    !objects.some(
      ({ kind, metadata }) => kind === 'StorageClass' && metadata.annotations?.[defaultClassKey] === 'true',
    )
  )
    add('storage.k8s.io/StorageClass', {
      name: 'assumed-default',
      annotations: { [defaultClassKey]: 'true' },
    })
  return [...assumed.values()]
}

const defaultClassKey = 'storageclass.kubernetes.io/is-default-class'

/** Returns the objects with ready Pods for their workloads, and endpoints for their Services. */
export function withRunningPods(objects: readonly KubeObject[]): readonly KubeObject[] {
  const running = objects.flatMap(object =>
    /^apps\/(?:Deployment|StatefulSet|DaemonSet)\//.test(keyOf(object)) ? startWorkload(object) : object,
  )
  const pods = Map.groupBy(
    running.filter(({ kind }) => kind === 'Pod'),
    namespaceOf,
  )
  const services = objects.filter(object => keyOf(object).startsWith('/Service/'))
  return [
    ...running,
    ...services.flatMap(service => createSlice(service, pods.get(namespaceOf(service)) ?? [])),
  ]
}

function startWorkload(object: KubeObject): readonly KubeObject[] {
  const { apiVersion, kind, metadata } = object
  const template = createPodRequest(objectOf(addDefaults(object)), namespaceOf(object))?.object as
    | KubeObject
    | undefined
  if (template === undefined) return [object]
  const uid = `assumed-${keyOf(object)}`
  const count = Math.max(0, Math.min(maxPods, numberAt(object, 'spec', 'replicas') ?? 1))
  const counters =
    kind === 'DaemonSet'
      ? [
          'desiredNumberScheduled',
          'currentNumberScheduled',
          'updatedNumberScheduled',
          'numberReady',
          'numberAvailable',
        ]
      : ['replicas', 'updatedReplicas', 'readyReplicas', 'availableReplicas']
  const start = numberAt(object, 'spec', 'ordinals', 'start') ?? 0
  const pods = Array.from({ length: count }, (_, index): KubeObject => {
    const isOrdered = kind === 'StatefulSet'
    const name = `${metadata.name}-${isOrdered ? '' : `${kind.toLowerCase()}-`}${start + index}`
    const labels = {
      ...template.metadata.labels,
      ...(isOrdered && {
        'statefulset.kubernetes.io/pod-name': name,
        'apps.kubernetes.io/pod-index': String(start + index),
      }),
    }
    const ownerReferences = [{ apiVersion, kind, name: metadata.name, uid, controller: true }]
    const containerStatuses = listAt(template, 'spec', 'containers').map(container => ({
      name: textAt(container, 'name'),
      ready: true,
      restartCount: 0,
      state: { running: {} },
    }))
    return {
      ...template,
      metadata: { ...template.metadata, namespace: namespaceOf(object), name, labels, ownerReferences },
      status: { phase: 'Running', conditions: [{ type: 'Ready', status: 'True' }], containerStatuses },
    }
  })
  const status = { observedGeneration: 1, ...Object.fromEntries(counters.map(name => [name, count])) }
  return [{ ...object, metadata: { ...metadata, uid, generation: 1 }, status }, ...pods]
}

function createSlice(service: KubeObject, pods: readonly KubeObject[]): readonly KubeObject[] {
  const { namespace = '', name } = service.metadata
  const selector = Object.entries(stringMapAt(service, 'spec', 'selector') ?? {})
  const selected = pods.filter(({ metadata }) =>
    selector.every(([key, value]) => metadata.labels?.[key] === value),
  )
  if (selector.length === 0 || selected.length === 0) return []
  return [
    {
      apiVersion: 'discovery.k8s.io/v1',
      kind: 'EndpointSlice',
      metadata: { namespace, name: `${name}-assumed`, labels: { 'kubernetes.io/service-name': name } },
      addressType: 'IPv4',
      ports: listAt(service, 'spec', 'ports').map(port => ({
        name: textAt(port, 'name'),
        protocol: textAt(port, 'protocol') || 'TCP',
        port: numberAt(port, 'targetPort') ?? numberAt(port, 'port'),
      })),
      endpoints: selected.map(pod => ({
        addresses: [],
        conditions: { ready: true },
        targetRef: { kind: 'Pod', namespace, name: pod.metadata.name },
      })),
    },
  ]
}
