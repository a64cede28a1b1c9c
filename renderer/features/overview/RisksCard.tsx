import { type ReactNode, useState } from 'react'
import { useVisibleStream } from '#renderer/components/charts/useVisibleStream.ts'
import { renderBreaks } from '#renderer/components/forecast/Breaks.tsx'
import { RowList } from '#renderer/components/forecast/layout.tsx'
import { NotPredicted } from '#renderer/components/forecast/NotPredicted.tsx'
import { Chip, useDelay } from '#renderer/components/ui/index.ts'
import type { ContextProps } from '#renderer/components/view/props.ts'
import { Card, CardNote } from './Card.tsx'

interface RisksCardProps extends ContextProps {
  readonly areProblemsLoaded: boolean
}

/** The problem list loads first, but one slow API must not hold back the risks forever. */
const maxStartDelayMs = 10_000

/** What fails at the next Pod replacement, deploy or outage. Hidden only if a full check finds nothing. */
export function RisksCard({ context, areProblemsLoaded }: RisksCardProps): ReactNode {
  const [isStarted, setIsStarted] = useState(false)
  const isOverdue = useDelay(maxStartDelayMs)
  if (!isStarted && (areProblemsLoaded || isOverdue)) setIsStarted(true)
  const { value, error } = useVisibleStream('forecast.risks', isStarted ? { context } : null)
  const { risks = [], gaps = [], notPredicted = [], complete = false } = value ?? {}
  if (error === null && complete && risks.length + gaps.length === 0) return null
  return (
    <Card
      title="At risk"
      subtitle={risks.length > 0 ? risks.length.toLocaleString() : undefined}
      status={
        error === null &&
        (complete ? <NotPredicted gaps={gaps} notPredicted={notPredicted} /> : <Chip>checking…</Chip>)
      }
    >
      {error !== null && <CardNote tone="unknown">{`Could not check for risks: ${error.message}`}</CardNote>}
      {error === null && complete && risks.length === 0 && (
        <CardNote tone="unknown">Unknown: some objects could not be checked.</CardNote>
      )}
      <RowList label="At risk" rows={renderBreaks(risks, { context })} initialCount={5} />
    </Card>
  )
}
