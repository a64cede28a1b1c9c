import type { Consequence } from '#shared/ipc/index.ts'
import { usesParameter } from '#shared/policy/audit/parameters.ts'
import { listIfReadable } from '../listing.ts'
import { consequenceIfAny } from '../requests.ts'
import type { OperationContext, Target } from '../targets.ts'

/** Warns about admission policies that may use a deleted object as a parameter. */
export async function getParameterWarnings(
  ctx: OperationContext,
  targets: readonly Target[],
): Promise<Consequence[]> {
  const list = (kind: string) => listIfReadable(ctx, { group: 'admissionregistration.k8s.io', kind })
  const lookups = ['ValidatingAdmissionPolicy', 'MutatingAdmissionPolicy'].map(async kind => {
    const [policies, { found }] = await Promise.all([list(kind), list(`${kind}Binding`)])
    const bindings = [{ state: 'known', staleSince: null, items: found.map(({ object }) => object) } as const]
    return policies.found.filter(policy =>
      targets.some(({ object }) => usesParameter(policy.object, { before: object, after: null }, bindings)),
    )
  })
  const text = 'These policies may lose a parameter. The review shows which objects they would deny.'
  return [...consequenceIfAny((await Promise.all(lookups)).flat(), 'warning', text)]
}
