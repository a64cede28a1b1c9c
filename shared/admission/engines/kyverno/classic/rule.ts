/** Evaluates a validation rule of a ClusterPolicy or Policy that matches a request. Source: kyverno, pkg/engine. */
import { at, type Fields, isSet, listAt, textAt } from '#shared/kube/index.ts'
import { createMatchInput, type Matcher } from '../../matcher.ts'
import type { CheckOutcome, EngineContext } from '../../model.ts'
import { notEvaluated, objectRequiredOutcome } from '../../outcomes.ts'
import { withExceptions } from '../exceptions.ts'
import { attempt, RuleError, Undetermined, wrapErrors } from './budget.ts'
import { evaluateConditions } from './conditions.ts'
import { toOutcome } from './evidence.ts'
import { checkPodSecurity } from './podSecurity.ts'
import { ObjectRequired, Scope } from './scope.ts'
import { type Validation, Validator } from './validate.ts'
import { withInt64 } from './values.ts'
import { isTemplate } from './variables.ts'

export interface ValidationRule {
  /** The rule, or its autogen copy. */
  readonly spec: Fields
  readonly field: string
  readonly matcher: Matcher
  /** Runs `validate.cel`. Null for the other forms. */
  readonly runCel: ((context: EngineContext) => CheckOutcome) | null
  /** Whether the rule is enforced, apart from overrides. */
  readonly isEnforced: boolean
  /** Whether Kyverno has run another rule of the policy on this request. */
  followsOtherRule(context: EngineContext): boolean
}

/** Kyverno matches the old object as if this user created it. */
const user = { username: 'kyverno:kyverno-invalid-controller', groups: ['kyverno:invalidgroup'] }
const oldObjectRequest = { operation: 'CREATE', subresource: '', user } as const

function createScope(rule: ValidationRule, context: EngineContext): Scope {
  const { spec } = rule
  const scope = new Scope(context)
  // After a rule, Kyverno replaces `request.object` with a copy whose integers JMESPath cannot compare.
  if ((isTemplate(spec) || isSet(spec, 'validate', 'foreach')) && rule.followsOtherRule(context))
    scope.setRequest({ object: withInt64(context.request.object) })
  const values = context.values?.(context.policy.ref.name, textAt(spec, 'name')) ?? {}
  for (const [name, value] of Object.entries(values)) scope.set(name, value)
  scope.declare(spec.context)
  return scope
}

/** An exception whose conditions cannot be evaluated does not apply. Returns null if that is unknown. */
function testExceptionConditions(conditions: unknown, scope: Scope): boolean | null {
  const holds = (key: string): boolean =>
    listAt(conditions, key).length === 0 ||
    evaluateConditions({ [key]: at(conditions, key) }, '', scope).isTrue
  try {
    return attempt(() => holds('all') && holds('any')) === true
  } catch (error) {
    if (error instanceof Undetermined) return null
    throw error
  }
}

/** An enforced rule lets an update through if the old object fails too. */
function isExistingViolation(rule: ValidationRule, scope: Scope, validate: () => Validation): boolean {
  const { request, cluster } = scope.context
  if (request.operation !== 'UPDATE' || !rule.isEnforced) return false
  // Kyverno fails to read the preconditions for the old object, and treats them as not met.
  if (at(rule.spec, 'validate', 'allowExistingViolations') === false || isSet(rule.spec, 'preconditions'))
    return false
  const { oldObject } = request
  if (oldObject === null) throw new Undetermined('The result depends on the stored object.')
  const creation = { ...request, ...oldObjectRequest, object: oldObject }
  const mismatch = rule.matcher(createMatchInput(creation, cluster, () => ({ roles: [], clusterRoles: [] })))
  if (mismatch?.type === 'unknown') throw new Undetermined(mismatch.reason)
  if (mismatch !== null) return false
  scope.setRequest({ operation: 'CREATE', object: withInt64(oldObject), oldObject: {} })
  return validate().outcome === 'fail'
}

function runValidation(rule: ValidationRule, scope: Scope, exemptions: readonly unknown[]): CheckOutcome {
  const { spec } = rule
  const validator = new Validator(spec, rule.field, scope)
  const validate = (): Validation => {
    if (!isSet(spec, 'validate', 'podSecurity')) return validator.validate()
    const field = `${rule.field}.validate.podSecurity`
    if (scope.isDelete)
      return { outcome: 'skip', field, message: 'podSecurity does not apply to a deletion.' }
    if (!scope.context.request.isObjectKnown) throw new ObjectRequired()
    return checkPodSecurity(spec, field, at(scope.variables, 'request', 'object'), exemptions, scope.budget)
  }
  const outcome = toOutcome(validate(), scope)
  if (outcome.outcome !== 'fail' || !isExistingViolation(rule, scope, validate)) return outcome
  return {
    outcome: 'skip',
    field: `${rule.field}.validate.allowExistingViolations`,
    reason: 'The stored object violates the rule too, so Kyverno allows the update.',
  }
}

function run(rule: ValidationRule, scope: Scope): CheckOutcome {
  const { context } = scope
  const field = `${rule.field}.preconditions`
  const preconditions = attempt(() =>
    wrapErrors('failed to evaluate preconditions', () =>
      evaluateConditions(rule.spec.preconditions, field, scope),
    ),
  )
  if (preconditions instanceof RuleError)
    return toOutcome({ outcome: 'error', field, message: scope.mask(preconditions.message) }, scope)
  if (!preconditions.isTrue) {
    const conditions = preconditions.deciding
    return toOutcome({ outcome: 'skip', field, message: 'The preconditions are not met.', conditions }, scope)
  }
  return withExceptions(
    context,
    textAt(rule.spec, 'name'),
    (_, exemptions) => rule.runCel?.(context) ?? runValidation(rule, scope, exemptions),
    {
      isPodSecurity: isSet(rule.spec, 'validate', 'podSecurity'),
      testConditions: conditions => testExceptionConditions(conditions, scope),
    },
  )
}

export function evaluateValidationRule(rule: ValidationRule, context: EngineContext): CheckOutcome {
  try {
    return run(rule, createScope(rule, context))
  } catch (error) {
    if (error instanceof ObjectRequired) return objectRequiredOutcome(rule.field)
    if (error instanceof Undetermined) return notEvaluated(error.message, rule.field)
    if (error instanceof RangeError)
      return notEvaluated('The rule or the object is nested too deeply.', rule.field)
    throw error
  }
}
