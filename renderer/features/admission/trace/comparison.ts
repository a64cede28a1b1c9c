import { flattenSteps } from '#shared/admission/trace/children.ts'
import type { Trace, TraceStep } from '#shared/apiserver/request/types.ts'

/** A step with its prediction. */
export interface ComparedStep {
  readonly index: number
  readonly step: TraceStep
  /** Null before a dry run, and for a step that was not predicted. */
  readonly predicted: TraceStep | null
  /** The dry run contradicts the prediction. */
  readonly differs: boolean
  /** The Kyverno or Gatekeeper rules that this webhook evaluates. Indexed after all top-level steps. */
  readonly children?: readonly ComparedStep[]
}

/** Pairs steps with their predictions. `predicted` is null before a dry run. */
export function compareSteps(
  steps: readonly TraceStep[],
  predicted: readonly TraceStep[] | null,
): readonly ComparedStep[] {
  const byKey = new Map(predicted?.map(step => [stepKey(step), step]))
  const compare = (index: number, step: TraceStep, prediction: TraceStep | null): ComparedStep => {
    const differs = predicted !== null && step.certainty === 'observed' && contradicts(prediction, step)
    return { index, step, predicted: prediction, differs }
  }
  let nextIndex = steps.length
  return steps.map((step, index) => {
    const prediction = byKey.get(stepKey(step)) ?? null
    const children = step.children?.map((child, childIndex) =>
      compare(nextIndex++, child, prediction?.children?.[childIndex] ?? null),
    )
    return { ...compare(index, step, prediction), ...(children && { children }) }
  })
}

/** Flattens steps and their children, so that each step's array position equals its `index`. */
export function flattenComparedSteps(steps: readonly ComparedStep[]): readonly ComparedStep[] {
  return [...steps, ...steps.flatMap(({ children = [] }) => children)]
}

/** Identifies a step across traces. */
export function stepKey({ phase, kind, name, webhook, binding, param, round }: TraceStep): string {
  return JSON.stringify([phase, kind, name, webhook ?? '', binding ?? '', param ?? '', round])
}

/** Returns whether the observed result differs from a definite prediction. */
function contradicts(predicted: TraceStep | null, observed: TraceStep): boolean {
  if (predicted === null) return true
  if (['called', 'unknown'].includes(predicted.outcome) || predicted.certainty === 'unknown') return false
  return predicted.outcome !== observed.outcome || predicted.status?.code !== observed.status?.code
}

/** Whether the verdict, the steps or their results have changed. */
export function hasTraceChanged(before: Trace | null, after: Trace | null): boolean {
  if (before === after || before === null || after === null) return false
  return fingerprint(before) !== fingerprint(after)
}

function fingerprint({ verdict, status, steps, warnings, pods }: Trace): string {
  const stepResults = flattenSteps(steps).map(({ reason: _, children: _children, ...step }) => step)
  return JSON.stringify([verdict, status, stepResults, warnings, pods?.verdict])
}
