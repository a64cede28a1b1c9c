import { memo, type ReactNode } from 'react'
import { ProblemRow } from '#renderer/components/problems/ProblemRow.tsx'
import type { ContextProps } from '#renderer/components/view/props.ts'
import { formatAddress, urlFor } from '#renderer/routing/index.ts'
import type { ClusterProblem } from '#shared/ipc/index.ts'
import { healthTone } from '#shared/kinds/index.ts'
import { isEqual } from '#shared/kube/index.ts'
import { CardLink } from './Card.tsx'

interface CurrentProblemRowProps extends ContextProps {
  readonly problem: ClusterProblem
}

const stateLabels: Readonly<Record<ClusterProblem['state'], string>> = {
  degraded: 'Failing',
  progressing: 'Warning',
  unknown: 'Unknown',
}

/** A problem that the cluster has now, with links to its finding, recent changes and map. */
export const CurrentProblemRow = memo(function CurrentProblemRow({
  context,
  problem,
}: CurrentProblemRowProps): ReactNode {
  const { id, state, finding, affected } = problem
  const firstAffectedRef = affected.find(({ ref }) => ref !== null)?.ref
  return (
    <ProblemRow
      context={context}
      problem={problem}
      status={{ tone: healthTone(state) ?? 'unknown', label: stateLabels[state] }}
      actions={
        <>
          {finding !== '' && <CardLink to={urlFor.findings(context, finding)}>Finding</CardLink>}
          <CardLink to={formatAddress({ view: 'timeline', context, since: '', problem: id })}>
            Changes
          </CardLink>
          {firstAffectedRef && <CardLink to={urlFor.object(context, firstAffectedRef, 'tree')}>Map</CardLink>}
        </>
      }
    />
  )
}, isEqual)
