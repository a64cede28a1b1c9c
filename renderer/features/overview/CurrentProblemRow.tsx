import { memo, type ReactNode } from 'react'
import { useIsAdmissionHidden } from '#renderer/components/problems/forbiddenKinds.ts'
import { PlatformTeamButton } from '#renderer/components/problems/PlatformTeamButton.tsx'
import { ProblemRow } from '#renderer/components/problems/ProblemRow.tsx'
import type { ContextProps } from '#renderer/components/view/props.ts'
import { formatAddress, urlFor } from '#renderer/routing/index.ts'
import type { ClusterProblem } from '#shared/ipc/index.ts'
import { healthTone, kindInfoForResource } from '#shared/kinds/index.ts'
import { isEqual, type ObjectRef } from '#shared/kube/index.ts'
import { CardLink } from './Card.tsx'

interface CurrentProblemRowProps extends ContextProps {
  readonly problem: ClusterProblem
}

const stateLabels: Readonly<Record<ClusterProblem['state'], string>> = {
  degraded: 'Failing',
  progressing: 'Warning',
  unknown: 'Unknown',
}

/** The codes of problems that are denied requests. */
const denialCodes: readonly string[] = ['policy', 'webhook', 'podSecurity', 'quota', 'limitRange']

/** The codes of problems that a container's logs can explain. */
const logCodes: readonly string[] = ['crash', 'probe', 'memory']

function findLogsRef({ code, responsibleObject: { ref } }: ClusterProblem): ObjectRef | null {
  if (ref === null || !logCodes.includes(code)) return null
  return kindInfoForResource(ref.resource)?.streamActions?.includes('logs') ? ref : null
}

/** Offered to a user who cannot read the rules. The link traces the object whose controller was denied. */
function ReportButton({ context, problem }: CurrentProblemRowProps): ReactNode {
  const { title, detail, affected } = problem
  const ref = affected.find(object => object.ref !== null)?.ref
  if (!useIsAdmissionHidden(context) || !ref) return null
  const owners = affected.map(({ kind, namespace, name }) => `${kind} ${namespace && `${namespace}/`}${name}`)
  const summary = { request: `sent by the controller of ${owners.join(', ')}`, rule: title, message: detail }
  return (
    <PlatformTeamButton context={context} summary={summary} url={urlFor.object(context, ref, 'admission')} />
  )
}

/** A problem that the cluster has now, with links to its logs, finding, recent changes and map. */
export const CurrentProblemRow = memo(function CurrentProblemRow({
  context,
  problem,
}: CurrentProblemRowProps): ReactNode {
  const { id, state, finding, affected } = problem
  const firstAffectedRef = affected.find(({ ref }) => ref !== null)?.ref
  const logsRef = findLogsRef(problem)
  return (
    <ProblemRow
      context={context}
      problem={problem}
      status={{ tone: healthTone(state) ?? 'unknown', label: stateLabels[state] }}
      actions={
        <span className="row">
          {denialCodes.includes(problem.code) && <ReportButton context={context} problem={problem} />}
          {logsRef && <CardLink to={urlFor.object(context, logsRef, 'logs')}>Logs</CardLink>}
          {finding !== '' && <CardLink to={urlFor.findings(context, finding)}>Finding</CardLink>}
          <CardLink to={formatAddress({ view: 'timeline', context, since: '', problem: id })}>
            Changes
          </CardLink>
          {firstAffectedRef && <CardLink to={urlFor.object(context, firstAffectedRef, 'tree')}>Map</CardLink>}
        </span>
      }
    />
  )
}, isEqual)
