import { valueAt } from '#shared/diff/index.ts'
import { constraintGroup } from '#shared/kinds/index.ts'
import type { KubeObject, ObjectRef } from '#shared/kube/index.ts'
import type { ResolvedKind } from './resolve.ts'

export interface OrderedObject {
  readonly object: KubeObject
  readonly ref: ObjectRef | null
  readonly resolved: ResolvedKind | null
}

/**
 * Kinds that other objects refer to, in install order. Other kinds follow in manifest order. Source: Helm,
 * kind_sorter.go.
 */
const installOrder = [
  ...['Namespace', 'CustomResourceDefinition', 'PriorityClass', 'StorageClass', 'ServiceAccount', 'Secret'],
  ...['ConfigMap', 'PersistentVolume', 'PersistentVolumeClaim', 'ClusterRole', 'ClusterRoleBinding', 'Role'],
  ...['RoleBinding', 'RuntimeClass', 'Service', 'ConstraintTemplate'],
]
/** Applied last, because they reject requests until their backends exist. */
const installLastPattern =
  /^(?:(?:Validating|Mutating)(?:WebhookConfiguration|AdmissionPolicyBinding)|APIService)$/

export const isInstalledLast = ({ kind }: Pick<KubeObject, 'kind'>): boolean => installLastPattern.test(kind)

/** Objects with a lower rank are applied first. */
export function getInstallRank({ kind }: KubeObject): number {
  if (installOrder.includes(kind)) return installOrder.indexOf(kind)
  return isInstalledLast({ kind }) ? installOrder.length + 1 : installOrder.length
}

/** The key that dependents use to refer to an object. */
export function keyOf({ object, ref }: OrderedObject): string {
  return `${object.kind}/${ref?.namespace}/${ref?.name}`
}

/** Keys of the objects that must exist before this one is applied, other than its Namespace. */
export function getDependencyKeys({ object, ref, resolved }: OrderedObject): readonly string[] {
  const field = (...path: readonly string[]) => String(valueAt(object, path))
  const roleKind = field('roleRef', 'kind')
  return [
    `CustomResourceDefinition//${resolved?.resource}.${resolved?.group}`,
    ...(resolved?.group === constraintGroup ? [`ConstraintTemplate//${resolved.resource}`] : []),
    `ServiceAccount/${ref?.namespace}/${field('spec', 'serviceAccountName')}`,
    `PriorityClass//${field('spec', 'priorityClassName')}`,
    `RuntimeClass//${field('spec', 'runtimeClassName')}`,
    `${roleKind}/${roleKind === 'Role' ? ref?.namespace : ''}/${field('roleRef', 'name')}`,
  ]
}
