import type { ReactNode } from 'react'
import { getStatusDisplay, useWebhookStatuses } from '#renderer/components/problems/webhookStatus.ts'
import { buildDefinitions, Chip, DefinitionList } from '#renderer/components/ui/index.ts'
import { useStream } from '#renderer/platform/live/index.ts'
import type { TraceStep } from '#shared/apiserver/request/types.ts'
import type { ContextId } from '#shared/kube/index.ts'
import type { ComparedStep } from './comparison.ts'
import { Expression } from './Expression.tsx'
import styles from './StepDetail.module.css'
import { describeAccessSource, formatHttpStatus, getOutcomeLabel } from './steps.ts'
import { getStepUrl, type StepUrlOptions } from './stepTarget.ts'

interface StepDetailProps {
  readonly compared: ComparedStep
  readonly links: StepUrlOptions
  /** Shown after the expressions. */
  readonly children?: ReactNode
}

/** Shows the evidence for a step's result. If any expression failed, the others are collapsed. */
export function StepDetail({ compared: { step, predicted, differs }, links, children }: StepDetailProps) {
  const { expressions = [], evidence = [], branches = [], status } = step
  const failed = expressions.filter(({ field }) => evidence.some(item => item.field === field))
  const renderExpressions = (items: typeof expressions) =>
    items.map((expression, index) => (
      <Expression
        // biome-ignore lint/suspicious/noArrayIndexKey: one field can be evaluated twice
        key={index}
        expression={expression}
        operands={evidence.find(({ field }) => field === expression.field)?.operands}
      />
    ))
  const possibleOutcomes = branches.map(({ when, then }) => ({ term: when, description: then }))
  return (
    <section className={styles.detail} aria-label="Selected step">
      {differs && (
        <p>
          {predicted === null
            ? 'This result was not predicted.'
            : `Predicted: ${getOutcomeLabel(predicted)}. ${predicted.reason}`}
        </p>
      )}
      {renderExpressions(failed.length > 0 ? failed : expressions)}
      {children}
      <DefinitionList items={[...getStepDetails(step, links), ...possibleOutcomes]} />
      {step.webhook !== undefined && <WebhookHealth context={links.context} step={step} />}
      {status !== undefined && (
        <details>
          <summary>{`Response: ${formatHttpStatus(status)}`}</summary>
          {status.message}
        </details>
      )}
      {failed.length > 0 && failed.length < expressions.length && (
        <details>
          <summary>Other expressions</summary>
          {renderExpressions(expressions.filter(expression => !failed.includes(expression)))}
        </details>
      )}
    </section>
  )
}

function getStepDetails(step: TraceStep, links: StepUrlOptions) {
  const { timeoutSeconds, binding, actions = [], origin } = step
  const isGenerated = origin !== undefined && origin.kind !== step.kind
  const showFailurePolicy = step.webhook !== undefined || step.outcome === 'error'
  return buildDefinitions({
    Result:
      step.certainty === 'unknown' ? getOutcomeLabel(step) : `${getOutcomeLabel(step)} (${step.certainty})`,
    Policy: origin && `${origin.kind} ${[origin.namespace, origin.name].filter(Boolean).join('/')}`,
    'Enforced by': isGenerated && `${step.kind} ${step.name} (generated)`,
    Actions: origin && actions.join(', '),
    Binding: origin === undefined && binding && (
      <>
        <a href={getStepUrl(step, links)}>{binding}</a>
        {actions.length > 0 && ` (${actions.join(', ')})`}
      </>
    ),
    Parameter: step.param,
    Configuration: step.webhook && step.name,
    User: step.access?.user,
    Source: describeAccessSource(step),
    Rule: step.expressions?.some(({ field }) => field === step.field) ? '' : step.field,
    'Matched as': step.matchedAs,
    failurePolicy: showFailurePolicy && step.failurePolicy,
    Timeout: timeoutSeconds && `${timeoutSeconds} s`,
  })
}

function WebhookHealth({ context, step }: { readonly context: ContextId; readonly step: TraceStep }) {
  const entry = useStream('admission.webhooks', { context }).value?.webhooks.find(
    ({ webhook }) =>
      step.phase.startsWith(webhook.phase) &&
      webhook.configuration === step.name &&
      webhook.name === step.webhook,
  )
  const health = useWebhookStatuses(context).get(entry?.id ?? '')
  if (health === undefined) return null
  const { tone, label } = getStatusDisplay(health)
  return (
    <p className="wrapping-row">
      <Chip tone={tone}>{label}</Chip> {health.reason}
    </p>
  )
}
