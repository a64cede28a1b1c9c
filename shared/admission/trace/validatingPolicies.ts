import { type Decided, decideValidations, type Refusal } from '#shared/admission/evaluation/decisions.ts'
import { usesAny } from '#shared/admission/evaluation/evaluate.ts'
import { requestNamespace, surroundingsOf, withNamespace } from '#shared/admission/evaluation/surroundings.ts'
import type { Policy } from '#shared/admission/model/policies.ts'
import { forbidden, structJson } from '#shared/admission/model/statuses.ts'
import type { Certainty, TraceStatus, TraceStep } from '#shared/apiserver/request/types.ts'
import {
  type ConfigurationError,
  configurationText,
  type Invocation,
  matchPolicies,
  policyStep,
} from './invocations.ts'
import type { Rejection, Run } from './run.ts'

const codes: ReadonlyMap<string, number> = new Map([
  ['Forbidden', 403],
  ['Unauthorized', 401],
  ['RequestEntityTooLarge', 413],
  ['Invalid', 422],
])

/**
 * Evaluates every validating policy, even after one denies the request. Source: apiserver,
 * policy/validating/dispatcher.go.
 */
export function runValidatingPolicies(run: Run): void {
  const denials: Rejection[] = []
  const annotations = new Map<string, Map<string, Set<string>>>()
  for (const item of matchPolicies('validating', run)) {
    if (item.type === 'step') run.add(item.step)
    else if (run.ended !== null) {
      const [policy, binding] =
        item.type === 'error'
          ? [item.error.policy, item.error.binding]
          : [item.invocation.policy.policy, item.invocation.binding]
      run.add(policyStep(policy, binding, { outcome: 'skipped', reason: run.notReached() }))
    } else if (item.type === 'error') {
      const denial = configurationDenial(item.error, run)
      if (denial !== null) denials.push(denial)
    } else denials.push(...evaluateInvocation(item.invocation, run, annotations))
  }
  for (const [policy, keys] of annotations)
    for (const [key, values] of keys) run.annotate(`${policy}/${key}`, [...values].join(', '))
  end(denials, run)
}

function end(denials: readonly Rejection[], run: Run): void {
  const [first] = denials
  if (first === undefined || run.ended !== null) return
  const messages = new Set(denials.map(each => each.status.message))
  if (messages.size > 1)
    run.assume(
      'Several policies deny the request. The trace shows the denial from the first policy in alphabetical order, but the API server may report any of the denials.',
    )
  const certain = denials.find(each => each.isCertain)
  const shown = certain ?? first
  run.end(shown.status, shown.by, certain !== undefined)
}

const byPolicy = (policy: Policy): string => `ValidatingAdmissionPolicy ${policy.name}`

function configurationDenial(error: ConfigurationError, run: Run): Rejection | null {
  const { policy, binding } = error
  const text = configurationText(error)
  const field = binding === null ? 'spec.paramKind' : 'spec.paramRef'
  if (policy.failurePolicy.value === 'Ignore') {
    const reason = `The policy is misconfigured (${text}), but failurePolicy is Ignore.`
    run.add(policyStep(policy, binding, { outcome: 'error', reason, field }))
    return null
  }
  const status = statusOf(policy, binding?.name ?? null, { message: text, reason: 'Invalid' }, run)
  const isCertain = run.contentDoubt === null || !error.dependsOnContent
  const reason = `The policy is misconfigured, so the request is denied regardless of validationActions: ${text}.`
  run.add(
    policyStep(policy, binding, {
      outcome: 'denied',
      reason,
      field,
      status,
      certainty: isCertain ? 'predicted' : 'unknown',
    }),
  )
  return { status, by: byPolicy(policy), isCertain }
}

function statusOf(
  policy: Policy,
  binding: string | null,
  { message, reason }: Pick<Refusal, 'message' | 'reason'>,
  run: Run,
): TraceStatus {
  const bound = binding === null ? '' : ` with binding '${binding}'`
  const why = `ValidatingAdmissionPolicy '${policy.name}'${bound} denied request: ${message}`
  const status = forbidden(run.request, run.object, why)
  return { ...status, reason, code: codes.get(reason) ?? 422, causes: [{ message: why }] }
}

function evaluateInvocation(
  invocation: Invocation,
  run: Run,
  annotations: Map<string, Map<string, Set<string>>>,
): readonly Rejection[] {
  const { policy: compiled, binding, param } = invocation
  const { policy } = compiled
  const found = requestNamespace(run.request, run.world)
  const param_ = param.name === '' ? {} : { param: param.name }
  if (found.type === 'missing') {
    const reason = 'The request’s namespace does not exist, so the request fails regardless of failurePolicy.'
    run.add(policyStep(policy, binding, { outcome: 'denied', reason, status: found.status, ...param_ }))
    run.end(found.status, byPolicy(policy))
    return []
  }
  const { variables } = compiled.expressions()
  const surroundings = surroundingsOf(run, invocation, variables, param.object)
  const decided = decideValidations(compiled, withNamespace(surroundings, found))
  publish(policy, decided, annotations)
  const certainty = certaintyOf(invocation, run)
  const { step, denials } = judged(invocation, decided, run)
  run.add({ ...step, ...param_, certainty: step.outcome === 'unknown' ? 'unknown' : certainty })
  return denials.map(status => ({ status, by: byPolicy(policy), isCertain: certainty === 'predicted' }))
}

/** Unknown if the result depends on content that an earlier step may have changed. */
function certaintyOf({ policy, dependsOnContent }: Invocation, run: Run): Certainty {
  if (run.contentDoubt === null) return 'predicted'
  const { variables, matchConditions, validations } = policy.expressions()
  const reads = [...matchConditions, ...validations].some(each => usesAny(each, ['object'], variables))
  return reads || dependsOnContent ? 'unknown' : 'predicted'
}

function publish(policy: Policy, decided: Decided, annotations: Map<string, Map<string, Set<string>>>): void {
  for (const each of decided.annotations) {
    if (each.type !== 'published') continue
    const keys = annotations.get(policy.name) ?? new Map<string, Set<string>>()
    annotations.set(policy.name, keys)
    const values = keys.get(each.key) ?? new Set<string>()
    keys.set(each.key, values.add(each.value))
  }
}

interface Judged {
  readonly step: TraceStep
  readonly denials: readonly TraceStatus[]
}

function judged(
  { policy: { policy }, binding, isEquivalent, resource }: Invocation,
  decided: Decided,
  run: Run,
): Judged {
  const { conditions, expressions, refusals, ignored, evidence = [] } = decided
  const matchedAs = isEquivalent
    ? { matchedAs: `${resource.group}/${resource.version} ${resource.resource}` }
    : {}
  const stepOf = (rest: Pick<TraceStep, 'outcome' | 'reason'> & Partial<TraceStep>): TraceStep =>
    policyStep(policy, binding, {
      expressions,
      ...(evidence.length > 0 ? { evidence } : {}),
      ...matchedAs,
      ...rest,
    })
  if (conditions.type === 'false') {
    const reason = `Match condition ${conditions.name} is false.`
    const field = `spec.matchConditions[${conditions.index}].expression`
    return { step: stepOf({ outcome: 'skipped', reason, field }), denials: [] }
  }
  if (conditions.type === 'unknown') {
    const field = `spec.matchConditions[${conditions.index}].expression`
    return {
      step: stepOf({
        outcome: 'unknown',
        reason: `Cannot determine whether the policy applies: ${conditions.why}.`,
        field,
      }),
      denials: [],
    }
  }
  const denials = denialsOf(policy, binding.name, decided, binding.validationActions, run)
  const [first] = denials
  if (first !== undefined) {
    const { status, reason, field } = first
    return {
      step: stepOf({ outcome: 'denied', reason, field, status }),
      denials: denials.map(each => each.status),
    }
  }
  if (decided.unknown !== null)
    return {
      step: stepOf({ outcome: 'unknown', reason: `Result unknown: ${decided.unknown}.` }),
      denials: [],
    }
  const [refusal] = refusals
  if (refusal !== undefined) {
    const outcome = binding.validationActions.includes('Warn') ? 'warned' : 'audited'
    const reason = `${sentenceOf(refusal.message)} The request is still allowed because the binding’s validationActions (${binding.validationActions.join(', ')}) do not include Deny.`
    return { step: stepOf({ outcome, reason, field: refusal.field }), denials: [] }
  }
  const [error] = ignored
  if (error !== undefined) {
    const reason = `Evaluation failed, but failurePolicy is Ignore: ${error.message}`
    return { step: stepOf({ outcome: 'error', reason, field: error.field }), denials: [] }
  }
  return { step: stepOf({ outcome: 'passed', reason: passedReason(policy) }), denials: [] }
}

const sentenceOf = (text: string): string => (/[.!?…:]$/.test(text) ? text : `${text}.`)

function passedReason({ validations }: Policy): string {
  if (validations.length === 0) return 'The policy has no validations.'
  return validations.length === 1 ? 'The validation passes.' : `All ${validations.length} validations pass.`
}

interface OneDenial {
  readonly status: TraceStatus
  readonly reason: string
  readonly field: string
}

/** Applies the binding's `validationActions` and returns the denials. */
function denialsOf(
  policy: Policy,
  binding: string,
  { refusals, annotations }: Decided,
  actions: readonly string[],
  run: Run,
): readonly OneDenial[] {
  const denials: OneDenial[] = []
  for (const refusal of refusals) {
    const { message, field } = refusal
    for (const action of actions) {
      if (action === 'Deny')
        denials.push({ status: statusOf(policy, binding, refusal, run), reason: message, field })
      if (action === 'Warn')
        run.warn(
          `Validation failed for ValidatingAdmissionPolicy '${policy.name}' with binding '${binding}': ${message}`,
        )
      if (action === 'Audit')
        run.annotate(
          'validation.policy.admission.k8s.io/validation_failure',
          failureAnnotation(policy, binding, refusal, actions),
        )
    }
  }
  // An audit annotation error denies the request regardless of `validationActions`.
  for (const each of policy.failurePolicy.value === 'Ignore' ? [] : annotations) {
    if (each.type !== 'failed') continue
    const { message, field } = each
    denials.push({
      status: statusOf(policy, binding, { message, reason: 'Invalid' }, run),
      reason: message,
      field,
    })
  }
  return denials
}

function failureAnnotation(
  policy: Policy,
  binding: string,
  { message, index }: Refusal,
  actions: readonly string[],
): string {
  const failure = {
    message,
    policy: policy.name,
    binding,
    expressionIndex: index,
    validationActions: actions,
  }
  return structJson([failure])
}
