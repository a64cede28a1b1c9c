import { PackedObject, type SnapshotStore } from '#main/offline/simulator/store/index.ts'
import {
  createDefaultNamespace,
  createDefaultServiceAccount,
  withControlPlaneFields,
} from '#shared/admission/trace/controlPlaneDefaults.ts'
import { withDefaults } from '#shared/apiserver/defaults/decode.ts'
import { notInSnapshotReason } from '#shared/errors/index.ts'
import { type KubeObject, objectOf, textAt } from '#shared/kube/index.ts'

/** The PriorityClasses that every API server creates. */
const systemPriorities = { 'system-cluster-critical': 2_000_000_000, 'system-node-critical': 2_000_001_000 }

/** Adds the defaults and built-in objects that a control plane would create in a real cluster. */
export function addControlPlaneDefaults(store: SnapshotStore): void {
  const list = (resource: string): readonly KubeObject[] => store.collection({ group: '', resource }).list()
  const put = (group: string, resource: string, object: KubeObject): void => {
    const { namespace = '', name } = object.metadata
    const key = `${namespace}/${name}`
    const metadata = { uid: `assumed-${resource}-${key}`, resourceVersion: '1', ...object.metadata }
    const bytes = Buffer.from(JSON.stringify({ ...object, metadata }, bigintReplacer))
    store.loadPacked({ group, resource }, new PackedObject(key, bytes))
  }
  const putIfAbsent = (group: string, resource: string, object: KubeObject): void => {
    const { namespace = '', name } = object.metadata
    if (store.get({ group, resource }, namespace, name) === null) put(group, resource, object)
  }
  for (const namespace of list('namespaces')) {
    const { name } = namespace.metadata
    const isInferred = textAt(namespace, 'status', 'phase') === notInSnapshotReason
    const completed = isInferred
      ? { ...createDefaultNamespace(name), status: namespace.status }
      : withControlPlaneFields(namespace)
    put('', 'namespaces', completed)
    putIfAbsent('', 'serviceaccounts', createDefaultServiceAccount(name))
  }
  for (const quota of list('resourcequotas')) put('', 'resourcequotas', withControlPlaneFields(quota))
  for (const limitRange of list('limitranges')) {
    const { object } = withDefaults({ group: '', version: 'v1', kind: 'LimitRange' }, objectOf(limitRange))
    put('', 'limitranges', object as unknown as KubeObject)
  }
  for (const [name, value] of Object.entries(systemPriorities))
    putIfAbsent('scheduling.k8s.io', 'priorityclasses', {
      apiVersion: 'scheduling.k8s.io/v1',
      kind: 'PriorityClass',
      metadata: { name },
      value,
      preemptionPolicy: 'PreemptLowerPriority',
    })
}

/** Serializes bigints as strings. In these kinds they are always quantities, which allow strings. */
function bigintReplacer(_key: string, value: unknown): unknown {
  return typeof value === 'bigint' ? String(value) : value
}
