import { type ClusterModel, readModel } from '#main/cluster/model/index.ts'
import type { Consequence } from '#shared/ipc/index.ts'
import { itemsOf } from '#shared/kube/index.ts'
import { usesParameter } from '#shared/policy/audit/parameters.ts'
import { toTarget } from '../listing.ts'
import { consequenceIfAny } from '../requests.ts'
import type { OperationContext, Target } from '../targets.ts'

const group = 'admissionregistration.k8s.io'
const policyKinds = ['ValidatingAdmissionPolicy', 'MutatingAdmissionPolicy']

/** Warns about admission policies that may use a deleted object as a parameter. */
export async function getParameterWarnings(
  ctx: OperationContext,
  targets: readonly Target[],
): Promise<Consequence[]> {
  // The impact section of the review that follows reports unreadable policies.
  const { value: policies } = await readModel(ctx, model =>
    policyKinds.flatMap(kind => findPolicies(model, kind, targets)),
  )
  const text = 'These policies may lose a parameter. The review shows which objects they would deny.'
  return [...consequenceIfAny(policies, 'warning', text)]
}

function findPolicies(model: ClusterModel, kind: string, targets: readonly Target[]): readonly Target[] {
  const info = model.findKind(group, kind)
  if (info === null) return []
  const bindings = model.sources.readKind(group, `${kind}Binding`)
  return itemsOf(model.sources.read({ info }))
    .filter(policy =>
      targets.some(({ object }) => usesParameter(policy, { before: object, after: null }, [bindings])),
    )
    .map(policy => toTarget(info, policy))
}
