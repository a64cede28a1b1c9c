import { type ReactNode, useState } from 'react'
import { ApplicationCards } from '#renderer/components/applications/ApplicationCards.tsx'
import { useApplications } from '#renderer/components/applications/useApplications.ts'
import { useVisibleStream } from '#renderer/components/charts/useVisibleStream.ts'
import { useIsLargeCluster } from '#renderer/components/problems/ProblemWatchers.tsx'
import { useDelay } from '#renderer/components/ui/index.ts'
import type { ContextProps } from '#renderer/components/view/props.ts'
import { urlFor } from '#renderer/routing/index.ts'
import type { ClusterProblems, LoadStatus } from '#shared/ipc/index.ts'
import { CardLink } from './Card.tsx'
import { getOverviewCaveats } from './caveats.ts'
import { Problems } from './Problems.tsx'

interface HealthProps extends ContextProps {
  readonly report: ClusterProblems | null
  readonly namespaces: readonly string[]
  /** The kinds that the other cards could not read. */
  readonly forbidden: LoadStatus['unreadable']
  readonly takenAt: number | null
}

/** The problem list loads first, but one slow API must not hold back the rest forever. */
const maxStartDelayMs = 10_000

/** The top of Overview: problems, risks and applications. */
export function Health({ context, report, namespaces, forbidden, takenAt }: HealthProps): ReactNode {
  const [isStarted, setIsStarted] = useState(false)
  const isOverdue = useDelay(maxStartDelayMs)
  if (!isStarted && (report?.complete || isOverdue)) setIsStarted(true)
  const risks = useVisibleStream('forecast.risks', isStarted ? { context } : null)
  const isTooLarge = useIsLargeCluster(context) && namespaces.length !== 1
  const applications = useApplications(context, isStarted && !isTooLarge)
  return (
    <>
      <Problems
        {...{ context, report, risks, namespaces, takenAt }}
        canAdvise={isStarted}
        applications={applications.value?.groups ?? []}
        caveats={getOverviewCaveats([...(report?.unreadable ?? []), ...forbidden], risks.value)}
      />
      <section className="stack gap-1" aria-label="Applications">
        <h2 className="section-title">Applications</h2>
        {isTooLarge ? (
          <CardLink to={urlFor.map(context)}>Show the applications of this large cluster in Map</CardLink>
        ) : (
          <ApplicationCards context={context} state={applications} risks={risks} canFold />
        )}
      </section>
    </>
  )
}
