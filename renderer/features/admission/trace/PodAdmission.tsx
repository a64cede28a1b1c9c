import { type ReactNode, useState } from 'react'
import { Button, Chip } from '#renderer/components/ui/index.ts'
import { toGap, useCaveats } from '#renderer/components/view/CaveatScope.tsx'
import type { ObjectProps } from '#renderer/components/view/props.ts'
import { useStream } from '#renderer/platform/live/index.ts'
import { formatOriginType } from '#shared/admission/trace/children.ts'
import type { TraceStep } from '#shared/apiserver/request/types.ts'
import { textAt } from '#shared/kube/index.ts'
import styles from '../detail/Detail.module.css'
import { namespaceRef } from '../namespaceRef.ts'
import { getOutcomeLabel, getStepState, getStepTitle, severityOf, stateTones } from './steps.ts'
import { getStepUrl } from './stepTarget.ts'
import { getMatchingSteps, getStepKey } from './verdict.ts'

const maxCollapsedItems = 5
const baseQuery = { operation: 'UPDATE', subresource: '', user: null, assumeWebhooks: 'unknown' } as const

/** Lists the policies and webhooks that match a workload and the Pods it creates. */
export function PodAdmission({ context, objectRef }: ObjectProps): ReactNode {
  const query = { ...baseQuery, ...objectRef, object: { type: 'stored' } } as const
  const workloadStream = useStream('admission.trace', { context, query })
  const workloadTrace = workloadStream.value?.state === 'traced' ? workloadStream.value.trace : null
  // If the workload is denied, its trace has no Pod trace, so request one separately.
  const needsPodTrace = workloadTrace !== null && workloadTrace.pods === undefined
  const podStream = useStream('admission.trace', needsPodTrace ? { context, query, isPodOnly: true } : null)
  const { value, error } = needsPodTrace ? podStream : workloadStream
  const namespace = useStream('objects.watch', { context, ref: namespaceRef(objectRef.namespace) }).value
  const [isExpanded, setIsExpanded] = useState(false)
  const failure = value?.state === 'invalid' ? value.error : error
  const podTrace = failure || value?.state !== 'traced' ? null : (workloadTrace?.pods ?? value.trace)
  useCaveats([...(failure ? [failure] : []), ...(podTrace?.gaps ?? [])].map(({ message }) => toGap(message)))
  if (podTrace === null)
    return (
      <p className="note-text">{failure ? 'The policies for its Pods are unknown.' : 'Loading policies…'}</p>
    )
  const { steps, gaps: loadErrors } = podTrace
  const workloadSteps = getMatchingSteps(workloadTrace?.steps ?? [])
  const workloadPolicies = [...workloadSteps.policies, ...workloadSteps.rules]
  const { policies, rules, webhooks } = getMatchingSteps(steps)
  const podSecurity = steps.filter(step => step.kind === 'PodSecurity' && getStepState(step) !== 'notMatched')
  // Unreadable Kyverno or Gatekeeper policies are not load errors. They only make the outcome of the engine's
  // webhook unknown.
  const isComplete =
    loadErrors.length === 0 && !webhooks.some(step => step.children && step.outcome !== 'passed')
  const linkContext = { context, discovery: null, namespace: objectRef.namespace }
  const renderList = (label: string, items: readonly TraceStep[]): ReactNode => (
    <div className={styles.links}>
      <span className="note-text">{label}</span>
      {items.length === 0 && (isComplete ? 'None' : 'Unknown')}
      {items
        .toSorted((a, b) => severityOf(b) - severityOf(a))
        .slice(0, isExpanded ? undefined : maxCollapsedItems)
        .map(step => (
          <span key={getStepKey(step)} title={step.reason}>
            <a href={getStepUrl(step, linkContext)}>{formatTitle(step, namespace?.object)}</a>{' '}
            {severityOf(step) >= 0 && (
              <Chip tone={stateTones[getStepState(step)] ?? undefined}>{getOutcomeLabel(step)}</Chip>
            )}
          </span>
        ))}
      {items.length > maxCollapsedItems && (
        <Button variant="quiet" onPress={() => setIsExpanded(!isExpanded)}>
          {isExpanded ? 'Show fewer' : `Show all ${items.length}`}
        </Button>
      )}
    </div>
  )
  return (
    <div className={styles.text}>
      {workloadPolicies.length > 0 && renderList('Workload policies', workloadPolicies)}
      {renderList('Pod policies', [...podSecurity, ...policies, ...rules])}
      {renderList('Pod webhooks', webhooks)}
      {[...webhooks, ...workloadSteps.webhooks].some(step => getStepState(step) === 'notReached') && (
        <p className="note-text">
          A denial comes first, so the policies behind later webhooks are not listed.
        </p>
      )}
      {loadErrors.length > 0 && <p className="note-text">Incomplete: more policies or webhooks may apply.</p>}
    </div>
  )
}

function formatTitle(step: TraceStep, namespace: unknown): string {
  if (step.origin?.constraint) return `${getStepTitle(step)} (${formatOriginType(step.origin)})`
  if (step.kind !== 'PodSecurity') return getStepTitle(step)
  const level = textAt(namespace, 'metadata', 'labels', 'pod-security.kubernetes.io/enforce')
  const isKnown = namespace && step.outcome !== 'unknown'
  return isKnown ? `Pod Security (enforce: ${level || 'cluster default'})` : 'Pod Security'
}
