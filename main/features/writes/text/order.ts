import type { KubeObject, ObjectRef } from '#shared/kube/index.ts'
import { valueAt } from '../plan/fields.ts'
import type { ResolvedKind } from './resolve.ts'

export interface Ordered {
  readonly object: KubeObject
  readonly ref: ObjectRef | null
  readonly resolved: ResolvedKind | null
}

/** Kinds that others name, first to last; all else comes after them in the order of the text. Source: Helm, kind_sorter.go. */
const first = [
  ...['Namespace', 'CustomResourceDefinition', 'PriorityClass', 'StorageClass', 'ServiceAccount', 'Secret'],
  ...['ConfigMap', 'PersistentVolume', 'PersistentVolumeClaim', 'ClusterRole', 'ClusterRoleBinding', 'Role'],
  ...['RoleBinding', 'RuntimeClass', 'Service'],
]
/** Refuse what they judge while what they call is not there yet: they come last. */
const last = /^(?:(?:Validating|Mutating)(?:WebhookConfiguration|AdmissionPolicyBinding)|APIService)$/

/** Objects are sent stage by stage, from 0 on. */
export function stageOf({ kind }: KubeObject): number {
  if (first.includes(kind)) return first.indexOf(kind)
  return last.test(kind) ? first.length + 1 : first.length
}

/** How an object of a text is called by those that need it. */
export function keyOf({ object, ref }: Ordered): string {
  return `${object.kind}/${ref?.namespace}/${ref?.name}`
}

/** What admission and validation look up when they judge an object, beside its namespace; as `keyOf` has it. */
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
