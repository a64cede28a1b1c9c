/** Enforce and Add exception: the smallest change for each, in the terms of the policy's engine. */
import type { ClusterState } from '#shared/apiserver/request/types.ts'
import { podSecurityKind } from '../audit/types.ts'
import { createGatekeeperRollout } from './gatekeeper.ts'
import { createCelRollout } from './kyvernoCel.ts'
import { createClassicRollout } from './kyvernoClassic.ts'
import { createNativeRollout } from './native.ts'
import { createPodSecurityRollout } from './podSecurity.ts'
import type { Rollout, RolloutPolicy } from './types.ts'

/** Expects a kind that passes `hasRollout`. @throws AppError if the policy cannot be read */
export function createRollout(policy: RolloutPolicy, source: ClusterState): Rollout {
  if (policy.kind === podSecurityKind) return createPodSecurityRollout(policy, source)
  if (policy.kind === 'ConstraintTemplate') return createGatekeeperRollout(policy, source)
  if (policy.kind === 'ValidatingAdmissionPolicy') return createNativeRollout(policy, source)
  return (policy.kind.endsWith('ValidatingPolicy') ? createCelRollout : createClassicRollout)(policy, source)
}
