import type { Caveat } from '#renderer/components/view/CaveatChip.tsx'
import { getErrorCaveats } from '#renderer/components/view/errorCaveats.ts'
import { requestDeadlineSeconds } from '#shared/admission/inventory/chains.ts'
import type { Trace, TraceStep } from '#shared/apiserver/request/types.ts'
import { pluralize } from '#shared/text/index.ts'
import { Collapsible } from './Collapsible.tsx'
import styles from './StepList.module.css'
import { getStepState } from './steps.ts'

interface TraceNotesProps {
  readonly trace: Trace
  /** How a dry run differs from the prediction. */
  readonly differences: readonly string[]
}

/** Collapsible sections for the parts of a trace that do not belong to a single step. */
export function TraceNotes({ trace, differences }: TraceNotesProps) {
  const annotations = Object.entries(trace.auditAnnotations).map(([key, value]) => `${key}: ${value}`)
  const notes: readonly (readonly [noun: string, lines: readonly string[]])[] = [
    ['dry run difference', differences],
    ['warning header', trace.warnings],
    ['audit annotation', annotations],
  ]
  return notes.map(
    ([noun, lines]) =>
      lines.length > 0 && (
        <Collapsible key={noun} title={pluralize(lines.length, noun)}>
          <ul className={styles.notes}>
            {[...new Set(lines)].map(line => (
              <li key={line}>{line}</li>
            ))}
          </ul>
        </Collapsible>
      ),
  )
}

/** What could not be loaded for a request and its Pod, and what their traces assume. */
export function getTraceCaveats(trace: Trace): readonly Caveat[] {
  const traces = trace.pods === undefined ? [trace] : [trace, trace.pods]
  const assumptions = traces.flatMap(item => [...item.assumptions, describeMaxDelay(item.steps)])
  return [
    ...getErrorCaveats(traces.flatMap(({ gaps }) => gaps.map(({ message }) => message))),
    ...assumptions.flatMap((text): Caveat[] => (text === '' ? [] : [{ type: 'assumption', text }])),
  ]
}

/** How long the matching webhooks can delay the request. Empty if none is called. */
export function describeMaxDelay(steps: readonly TraceStep[]): string {
  const called = steps.filter(step => !['notMatched', 'notReached'].includes(getStepState(step)))
  const timeouts = (phase: TraceStep['phase']) =>
    called.filter(step => step.phase === phase).map(step => step.timeoutSeconds ?? 10)
  // Mutating webhooks are called in sequence, and validating webhooks in parallel.
  const seconds = timeouts('mutatingWebhook').reduce(
    (sum, timeout) => sum + timeout,
    Math.max(0, ...timeouts('validatingWebhook')),
  )
  if (seconds === 0) return ''
  return `Webhooks that do not respond can delay the request by ${seconds} s. The API server times out after ${requestDeadlineSeconds} s.`
}
