import { create } from 'zustand'
import type { ExemptRequest } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import { getSourceRule, isViolation } from '#shared/policy/audit/labels.ts'
import type { AuditFinding } from '#shared/policy/audit/types.ts'
import { hasRollout, type RolloutPolicy } from '#shared/policy/rollout/types.ts'

export type ExceptionSubject = Pick<ExemptRequest, 'object' | 'manifest' | 'rule'> & { policy: RolloutPolicy }

/** Opens Enforce or Add exception. Without a policy or a subject, the dialog lets the user select one. */
export type RolloutDialog =
  | { readonly type: 'enforce'; readonly context: ContextId; readonly policy?: RolloutPolicy }
  | { readonly type: 'exempt'; readonly context: ContextId; readonly subject?: ExceptionSubject | undefined }

export const useRolloutDialog = create<RolloutDialog | null>()(() => null)
export const showRollout = (dialog: RolloutDialog | null): void => useRolloutDialog.setState(dialog, true)

/** Returns undefined for results that no exception can remove, such as those of mutating policies. */
export function toExceptionSubject(violation: AuditFinding): ExceptionSubject | undefined {
  const { kind, policy: name, binding, rule } = getSourceRule(violation)
  const { object, change } = violation
  if (!hasRollout(kind) || !isViolation(violation) || change !== undefined) return undefined
  const namespace = /^(Policy$|Namespaced)/.test(kind) ? object.namespace : ''
  const constraint = kind === 'ConstraintTemplate' ? binding : undefined
  return { object, rule, policy: { kind, namespace, name, constraint } }
}
