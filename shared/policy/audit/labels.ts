/** How findings are named and counted in the app and the CLI. */
import { pluralize } from '#shared/text/index.ts'
import type { AuditFinding, EngineRuleId } from './types.ts'

const violationEffects: readonly string[] = ['denied', 'warned', 'audited', 'reported']

export const isViolation = ({ effect }: AuditFinding): boolean => violationEffects.includes(effect)

/**
 * Returns the Kyverno or Gatekeeper rule if the finding's policy was generated from one. Otherwise returns
 * the finding.
 */
export function getSourceRule(finding: AuditFinding): AuditFinding | EngineRuleId {
  return finding.generatedFrom ?? finding
}

/** A constraint's name, or a policy's name with its rule. */
export function ruleLabel(finding: AuditFinding): string {
  const { kind, policy, binding, rule } = getSourceRule(finding)
  if (kind === 'ConstraintTemplate' && binding !== undefined) return binding
  return rule === undefined ? policy : `${policy}/${rule}`
}

export function formatTruncationNotice(
  counts: Readonly<{ binding: string; listed: number; total: number }>,
): string {
  const { binding, listed, total } = counts
  return `Gatekeeper found ${pluralize(total, 'violation')} of ${binding}, but lists only ${listed.toLocaleString('en-US')}.`
}
