import type { Trace, TraceStep } from '#shared/apiserver/request/types.ts'

/** A predicted denial that an earlier, unknown mutation could prevent. */
export interface PossibleDenial {
  readonly step: TraceStep
  /** The failed comparison, such as `70 > 12`. Null unless it is a simple comparison. */
  readonly failedComparison: string | null
  /** The webhooks and policies that may change the object first, in order. */
  readonly mutators: readonly string[]
}

/** Returns the first uncertain denial, if an earlier step may still change the object. */
export function findPossibleDenial({
  verdict,
  steps,
}: Pick<Trace, 'verdict' | 'steps'>): PossibleDenial | null {
  if (verdict !== 'unknown') return null
  const index = steps.findIndex(isUncertainDenial)
  const step = steps[index]
  if (step === undefined) return null
  const mutators = findUnknownMutators(steps.slice(0, index))
  return mutators.length === 0 ? null : { step, failedComparison: formatFailedComparison(step), mutators }
}

/** The `kind` of a placeholder step that represents unknown mutations of the workload's Pod template. */
export const templateStepKind = 'PodTemplate'

/** Names of the webhooks and policies whose changes to the object are unknown. */
export function findUnknownMutators(steps: readonly TraceStep[]): readonly string[] {
  return [...new Set(steps.filter(isUnknownMutation).map(nameOf))]
}

const isUncertainDenial = ({ outcome, certainty, isNotReached }: TraceStep): boolean =>
  outcome === 'denied' && certainty === 'unknown' && isNotReached !== true

function isUnknownMutation({ phase, kind, name, outcome, isNotReached }: TraceStep): boolean {
  const isTemplate = kind === templateStepKind && name !== ''
  const isMutating = phase === 'mutatingPolicy' || phase === 'mutatingWebhook' || isTemplate
  return isMutating && isNotReached !== true && (outcome === 'called' || outcome === 'unknown')
}

const nameOf = ({ webhook, name }: TraceStep): string => webhook ?? name

const negatedOperators: Readonly<Record<string, string>> = {
  '<=': '>',
  '>=': '<',
  '<': '>=',
  '>': '<=',
  '==': '≠',
  '!=': '=',
}

const maxValueLength = 24

/** A failed comparison with its operator negated, e.g. `70 > 12`. Null if a value is too long to show. */
function formatFailedComparison({ expressions = [], field }: TraceStep): string | null {
  const comparison = expressions.find(expression => expression.field === field)?.comparison
  if (comparison === undefined) return null
  const { left, operator, right } = comparison
  return Math.max(left.length, right.length) > maxValueLength
    ? null
    : `${left} ${negatedOperators[operator]} ${right}`
}
