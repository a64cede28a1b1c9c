import type { ReactNode } from 'react'
import { DefinitionList, Section } from '#renderer/components/ui/index.ts'
import type { ContextProps } from '#renderer/components/view/props.ts'
import { useFindings } from '#renderer/platform/live/index.ts'
import { findQuantileBucket, formatLatency } from '#shared/admission/health/metrics.ts'

const labels = { succeeded: 'Succeeded', deny: 'Denied', warn: 'Warned', audit: 'Audited', errors: 'Errors' }

interface PolicyCountsProps extends ContextProps {
  readonly id: string
}

/** A native policy's results, from API server metrics. */
export function PolicyCounts({ context, id }: PolicyCountsProps): ReactNode {
  const { value } = useFindings(context)
  const counts = value?.policies.find(policy => policy.id === id)?.counts
  if (!counts) return null
  const items = Object.entries(labels).flatMap(([key, term]) =>
    counts[key] ? [{ term, description: counts[key].toLocaleString('en') }] : [],
  )
  const p99 = findQuantileBucket(counts, 0.99)
  if (p99 !== null) items.push({ term: 'p99 latency', description: formatLatency(p99) })
  return (
    <Section title="Checks since the API server started">
      <DefinitionList items={items} />
    </Section>
  )
}
