import type { AuditFinding } from './types.ts'

/** Compares an object's findings with and without draft policies, and tags each `new`, `same` or `gone`. */
export function compareFindings(
  baseline: readonly AuditFinding[],
  withDraft: readonly AuditFinding[],
): readonly AuditFinding[] {
  const before = new Set(baseline.map(keyOf))
  const after = new Set(withDraft.map(keyOf))
  return [
    ...withDraft.map(finding => ({
      ...finding,
      change: before.has(keyOf(finding)) ? ('same' as const) : ('new' as const),
    })),
    ...baseline
      .filter(finding => !after.has(keyOf(finding)))
      .map(finding => ({ ...finding, change: 'gone' as const })),
  ]
}

function keyOf({ kind, policy, binding, rule, param, webhook, effect, message }: AuditFinding): string {
  return JSON.stringify([kind, policy, binding, rule, param, webhook, effect, message])
}
