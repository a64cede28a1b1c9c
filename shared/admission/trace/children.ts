/** Helpers for child steps, which represent Kyverno and Gatekeeper rules. */
import { enginePolicyParams } from '#shared/admission/engines/engineIds.ts'
import type { PolicyOrigin, StepOutcome, TraceStep } from '#shared/apiserver/request/types.ts'

/** The name under which the engine reports a rule: the constraint, `policy/rule`, or the policy. */
export function formatOriginTitle({ name, rule, constraint }: PolicyOrigin): string {
  return constraint?.name ?? (rule === undefined ? name : `${name}/${rule}`)
}

/** For example `Kyverno ValidatingPolicy` or `Gatekeeper constraint`. */
export function formatOriginType({ engine, kind, constraint }: PolicyOrigin): string {
  return `${engine === 'kyverno' ? 'Kyverno' : 'Gatekeeper'} ${constraint === undefined ? kind : 'constraint'}`
}

/** Returns the route parameters that select the rule in the Policies view. */
export function toPolicySelection({ kind, namespace, name, constraint, field }: PolicyOrigin): {
  readonly policy: string
  readonly binding: string
  readonly rules: readonly string[]
} {
  const {
    policy,
    binding = '',
    rule,
  } = enginePolicyParams(
    { kind, ref: { namespace, name } },
    constraint && { kind: constraint.kind, ref: { namespace: '', name: constraint.name } },
    field,
  )
  return { policy, binding, rules: rule === undefined ? [] : [rule] }
}

const outcomesBySeverity: readonly StepOutcome[] = ['denied', 'warned', 'audited']

/** Returns the child step with the most severe outcome, preferring observed results. */
export function findDecidingStep(children: readonly TraceStep[]): TraceStep | undefined {
  const steps = outcomesBySeverity
    .map(candidate => children.filter(({ outcome }) => outcome === candidate))
    .find(group => group.length > 0)
  return steps?.find(({ certainty }) => certainty === 'observed') ?? steps?.[0]
}

/** Returns the child step that determined a step's outcome, or the step itself if there is none. */
export function getStepCause(step: TraceStep): TraceStep {
  const child = findDecidingStep(step.children ?? [])
  return child?.outcome === step.outcome ? child : step
}

/** The steps, each followed by its children. */
export function flattenSteps(steps: readonly TraceStep[]): readonly TraceStep[] {
  return steps.flatMap(step => [step, ...(step.children ?? [])])
}
