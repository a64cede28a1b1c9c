import { type KubeObject, listAt, textAt } from '#shared/kube/index.ts'
import { kinds, kindsIn, namespaceOf, type Reference, referenceByName } from './lookup.ts'

const group = 'rbac.authorization.k8s.io'
export const roleBindingKinds = kindsIn(group, 'RoleBinding', 'ClusterRoleBinding')

/** The role that a binding grants, and the ServiceAccounts that receive it. All are optional references. */
export function bindingReferences(binding: KubeObject): readonly Reference[] {
  const kind = textAt(binding, 'roleRef', 'kind')
  return [
    ...referenceByName(
      'grants',
      { group, kind },
      namespaceOf(binding),
      textAt(binding, 'roleRef', 'name'),
      true,
    ),
    ...listAt(binding, 'subjects')
      .filter(subject => textAt(subject, 'kind') === 'ServiceAccount')
      .flatMap(subject => {
        const namespace = textAt(subject, 'namespace') || namespaceOf(binding)
        return referenceByName('grants to', kinds.serviceAccount, namespace, textAt(subject, 'name'), true)
      }),
  ]
}
