import { memo, type ReactNode, useCallback, useEffect, useState } from 'react'
import { BreakChain } from '#renderer/components/forecast/BreakChain.tsx'
import { AdviceDetails } from '#renderer/components/problems/AdviceDetails.tsx'
import { chooseLeadingFix } from '#renderer/components/problems/advice.ts'
import { DeliveryActions } from '#renderer/components/problems/DeliveryActions.tsx'
import { FixButton } from '#renderer/components/problems/FixButton.tsx'
import { useIsAdmissionHidden } from '#renderer/components/problems/forbiddenKinds.ts'
import { getProblemTone } from '#renderer/components/problems/harm.ts'
import { PlatformTeamButton } from '#renderer/components/problems/PlatformTeamButton.tsx'
import { ProblemRow } from '#renderer/components/problems/ProblemRow.tsx'
import { useAdvice } from '#renderer/components/problems/useAdvice.ts'
import { Button } from '#renderer/components/ui/index.ts'
import type { ContextProps } from '#renderer/components/view/props.ts'
import { navigate, urlFor } from '#renderer/routing/index.ts'
import type { Break, ClusterProblem, PrecedingChange } from '#shared/ipc/index.ts'
import { isEqual } from '#shared/kube/index.ts'
import { pluralize } from '#shared/text/index.ts'
import { CardLink } from './Card.tsx'
import { LastLogLines } from './LastLogLines.tsx'
import { getNextStep, getProblemLinks } from './problemLinks.ts'

interface ProblemProps extends ContextProps {
  readonly problem: ClusterProblem | Break
}

export interface OverviewRowProps extends ProblemProps {
  /** False while the problem list loads, so that the search for fixes does not delay it. */
  readonly canAdvise: boolean
  readonly expandedIds: Set<string>
  readonly onPrecedingChange: (problemId: string, change: PrecedingChange | null) => void
}

const toneLabels = { bad: 'Failing', warning: 'Warning', unknown: 'Unknown' } as const

/** The codes of problems that are denied requests. */
const denialCodes: readonly string[] = ['policy', 'webhook', 'podSecurity', 'quota', 'limitRange']

/** A problem or risk with one button. The opened row adds its evidence, fixes and links. */
export const OverviewRow = memo(function OverviewRow({
  context,
  problem,
  canAdvise,
  expandedIds,
  onPrecedingChange,
}: OverviewRowProps): ReactNode {
  const { id, container } = problem
  const [isOnScreen, setIsOnScreen] = useState(false)
  const observe = useCallback((element: HTMLLIElement) => {
    const observer = new IntersectionObserver(entries =>
      setIsOnScreen(entries.at(-1)?.isIntersecting === true),
    )
    observer.observe(element)
    return () => observer.disconnect()
  }, [])
  const state = useAdvice(context, problem, canAdvise && isOnScreen)
  const { change = null, fixes = [] } = state.advice ?? {}
  const bestFix = chooseLeadingFix(fixes, problem.code)
  useEffect(() => {
    if (change === null) return
    onPrecedingChange(id, change)
    return () => onPrecedingChange(id, null)
  }, [id, change, onPrecedingChange])
  const reportButton = useReportButton({ context, problem })
  const fix = reportButton === null || bestFix?.outcome === 'resolves' ? bestFix : undefined
  const step = getNextStep(context, problem)
  const stepButton = step && <Button onPress={() => navigate(step.url)}>{step.label}</Button>
  const isRisk = 'when' in problem
  const tone = getProblemTone(problem)
  return (
    <ProblemRow
      ref={observe}
      expandedIds={expandedIds}
      context={context}
      problem={bestFix || !(state.advice ?? state.error) ? { ...problem, suggestedFix: '' } : problem}
      subject={describeSubject(problem)}
      status={{ tone, label: isRisk ? 'Predicted' : toneLabels[tone] }}
      actions={fix ? <FixButton context={context} fix={fix} /> : (reportButton ?? stepButton)}
      footer={
        <>
          <AdviceDetails context={context} state={state} since={problem.since} leadingFix={fix} />
          {!isRisk && <DeliveryActions context={context} problem={problem} />}
          <p className="wrapping-row gap-3 secondary-text">
            {typeof container?.exitCode === 'number' && <span>{`Exit code ${container.exitCode}`}</span>}
            {container && <span>{pluralize(container.restartCount, 'restart')}</span>}
            {getProblemLinks(context, problem).map(({ label, url }) => (
              <CardLink key={label} to={url}>
                {label}
              </CardLink>
            ))}
            {fix && reportButton}
          </p>
        </>
      }
    >
      {isRisk ? (
        <BreakChain context={context} problem={problem} />
      ) : (
        container && <LastLogLines key={JSON.stringify(container)} context={context} container={container} />
      )}
    </ProblemRow>
  )
}, isEqual)

/** Says where a problem is, unless its title does. */
function describeSubject({
  title,
  affected: [first],
  affectedCount,
  blocksRequests,
}: ClusterProblem): string {
  if (blocksRequests || !first?.namespace) return ''
  const words = title.split(' ')
  const path = [first.namespace, first.name].filter(name => !words.includes(name)).join('/')
  return affectedCount > 1 && !words.includes(first.name) ? `${path} +${affectedCount - 1}` : path
}

/** Offered to a user who cannot read the rules. The link traces the object whose controller was denied. */
function useReportButton({ context, problem }: ProblemProps): ReactNode {
  const { code, title, detail, affected } = problem
  const ref = affected.find(object => object.ref !== null)?.ref
  if (!useIsAdmissionHidden(context) || !ref || !denialCodes.includes(code)) return null
  const owners = affected.map(({ kind, namespace, name }) => `${kind} ${namespace && `${namespace}/`}${name}`)
  const summary = { request: `sent by the controller of ${owners.join(', ')}`, rule: title, message: detail }
  return (
    <PlatformTeamButton context={context} summary={summary} url={urlFor.object(context, ref, 'admission')} />
  )
}
