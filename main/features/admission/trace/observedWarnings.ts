import {
  type Attribution,
  attributeWarning,
  matchesAttribution,
} from '#shared/admission/trace/attribution.ts'
import type { Trace, TraceStep } from '#shared/apiserver/request/types.ts'
import { mentionsEngineRule } from './observedRules.ts'
import { markObserved } from './observedSteps.ts'

/**
 * Attributes the API server's warnings to steps. A returned warning proves that its step ran, and predicted
 * warnings that were not returned are cleared. Mismatches are appended to `differences`.
 */
export function withWarnings(
  trace: Trace,
  steps: readonly TraceStep[],
  warnings: readonly string[],
  differences: string[],
): readonly TraceStep[] {
  const returned = new Set(warnings)
  let result = steps
  for (const warning of returned) result = withWarning(result, warning, { trace, differences })
  const missing = new Set(trace.warnings.filter(warning => !returned.has(warning)))
  for (const warning of missing) {
    const source = attributeWarning(warning)
    // Not a difference if the request ended before the step that would have warned.
    const reached = result.filter(step => !step.isNotReached)
    if (source !== null && !reached.some(step => matchesAttribution(step, source))) continue
    differences.push(`Predicted warning not returned: ${warning}`)
    if (source === null || warnings.some(candidate => isFromSource(candidate, source))) continue
    result = result.map(step =>
      matchesAttribution(step, source) && step.outcome === 'warned'
        ? markObserved(step, 'passed', 'A warning was predicted, but the API server did not return it.')
        : step,
    )
  }
  return result
}

function withWarning(
  steps: readonly TraceStep[],
  warning: string,
  { trace, differences }: { readonly trace: Trace; readonly differences: string[] },
): readonly TraceStep[] {
  const isPredicted = trace.warnings.includes(warning)
  const reportUnexpected = (): void => {
    if (!isPredicted) differences.push(`Unexpected warning: ${warning}`)
  }
  const source = attributeWarning(warning)
  if (source === null) {
    if (mentionsEngineRule(warning, trace)) return steps
    // The warning may come from a webhook, which cannot be predicted.
    if (!trace.steps.some(({ outcome, webhook }) => webhook !== undefined && outcome === 'called'))
      reportUnexpected()
    return steps
  }
  const matches = steps.flatMap((step, index) => (matchesAttribution(step, source) ? [{ step, index }] : []))
  // A step that both denies and warns is shown as denied.
  if (matches.some(({ step }) => step.outcome === 'denied' && step.isNotReached !== true)) return steps
  const predicted = matches.filter(({ step }) => step.outcome === 'warned')
  if (isPredicted && predicted.length > 0) {
    const indexes = new Set(predicted.map(({ index }) => index))
    return steps.map((step, index) => (indexes.has(index) ? markObserved(step, 'warned', step.reason) : step))
  }
  const ranked = matches.map(({ step, index }) => ({ step, index, rank: rankOf(trace.steps[index] ?? step) }))
  const [best] = ranked.toSorted((a, b) => a.rank - b.rank)
  if (best === undefined || best.step.outcome === 'notMatched') reportUnexpected()
  if (best === undefined) return steps
  return steps.with(best.index, markObserved(best.step, 'warned', `API server warning: ${warning}`))
}

const isFromSource = (warning: string, { name, binding }: Attribution): boolean => {
  const source = attributeWarning(warning)
  return source?.name === name && source.binding === binding
}

/** Ranks the likely sources of a warning: unknown steps, then unreached steps, then passing steps. */
function rankOf({ outcome, isNotReached }: TraceStep): number {
  if (outcome === 'unknown') return 0
  if (outcome === 'notMatched') return 3
  return isNotReached === true ? 1 : 2
}
