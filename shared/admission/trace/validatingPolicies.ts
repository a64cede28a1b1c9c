import {
  evaluateValidatingPolicy,
  type PolicyDecision,
  type ValidationFailure,
} from '#shared/admission/evaluation/decisions.ts'
import { usesAny } from '#shared/admission/evaluation/evaluate.ts'
import {
  createEvaluationContext,
  requestNamespace,
  withNamespace,
} from '#shared/admission/evaluation/evaluationContext.ts'
import type { Policy } from '#shared/admission/model/policies.ts'
import { structJson } from '#shared/apiserver/go/index.ts'
import { admissionForbidden } from '#shared/apiserver/plugins/statuses.ts'
import type { Certainty, TraceStatus, TraceStep } from '#shared/apiserver/request/types.ts'
import {
  type ConfigurationError,
  formatConfigurationError,
  type Invocation,
  matchPolicies,
  policyStep,
} from './invocations.ts'
import type { Rejection, Run } from './run.ts'

const statusCodes: ReadonlyMap<string, number> = new Map([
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
      run.add(policyStep(policy, binding, { outcome: 'skipped', reason: run.notReachedReason() }))
    } else if (item.type === 'error') {
      const denial = configurationDenial(item.error, run)
      if (denial !== null) denials.push(denial)
    } else denials.push(...evaluateInvocation(item.invocation, run, annotations))
  }
  for (const [policy, keys] of annotations)
    for (const [key, values] of keys) run.annotate(`${policy}/${key}`, [...values].join(', '))
  denyRequest(denials, run)
}

function denyRequest(denials: readonly Rejection[], run: Run): void {
  const [first] = denials
  if (first === undefined || run.ended !== null) return
  const messages = new Set(denials.map(denial => denial.status.message))
  if (messages.size > 1)
    run.assume(
      'Several policies deny the request. The trace shows the denial from the first policy in alphabetical order, but the API server may report any of the denials.',
    )
  const certainDenial = denials.find(denial => denial.isCertain)
  const reported = certainDenial ?? first
  run.end(reported.status, reported.source, certainDenial !== undefined)
}

const policyLabel = (policy: Policy): string => `ValidatingAdmissionPolicy ${policy.name}`

function configurationDenial(error: ConfigurationError, run: Run): Rejection | null {
  const { policy, binding } = error
  const text = formatConfigurationError(error)
  const field = binding === null ? 'spec.paramKind' : 'spec.paramRef'
  if (policy.failurePolicy.value === 'Ignore') {
    const reason = `The policy is misconfigured (${text}), but failurePolicy is Ignore.`
    run.add(policyStep(policy, binding, { outcome: 'error', reason, field }))
    return null
  }
  const status = createDenialStatus(policy, binding?.name ?? null, { message: text, reason: 'Invalid' }, run)
  const isCertain = run.contentUncertainty === null || !error.dependsOnContent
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
  return { status, source: policyLabel(policy), isCertain }
}

function createDenialStatus(
  policy: Policy,
  binding: string | null,
  { message, reason }: Pick<ValidationFailure, 'message' | 'reason'>,
  run: Run,
): TraceStatus {
  const bindingSuffix = binding === null ? '' : ` with binding '${binding}'`
  const detail = `ValidatingAdmissionPolicy '${policy.name}'${bindingSuffix} denied request: ${message}`
  const status = admissionForbidden(run.request, run.object, detail)
  return { ...status, reason, code: statusCodes.get(reason) ?? 422, causes: [{ message: detail }] }
}

function evaluateInvocation(
  invocation: Invocation,
  run: Run,
  annotations: Map<string, Map<string, Set<string>>>,
): readonly Rejection[] {
  const { policy: compiled, binding, param } = invocation
  const { policy } = compiled
  const namespace = requestNamespace(run.request, run.cluster)
  const paramField = param.name === '' ? {} : { param: param.name }
  if (namespace.type === 'missing') {
    const reason = 'The request’s namespace does not exist, so the request fails regardless of failurePolicy.'
    run.add(
      policyStep(policy, binding, { outcome: 'denied', reason, status: namespace.status, ...paramField }),
    )
    run.end(namespace.status, policyLabel(policy))
    return []
  }
  const { variables } = compiled.expressions()
  const context = createEvaluationContext(run, invocation, variables, param.object)
  const decision = evaluateValidatingPolicy(compiled, withNamespace(context, namespace))
  collectAnnotations(policy, decision, annotations)
  const certainty = certaintyOf(invocation, run)
  const { step, denials } = applyDecision(invocation, decision, run)
  run.add({ ...step, ...paramField, certainty: step.outcome === 'unknown' ? 'unknown' : certainty })
  return denials.map(status => ({
    status,
    source: policyLabel(policy),
    isCertain: certainty === 'predicted',
  }))
}

/** Unknown if the result depends on content that an earlier step may have changed. */
function certaintyOf({ policy, dependsOnContent }: Invocation, run: Run): Certainty {
  if (run.contentUncertainty === null) return 'predicted'
  const { variables, matchConditions, validations } = policy.expressions()
  const readsObject = [...matchConditions, ...validations].some(expression =>
    usesAny(expression, ['object'], variables),
  )
  return readsObject || dependsOnContent ? 'unknown' : 'predicted'
}

function collectAnnotations(
  policy: Policy,
  decision: PolicyDecision,
  annotations: Map<string, Map<string, Set<string>>>,
): void {
  for (const annotation of decision.annotations) {
    if (annotation.type !== 'published') continue
    const keys = annotations.get(policy.name) ?? new Map<string, Set<string>>()
    annotations.set(policy.name, keys)
    const values = keys.get(annotation.key) ?? new Set<string>()
    keys.set(annotation.key, values.add(annotation.value))
  }
}

interface InvocationResult {
  readonly step: TraceStep
  readonly denials: readonly TraceStatus[]
}

function applyDecision(
  { policy: { policy }, binding, isEquivalent, resource }: Invocation,
  decision: PolicyDecision,
  run: Run,
): InvocationResult {
  const { conditions, expressions, failures, ignored, evidence = [] } = decision
  const matchedAs = isEquivalent
    ? { matchedAs: `${resource.group}/${resource.version} ${resource.resource}` }
    : {}
  const createStep = (details: Pick<TraceStep, 'outcome' | 'reason'> & Partial<TraceStep>): TraceStep =>
    policyStep(policy, binding, {
      expressions,
      ...(evidence.length > 0 ? { evidence } : {}),
      ...matchedAs,
      ...details,
    })
  if (conditions.type === 'false') {
    const reason = `Match condition ${conditions.name} is false.`
    const field = `spec.matchConditions[${conditions.index}].expression`
    return { step: createStep({ outcome: 'skipped', reason, field }), denials: [] }
  }
  if (conditions.type === 'unknown') {
    const field = `spec.matchConditions[${conditions.index}].expression`
    return {
      step: createStep({
        outcome: 'unknown',
        reason: `Cannot determine whether the policy applies: ${conditions.reason}.`,
        field,
      }),
      denials: [],
    }
  }
  const denials = applyActions(policy, binding.name, decision, binding.validationActions, run)
  const [first] = denials
  if (first !== undefined) {
    const { status, reason, field } = first
    return {
      step: createStep({ outcome: 'denied', reason, field, status }),
      denials: denials.map(denial => denial.status),
    }
  }
  if (decision.unknown !== null)
    return {
      step: createStep({ outcome: 'unknown', reason: `Result unknown: ${decision.unknown}.` }),
      denials: [],
    }
  const [firstFailure] = failures
  if (firstFailure !== undefined) {
    const outcome = binding.validationActions.includes('Warn') ? 'warned' : 'audited'
    const reason = `${endSentence(firstFailure.message)} The request is still allowed because the binding’s validationActions (${binding.validationActions.join(', ')}) do not include Deny.`
    return { step: createStep({ outcome, reason, field: firstFailure.field }), denials: [] }
  }
  const [error] = ignored
  if (error !== undefined) {
    const reason = `Evaluation failed, but failurePolicy is Ignore: ${error.message}`
    return { step: createStep({ outcome: 'error', reason, field: error.field }), denials: [] }
  }
  return { step: createStep({ outcome: 'passed', reason: passedReason(policy) }), denials: [] }
}

const endSentence = (text: string): string => (/[.!?…:]$/.test(text) ? text : `${text}.`)

function passedReason({ validations }: Policy): string {
  if (validations.length === 0) return 'The policy has no validations.'
  return validations.length === 1 ? 'The validation passes.' : `All ${validations.length} validations pass.`
}

interface PolicyDenial {
  readonly status: TraceStatus
  readonly reason: string
  readonly field: string
}

/** Applies the binding's `validationActions` and returns the denials. */
function applyActions(
  policy: Policy,
  binding: string,
  { failures, annotations }: PolicyDecision,
  actions: readonly string[],
  run: Run,
): readonly PolicyDenial[] {
  const denials: PolicyDenial[] = []
  for (const failure of failures) {
    const { message, field } = failure
    for (const action of actions) {
      if (action === 'Deny')
        denials.push({ status: createDenialStatus(policy, binding, failure, run), reason: message, field })
      if (action === 'Warn')
        run.warn(
          `Validation failed for ValidatingAdmissionPolicy '${policy.name}' with binding '${binding}': ${message}`,
        )
      if (action === 'Audit')
        run.annotate(
          'validation.policy.admission.k8s.io/validation_failure',
          failureAnnotation(policy, binding, failure, actions),
        )
    }
  }
  // An audit annotation error denies the request regardless of `validationActions`.
  for (const annotation of policy.failurePolicy.value === 'Ignore' ? [] : annotations) {
    if (annotation.type !== 'failed') continue
    const { message, field } = annotation
    denials.push({
      status: createDenialStatus(policy, binding, { message, reason: 'Invalid' }, run),
      reason: message,
      field,
    })
  }
  return denials
}

function failureAnnotation(
  policy: Policy,
  binding: string,
  { message, index }: ValidationFailure,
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
