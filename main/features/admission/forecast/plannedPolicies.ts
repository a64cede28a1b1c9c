import type { Sources } from '#main/cluster/live/index.ts'
import type { Steps } from '#shared/async/index.ts'
import type { Failure } from '#shared/kinds/index.ts'
import { isSet, itemsOf, type KubeObject, textAt } from '#shared/kube/index.ts'
import { beforeAndAfter } from '#shared/policy/audit/parameters.ts'
import { buildCheckInput } from '#shared/policy/findings/checkInput.ts'
import { checkPolicyEntries } from '#shared/policy/findings/checks/entries.ts'
import { checkExpressionsStatically } from '#shared/policy/findings/checks/expressions.ts'
import { checkMutations } from '#shared/policy/findings/checks/mutations.ts'
import { isAdmissionKind, readPolicySnapshot } from '../policies.ts'
import { createEmptySources, type FailureOptions, filterList, toFailures } from './failureChecks.ts'

const policyNameOf = (object: KubeObject): string =>
  textAt(object, 'spec', 'policyName') || object.metadata.name

/** Checks the parameters of all policies, and the expressions of those that the plan changes or binds. */
export function* checkPlannedPolicies(sources: Sources, options: FailureOptions): Steps<readonly Failure[]> {
  const snapshot = readPolicySnapshot(sources)
  const changedObjects = options.overlay.changes.flatMap(beforeAndAfter)
  const changed = new Set(changedObjects.filter(({ kind }) => isAdmissionKind(kind)).map(policyNameOf))
  const policies = { ...snapshot.policies }
  const bindings = { ...snapshot.bindings }
  for (const flavor of ['validating', 'mutating'] as const) {
    const withoutParameters = itemsOf(policies[flavor]).filter(policy => !isSet(policy, 'spec', 'paramKind'))
    const skipped = new Set(withoutParameters.map(policyNameOf).filter(name => !changed.has(name)))
    for (const lists of [policies, bindings])
      lists[flavor] = filterList(lists[flavor], object => !skipped.has(policyNameOf(object)))
  }
  const input = yield* buildCheckInput({
    ...createEmptySources(sources, options),
    ...snapshot,
    policies,
    bindings,
  })
  const changedInput = {
    ...input,
    policies: {
      ...input.policies,
      policies: input.policies.policies.filter(({ policy }) => changed.has(policy.name)),
      bindings: input.policies.bindings.filter(({ binding }) => changed.has(binding.policyName)),
    },
  }
  return toFailures(
    [
      ...checkPolicyEntries(input),
      ...checkExpressionsStatically(changedInput),
      ...checkMutations(changedInput),
    ],
    input,
  )
}
