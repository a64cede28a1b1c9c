import { type ObjectRef, toObjectKey } from '#shared/kube/index.ts'
import type { CatalogPolicy, PolicyCatalog } from '#shared/policy/catalog/types.ts'

/** Finds a policy by its own reference, or by that of a binding or constraint. */
export function findPolicy({ policies }: PolicyCatalog, object: ObjectRef): CatalogPolicy | undefined {
  return policies.find(policy =>
    [policy, ...policy.bindings].some(({ ref }) => ref !== null && toObjectKey(ref) === toObjectKey(object)),
  )
}

export interface PolicyPart {
  readonly role: 'binding' | 'constraint' | 'parameter' | 'exception'
  readonly ref: ObjectRef
}

/** The objects besides the policy that decide its effect. An engine generates its native policies again. */
export function getPolicyParts({ bindings, related = [] }: CatalogPolicy): readonly PolicyPart[] {
  return [
    ...bindings.flatMap(({ ref, caption, parameter }): PolicyPart[] => [
      ...(ref === null ? [] : [{ role: caption === 'Constraint' ? 'constraint' : 'binding', ref } as const]),
      ...(parameter?.refs ?? []).map((ref): PolicyPart => ({ role: 'parameter', ref })),
    ]),
    ...related
      .filter(({ role }) => role === 'Exception')
      .map(({ ref }): PolicyPart => ({ role: 'exception', ref })),
  ]
}

/** Says why `getPolicyParts` may be incomplete in the cluster with this label. */
export function describeUnreadParts(catalog: PolicyCatalog, policy: CatalogPolicy, label: string): string[] {
  const unread = catalog.sources.filter(({ state }) => state === 'unreadable' || state === 'loading')
  const hidesExceptions = unread.some(({ kind }) => kind === 'PolicyException' || kind.endsWith('kyverno.io'))
  return [
    catalog.isPartial && `The snapshot ${label} may lack some bindings, exceptions or parameters.`,
    policy.fallbackOutcome?.state === 'unknown' &&
      `Could not list the policy’s bindings or constraints in ${label}.`,
    policy.engine === 'Kyverno' && hidesExceptions && `Could not list the PolicyExceptions in ${label}.`,
    ...policy.bindings.map(
      ({ name, parameter }) =>
        parameter?.state === 'unknown' &&
        `Could not read the parameter of binding ${name} (${parameter.kind} ${parameter.name}) in ${label}.`,
    ),
  ].filter(note => typeof note === 'string')
}
