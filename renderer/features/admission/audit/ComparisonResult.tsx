import type { ReactNode } from 'react'
import { resolveViolationRef } from '#renderer/components/problems/ViolationLine.tsx'
import { Banner, type DataColumn, DataTable, ScrollRegion } from '#renderer/components/ui/index.ts'
import type { ContextProps } from '#renderer/components/view/props.ts'
import { useDiscovery } from '#renderer/platform/live/index.ts'
import { urlFor } from '#renderer/routing/index.ts'
import {
  describeComparison,
  formatDecision,
  type PolicyComparison,
} from '#shared/policy/audit/comparisonVerdict.ts'
import type { ComparedObject } from '#shared/policy/audit/policyComparison.ts'
import styles from './Audit.module.css'

interface ComparisonResultProps extends ContextProps {
  readonly comparison: PolicyComparison
  readonly isDraft: boolean
}

const verdictTones = { same: 'good', different: 'warning', unknown: 'unknown' } as const

/** Whether two policies decide alike, and the objects on which they differ or are unknown. */
export function ComparisonResult({ context, comparison, isDraft }: ComparisonResultProps): ReactNode {
  const discovery = useDiscovery(context)
  const { verdict, policies, objects, gaps } = comparison
  const [headline, ...notes] = describeComparison(comparison)
  const renderObject = ({ object }: ComparedObject): ReactNode => {
    const ref = resolveViolationRef(discovery, object)
    const text = `${object.kind} ${[object.namespace, object.name].filter(Boolean).join('/')}`
    return ref ? <a href={urlFor.object(context, ref)}>{text}</a> : text
  }
  const columns: DataColumn<ComparedObject>[] = [
    { title: 'Object', cell: renderObject },
    ...policies.map(({ name }, side) => ({
      title: `${name.replaceAll('/', ' ')}${isDraft && side === 1 ? ' (draft)' : ''}`,
      cell: ({ decisions }: ComparedObject) => decisions.map(formatDecision)[side],
    })),
  ]
  return (
    <ScrollRegion className="scroll-area" aria-label="Comparison">
      <Banner tone={verdictTones[verdict]}>
        <strong>{headline}</strong>
        {[...new Set([...gaps, ...notes])].map(line => (
          <p key={line}>{line}</p>
        ))}
      </Banner>
      {objects.length > 0 && (
        <DataTable className={styles.comparison} caption="Differences" columns={columns} rows={objects} />
      )}
    </ScrollRegion>
  )
}
