import type { Caveat } from '#renderer/components/view/CaveatChip.tsx'
import type { AuditView, ViolationSources } from '#shared/ipc/index.ts'
import { skippedSecretsNote } from '#shared/policy/audit/background.ts'
import { formatTruncationNotice } from '#shared/policy/audit/labels.ts'
import { describeOmittedFindings } from '#shared/policy/audit/omitted.ts'
import { formatGaps } from '../gaps.ts'
import { formatPartialProgress, getCombinedTotals } from './auditSummary.ts'

/** What the audit and the engines' reports leave out, and what the audit assumes. */
export function getAuditCaveats(
  audit: AuditView | null,
  reports: ViolationSources | null,
): readonly Caveat[] {
  const reportGaps = [...(reports?.gaps ?? []), ...(reports?.truncations.map(formatTruncationNotice) ?? [])]
  return [
    ...[...(audit ? getGaps(audit) : []), ...reportGaps].map(text => ({ type: 'gap', text }) as const),
    ...(audit?.assumptions ?? []).map(text => ({ type: 'assumption', text }) as const),
  ]
}

function getGaps(audit: AuditView): readonly string[] {
  const engineErrors = (audit.engines?.gaps ?? []).map(message => ({ kind: 'denied' as const, message }))
  return [
    ...(audit.state === 'cancelled'
      ? [
          `The audit was canceled ${formatPartialProgress(audit)}. The results, including saved files, are marked incomplete.`,
        ]
      : []),
    ...formatGaps([...audit.gaps, ...engineErrors]).map(text => `Could not check: ${text}`),
    ...(audit.skipsSecrets ? [skippedSecretsNote] : []),
    ...describeOmittedFindings(getCombinedTotals(audit)),
  ]
}
