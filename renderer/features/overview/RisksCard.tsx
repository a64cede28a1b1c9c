import { type ReactNode, useState } from 'react'
import { useVisibleStream } from '#renderer/components/charts/useVisibleStream.ts'
import { renderBreaks } from '#renderer/components/forecast/Breaks.tsx'
import { RowList } from '#renderer/components/forecast/layout.tsx'
import { Chip, useDelay } from '#renderer/components/ui/index.ts'
import type { ContextProps } from '#renderer/components/view/props.ts'
import type { StreamState } from '#renderer/platform/live/index.ts'
import { type Risks, selectWithClusterScope } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import { pluralize } from '#shared/text/index.ts'
import { Card, CardNote } from './Card.tsx'

interface RisksCardProps extends ContextProps {
  readonly state: StreamState<Risks>
  readonly namespaces: readonly string[]
}

/** The problem list loads first, but one slow API must not hold back the risks forever. */
const maxStartDelayMs = 10_000

export function useRisks(context: ContextId, areProblemsLoaded: boolean): StreamState<Risks> {
  const [isStarted, setIsStarted] = useState(false)
  const isOverdue = useDelay(maxStartDelayMs)
  if (!isStarted && (areProblemsLoaded || isOverdue)) setIsStarted(true)
  return useVisibleStream('forecast.risks', isStarted ? { context } : null)
}

/** What fails at the next Pod replacement, deploy or outage. Hidden only if a full check finds nothing. */
export function RisksCard({ context, state: { value, error }, namespaces }: RisksCardProps): ReactNode {
  const { gaps = [], complete = false } = value ?? {}
  const risks = selectWithClusterScope(value?.risks ?? [], namespaces)
  const hiddenCount = (value?.risks.length ?? 0) - risks.length
  if (error === null && complete && risks.length + gaps.length + hiddenCount === 0) return null
  return (
    <Card
      title="At risk"
      subtitle={risks.length > 0 ? risks.length.toLocaleString() : undefined}
      status={error === null && !complete && <Chip>checking…</Chip>}
    >
      {error !== null && <CardNote tone="unknown">{`Could not check for risks: ${error.message}`}</CardNote>}
      {error === null && complete && risks.length === 0 && gaps.length > 0 && (
        <CardNote tone="unknown">Unknown: some objects could not be checked.</CardNote>
      )}
      <RowList label="At risk" rows={renderBreaks(risks, { context })} initialCount={5} />
      {hiddenCount > 0 && <CardNote>{`${pluralize(hiddenCount, 'risk')} in other namespaces.`}</CardNote>}
    </Card>
  )
}
