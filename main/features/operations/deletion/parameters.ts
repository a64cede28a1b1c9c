import type { Consequence } from '#shared/ipc/index.ts'
import { usesParameter } from '#shared/policy/audit/parameters.ts'
import { listByGroupKind } from '../listing.ts'
import { consequenceIfAny } from '../requests.ts'
import type { OperationContext, Target } from '../targets.ts'

/** Warns about admission policies that may use a deleted object as a parameter. */
export async function getParameterWarnings(
  ctx: OperationContext,
  targets: readonly Target[],
): Promise<Consequence[]> {
  // The impact section of the review that follows reports unreadable policies.
  const listAdmissionKind = (kind: string) =>
    listByGroupKind(ctx, { group: 'admissionregistration.k8s.io', kind }, { handlesError: true })
  const lookups = ['ValidatingAdmissionPolicy', 'MutatingAdmissionPolicy'].map(async kind => {
    const [policies, { items }] = await Promise.all([
      listAdmissionKind(kind),
      listAdmissionKind(`${kind}Binding`),
    ])
    const bindingLists = [
      { state: 'known', staleSince: null, items: items.map(({ object }) => object) } as const,
    ]
    return policies.items.filter(policy =>
      targets.some(({ object }) =>
        usesParameter(policy.object, { before: object, after: null }, bindingLists),
      ),
    )
  })
  const text = 'These policies may lose a parameter. The review shows which objects they would deny.'
  return [...consequenceIfAny((await Promise.all(lookups)).flat(), 'warning', text)]
}
