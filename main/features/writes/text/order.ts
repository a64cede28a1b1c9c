import type { KubeObject, ObjectRef } from '#shared/kube/index.ts'
import { valueAt } from '../plan/fields.ts'
import type { ResolvedKind } from './resolve.ts'

export interface Ordered {
  readonly object: KubeObject
  readonly ref: ObjectRef | null
  readonly resolved: ResolvedKind | null
}

/**
 * Kinds that other objects refer to, in install order. Other kinds follow in manifest order. Source: Helm,
 * kind_sorter.go.
 */
const first = [
  ...['Namespace', 'CustomResourceDefinition', 'PriorityClass', 'StorageClass', 'ServiceAccount', 'Secret'],
  ...['ConfigMap', 'PersistentVolume', 'PersistentVolumeClaim', 'ClusterRole', 'ClusterRoleBinding', 'Role'],
  ...['RoleBinding', 'RuntimeClass', 'Service'],
]
/** Applied last, because they reject requests until their backends exist. */
const last = /^(?:(?:Validating|Mutating)(?:WebhookConfiguration|AdmissionPolicyBinding)|APIService)$/

/** Lower stages are sent first. */
export function stageOf({ kind }: KubeObject): number {
  if (first.includes(kind)) return first.indexOf(kind)
  return last.test(kind) ? first.length + 1 : first.length
}

/** The key that dependents use to refer to an object. */
export function keyOf({ object, ref }: Ordered): string {
  return `${object.kind}/${ref?.namespace}/${ref?.name}`
}

/** Keys of the objects that admission and validation look up for this one, other than its Namespace. */
export function lookedUpFor({ object, ref, resolved }: Ordered): readonly string[] {
  const at = (...path: readonly string[]) => String(valueAt(object, path))
  const role = at('roleRef', 'kind')
  return [
    `CustomResourceDefinition//${resolved?.resource}.${resolved?.group}`,
    `ServiceAccount/${ref?.namespace}/${at('spec', 'serviceAccountName')}`,
    `PriorityClass//${at('spec', 'priorityClassName')}`,
    `RuntimeClass//${at('spec', 'runtimeClassName')}`,
    `${role}/${role === 'Role' ? ref?.namespace : ''}/${at('roleRef', 'name')}`,
  ]
}
