import { fieldsOf, type KubeObject } from '#shared/kube/index.ts'

/** The ServiceAccount that the control plane creates in every namespace. */
export function createDefaultServiceAccount(namespace: string): KubeObject {
  return { apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name: 'default', namespace } }
}

/** Creates a default Namespace object for a namespace that has no manifest. */
export function createDefaultNamespace(name: string): KubeObject {
  return withControlPlaneFields({ apiVersion: 'v1', kind: 'Namespace', metadata: { name } })
}

/** Adds the fields that the control plane would set and that admission depends on. */
export function withControlPlaneFields(object: KubeObject): KubeObject {
  if (object.apiVersion !== 'v1') return object
  const { metadata } = object
  const status = fieldsOf(object.status)
  if (object.kind === 'Namespace') {
    const labels = { ...metadata.labels, 'kubernetes.io/metadata.name': metadata.name }
    return { ...object, metadata: { ...metadata, labels }, status: { phase: 'Active', ...status } }
  }
  if (object.kind !== 'ResourceQuota') return object
  const hard = fieldsOf(fieldsOf(object.spec).hard)
  const used = Object.keys(hard).map(resource => [resource, fieldsOf(status.used)[resource] ?? '0'])
  return { ...object, status: { hard, used: Object.fromEntries(used) } }
}
