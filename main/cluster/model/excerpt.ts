import { at, fieldsOf, type KubeObject, textAt } from '#shared/kube/index.ts'
import { extractFootprint } from './podFootprint.ts'

/** The fields that the diagnosis compares between objects, so that it needs no request for each object. */
export function extractExcerpt(kindKey: string, object: KubeObject): KubeObject | null {
  const fields = selectFields(kindKey, object)
  if (fields === null) return null
  const { name, namespace = '', uid = '', labels = {} } = object.metadata
  return {
    apiVersion: object.apiVersion,
    kind: object.kind,
    metadata: { name, namespace, uid, labels },
    ...fields,
  }
}

function pick(value: unknown, ...keys: readonly string[]): object {
  return Object.fromEntries(Object.entries(fieldsOf(value)).filter(([key]) => keys.includes(key)))
}

function selectFields(kindKey: string, object: KubeObject): object | null {
  const { spec, status } = object
  switch (kindKey) {
    case '/Pod':
      return textAt(spec, 'nodeName') === '' && at(status, 'phase') === 'Pending'
        ? { spec: { ...extractFootprint(object), ...pick(spec, 'nodeSelector', 'affinity') } }
        : null
    case '/Node':
      return { spec: pick(spec, 'taints', 'unschedulable', 'podCIDR'), status: pick(status, 'allocatable') }
    case '/PersistentVolume':
    case '/PersistentVolumeClaim':
      return { spec, status: pick(status, 'phase') }
    case 'policy/PodDisruptionBudget':
      return {
        spec: pick(spec, 'minAvailable', 'maxUnavailable'),
        status: pick(status, 'expectedPods', 'desiredHealthy'),
      }
    case 'batch/CronJob':
      return status ? { spec: pick(spec, 'schedule', 'concurrencyPolicy'), status } : null
    case 'networking.k8s.io/Ingress':
      return status ? { status } : null
    default:
      return null
  }
}
