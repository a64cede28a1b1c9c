import { type ReactNode, useState } from 'react'
import type { TraceStep } from '../../../shared/admission/index.ts'
import { visibleText } from '../../../shared/kube/index.ts'
import { useStream } from '../../live/index.ts'
import { Button, Chip, DefinitionList } from '../../ui/index.ts'
import styles from '../parts/Detail.module.css'
import type { AdmissionTabProps } from './AdmissionTab.tsx'
import { outcomeLabel, severityOf, stateMeanings, stepState, stepTitle } from './steps.ts'
import { stepAddress } from './stepTarget.ts'
import { matchingSteps, stepIdentity } from './verdict.ts'

const maxUnfolded = 5
const request = { operation: 'UPDATE', subresource: '', user: null, assumeWebhooks: 'unknown' } as const

/** The policies and webhooks that match a new Pod of a workload, according to the Pod's trace. */
export function PodAdmission({ context, objectRef }: AdmissionTabProps): ReactNode {
  const question = { ...request, ...objectRef, object: { type: 'stored' } } as const
  const { value, error } = useStream('admission.trace', { context, question, isPodOnly: true })
  const [isExpanded, setIsExpanded] = useState(false)
  const failure = value?.state === 'invalid' ? value.error : error
  if (failure || value?.state !== 'traced')
    return <p className={styles.caption}>{visibleText(failure?.message ?? 'Loading policies…')}</p>
  const { steps, gaps } = value.trace
  const { policies, rules, webhooks } = matchingSteps(steps)
  const podSecurity = steps.filter(step => step.kind === 'PodSecurity' && stepState(step) !== 'notMatched')
  // An engine's unreadable policies are not a gap. They only make its webhook unknown.
  const isComplete = gaps.length === 0 && !webhooks.some(step => step.children && step.outcome !== 'passed')
  const links = { context, discovery: null, namespace: objectRef.namespace }
  const list = (all: readonly TraceStep[]): ReactNode => (
    <span className={styles.links}>
      {all.length === 0 && (isComplete ? 'None' : 'Unknown')}
      {all
        .toSorted((a, b) => severityOf(b) - severityOf(a))
        .slice(0, isExpanded ? undefined : maxUnfolded)
        .map(step => (
          <span key={stepIdentity(step)} title={visibleText(step.reason)}>
            <a href={stepAddress(step, links)}>{visibleText(stepTitle(step))}</a>{' '}
            {severityOf(step) >= 0 && (
              <Chip meaning={stateMeanings[stepState(step)] ?? undefined}>{outcomeLabel(step)}</Chip>
            )}
          </span>
        ))}
      {all.length > maxUnfolded && (
        <Button look="quiet" onPress={() => setIsExpanded(!isExpanded)}>
          {isExpanded ? 'Show fewer' : `Show all ${all.length}`}
        </Button>
      )}
    </span>
  )
  const items = [
    { term: 'Pod policies', description: list([...podSecurity, ...policies, ...rules]) },
    { term: 'Pod webhooks', description: list(webhooks) },
    ...gaps.slice(0, 1).map(({ message }) => ({ term: 'Incomplete', description: visibleText(message) })),
  ]
  return <DefinitionList items={items} />
}
