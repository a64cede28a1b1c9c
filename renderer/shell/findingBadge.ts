import type { Meaning } from '#renderer/components/ui/index.ts'
import { counted } from '#shared/text/index.ts'

/** The worst severity that is found, and how often. */
export interface FindingBadge {
  readonly meaning: Meaning | undefined
  readonly count: number
  /** For example, `3 high-severity findings`. */
  readonly text: string
}

const order = ['high', 'medium', 'low', 'info'] as const

/** What is good to know is no reason to look. */
export function worstOf(
  findings: readonly { readonly severity: (typeof order)[number] }[],
): FindingBadge | null {
  const worst = order.find(severity => findings.some(finding => finding.severity === severity))
  if (worst === undefined || worst === 'info') return null
  const count = findings.filter(({ severity }) => severity === worst).length
  const meaning = worst === 'high' ? 'bad' : worst === 'medium' ? 'warning' : undefined
  return { meaning, count, text: counted(count, `${worst}-severity finding`) }
}
