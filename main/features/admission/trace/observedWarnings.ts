import { type Attribution, isBy, whoWarned } from '#shared/admission/trace/attribution.ts'
import type { Trace, TraceStep } from '#shared/apiserver/request/types.ts'
import { isRuleWarning } from './observedRules.ts'
import { observed } from './observedSteps.ts'

/**
 * Attributes the API server's warnings to steps. A returned warning proves that its step ran, and predicted
 * warnings that were not returned are cleared.
 */
export function withWarnings(
  trace: Trace,
  steps: readonly TraceStep[],
  warnings: readonly string[],
  differences: string[],
): readonly TraceStep[] {
  const seen = new Set(warnings)
  let next = steps
  for (const warning of seen) next = withWarning(next, warning, { trace, differences })
  const missing = new Set(trace.warnings.filter(warning => !seen.has(warning)))
  for (const warning of missing) {
    const who = whoWarned(warning)
    // The request ended before this step.
    if (who !== null && !next.some(step => isBy(step, who) && step.isNotReached !== true)) continue
    differences.push(`Predicted warning not returned: ${warning}`)
    if (who === null || warnings.some(each => isOf(each, who))) continue
    next = next.map(step =>
      isBy(step, who) && step.outcome === 'warned'
        ? observed(step, 'passed', 'A warning was predicted, but the API server did not return it.')
        : step,
    )
  }
  return next
}

function withWarning(
  steps: readonly TraceStep[],
  warning: string,
  { trace, differences }: { readonly trace: Trace; readonly differences: string[] },
): readonly TraceStep[] {
  const isPredicted = trace.warnings.includes(warning)
  const tell = (): void => {
    if (!isPredicted) differences.push(`Unexpected warning: ${warning}`)
  }
  const who = whoWarned(warning)
  if (who === null) {
    if (isRuleWarning(warning, trace)) return steps
    // The warning may come from a webhook, which cannot be predicted.
    if (!trace.steps.some(({ outcome, webhook }) => webhook !== undefined && outcome === 'called')) tell()
    return steps
  }
  const own = steps.flatMap((step, at) => (isBy(step, who) ? [{ step, at }] : []))
  // A step that both denies and warns is shown as denied.
  if (own.some(({ step }) => step.outcome === 'denied' && step.isNotReached !== true)) return steps
  const predicted = own.filter(({ step }) => step.outcome === 'warned')
  if (isPredicted && predicted.length > 0) {
    const places = new Set(predicted.map(({ at }) => at))
    return steps.map((step, at) => (places.has(at) ? observed(step, 'warned', step.reason) : step))
  }
  const ranked = own.map(each => ({ ...each, rank: rankOf(trace.steps[each.at] ?? each.step) }))
  const [best] = ranked.toSorted((one, other) => one.rank - other.rank)
  if (best === undefined || best.step.outcome === 'notMatched') tell()
  if (best === undefined) return steps
  return steps.with(best.at, observed(best.step, 'warned', `API server warning: ${warning}`))
}

const isOf = (warning: string, { name, binding }: Attribution): boolean => {
  const who = whoWarned(warning)
  return who?.name === name && who.binding === binding
}

/** Ranks the likely sources of a warning: unknown steps, then unreached steps, then passing steps. */
function rankOf({ outcome, isNotReached }: TraceStep): number {
  if (outcome === 'unknown') return 0
  if (outcome === 'notMatched') return 3
  return isNotReached === true ? 1 : 2
}
