import type { Tone } from '#renderer/components/ui/index.ts'
import { pluralize } from '#shared/text/index.ts'

/** The highest severity among the findings, and its count. */
export interface FindingBadge {
  readonly tone: Tone | undefined
  readonly count: number
  /** For example, `3 high-severity findings`. */
  readonly text: string
}

const severityOrder = ['high', 'medium', 'low', 'info'] as const

/** Informational findings do not produce a badge. */
export function getFindingBadge(
  findings: readonly { readonly severity: (typeof severityOrder)[number] }[],
): FindingBadge | null {
  const worst = severityOrder.find(severity => findings.some(finding => finding.severity === severity))
  if (worst === undefined || worst === 'info') return null
  const count = findings.filter(({ severity }) => severity === worst).length
  const tone = worst === 'high' ? 'bad' : worst === 'medium' ? 'warning' : undefined
  return { tone, count, text: pluralize(count, `${worst}-severity finding`) }
}
