import type { ManifestRef } from '#shared/kube/index.ts'
import type { AccessModel } from './model.ts'

export interface BindingProblem {
  readonly check: 'malformed' | 'missingRole' | 'missingAccount' | 'anonymous'
  readonly ref: ManifestRef
  readonly message: string
  readonly isDefault: boolean
}

export interface ObjectLookups {
  /** Whether the list that would contain this role was fully loaded. */
  readonly isRoleListLoaded: (role: ManifestRef) => boolean
  /** Returns null if the ServiceAccounts could not be read. */
  readonly serviceAccountExists: (namespace: string, name: string) => boolean | null
}

export function findBindingProblems(
  model: AccessModel,
  { isRoleListLoaded, serviceAccountExists }: ObjectLookups,
): readonly BindingProblem[] {
  const problems: BindingProblem[] = model.malformed.map(({ ref, field }) => ({
    check: 'malformed',
    ref,
    message: `${field} is malformed, so answers may miss what it grants.`,
    isDefault: false,
  }))
  for (const { ref, role, rules, subjects, isDefault } of model.bindings) {
    // The only role that Kubernetes grants to anonymous users by default is system:public-info-viewer.
    const add = (check: BindingProblem['check'], message: string): number =>
      problems.push({
        check,
        ref,
        message,
        isDefault: isDefault && (check !== 'anonymous' || role.name === 'system:public-info-viewer'),
      })
    if (rules === null && isRoleListLoaded(role))
      add(
        'missingRole',
        `${role.kind} ${role.name} does not exist. Anyone who can create it controls what this binding grants.`,
      )
    for (const { kind, name, namespace } of subjects) {
      if (kind === 'ServiceAccount' && serviceAccountExists(namespace, name) === false)
        add(
          'missingAccount',
          `ServiceAccount ${namespace}/${name} does not exist. An account created with that name gets ${role.kind} ${role.name}.`,
        )
      if (
        `${kind} ${name}` === 'User system:anonymous' ||
        `${kind} ${name}` === 'Group system:unauthenticated'
      )
        add('anonymous', `Anonymous users get ${role.kind} ${role.name}.`)
    }
  }
  return problems
}
