import {
  evaluateValidatingPolicy,
  type PolicyDecision,
  type ValidationFailure,
} from '#shared/admission/evaluation/decisions.ts'
import { noVariables } from '#shared/admission/evaluation/evaluate.ts'
import {
  createEvaluationContext,
  findRequestNamespace,
  withNamespace,
} from '#shared/admission/evaluation/evaluationContext.ts'
import { type PassedValidations, screenValidatingPolicy } from '#shared/admission/evaluation/screening.ts'
import type { Binding, Policy } from '#shared/admission/model/policies.ts'
import { goStructJson } from '#shared/apiserver/go/index.ts'
import { admissionForbidden } from '#shared/apiserver/plugins/statuses.ts'
import type { TraceStatus } from '#shared/apiserver/request/types.ts'
import { getOrCreate, once } from '#shared/async/index.ts'
import {
  type ConfigurationError,
  createPolicyStep,
  describeUnmetCondition,
  formatConfigurationError,
  getMatchedAsField,
  type Invocation,
  isResultUncertain,
  matchPolicies,
  policyLabel,
} from './invocations.ts'
import type { Rejection, StepDetails, TraceRun } from './traceRun.ts'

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
export function runValidatingPolicies(run: TraceRun): void {
  const denials: Rejection[] = []
  const annotations = new Map<string, Map<string, Set<string>>>()
  const passes = run.omitsPasses ? createScreen(run) : null
  for (const item of matchPolicies('validating', run)) {
    if (item.type === 'invocation' && passes?.(item.invocation)) continue
    if (item.type === 'step') run.addStep(item.step)
    else if (run.denial !== null) {
      const [policy, binding] =
        item.type === 'error'
          ? [item.error.policy, item.error.binding]
          : [item.invocation.policy.policy, item.invocation.binding]
      run.addStep(createPolicyStep(policy, binding, { outcome: 'skipped', reason: run.notReachedReason() }))
    } else if (item.type === 'error') {
      const denial = handleConfigurationError(item.error, run)
      if (denial !== null) denials.push(denial)
    } else denials.push(...evaluateInvocation(item.invocation, run, annotations))
  }
  for (const [policy, valuesByKey] of annotations)
    for (const [key, values] of valuesByKey) run.annotate(`${policy}/${key}`, [...values].join(', '))
  if (run.denial === null && new Set(denials.map(denial => denial.status.message)).size > 1)
    run.addAssumption(
      'Several policies deny the request. The trace shows the denial from the first policy in alphabetical order, but the API server may report any of the denials.',
    )
  run.denyWithFirst(denials)
}

/** Returns a fast check that is true only if a policy certainly has no effect on the request. */
function createScreen(run: TraceRun): (invocation: Invocation) => boolean {
  const passed: PassedValidations = new Map()
  const getContext = once(() => {
    const namespace = findRequestNamespace(run.request, run.cluster)
    if (namespace.type === 'missing') return null
    return withNamespace(createEvaluationContext(run, run.request, noVariables), namespace)
  })
  return ({ policy, param, isEquivalent }) => {
    const shared = isEquivalent ? null : getContext()
    if (shared === null) return false
    const input = param.object === null ? shared.input : { ...shared.input, params: param.object }
    const context = { ...shared, input, variables: policy.expressions().variables, omitValues: true }
    return screenValidatingPolicy(policy, context, param.object === null ? passed : new Map()) !== null
  }
}

function handleConfigurationError(error: ConfigurationError, run: TraceRun): Rejection | null {
  const { policy, binding } = error
  const text = formatConfigurationError(error)
  const field = binding === null ? 'spec.paramKind' : 'spec.paramRef'
  if (policy.failurePolicy.value === 'Ignore') {
    const reason = `The policy is misconfigured (${text}), but failurePolicy is Ignore.`
    run.addStep(createPolicyStep(policy, binding, { outcome: 'error', reason, field }))
    return null
  }
  const status = createDenialStatus(policy, binding?.name ?? null, { message: text, reason: 'Invalid' }, run)
  const isCertain = run.unknownMutationReason === null || !error.dependsOnContent
  const reason = `The policy is misconfigured, so the request is denied regardless of validationActions: ${text}.`
  const certainty = isCertain ? 'predicted' : 'unknown'
  run.addStep(createPolicyStep(policy, binding, { outcome: 'denied', reason, field, status, certainty }))
  return { status, source: policyLabel(policy), isCertain }
}

function createDenialStatus(
  policy: Policy,
  bindingName: string | null,
  { message, reason }: Pick<ValidationFailure, 'message' | 'reason'>,
  run: TraceRun,
): TraceStatus {
  const bindingSuffix = bindingName === null ? '' : ` with binding '${bindingName}'`
  const detail = `ValidatingAdmissionPolicy '${policy.name}'${bindingSuffix} denied request: ${message}`
  const status = admissionForbidden(run.request, run.object, detail)
  return { ...status, reason, code: statusCodes.get(reason) ?? 422, causes: [{ message: detail }] }
}

function evaluateInvocation(
  invocation: Invocation,
  run: TraceRun,
  annotations: Map<string, Map<string, Set<string>>>,
): readonly Rejection[] {
  const { policy: compiled, binding, param } = invocation
  const { policy } = compiled
  const namespace = findRequestNamespace(run.request, run.cluster)
  const paramField = param.name === '' ? {} : { param: param.name }
  if (namespace.type === 'missing') {
    const reason = 'The request’s namespace does not exist, so the request fails regardless of failurePolicy.'
    run.addStep(
      createPolicyStep(policy, binding, {
        outcome: 'denied',
        reason,
        status: namespace.status,
        ...paramField,
      }),
    )
    run.deny(namespace.status, policyLabel(policy))
    return []
  }
  const { variables } = compiled.expressions()
  const context = createEvaluationContext(run, invocation, variables, param.object)
  const decision = evaluateValidatingPolicy(compiled, withNamespace(context, namespace))
  collectAnnotations(policy, decision, annotations)
  const isCertain = !isResultUncertain(invocation, run)
  const denials = applyActions(policy, binding, decision, run)
  const { expressions, evidence = [] } = decision
  run.addStep(
    createPolicyStep(policy, binding, {
      expressions,
      ...(evidence.length > 0 && { evidence }),
      ...getMatchedAsField(invocation),
      ...(denials[0] ?? describeDecision(policy, binding, decision)),
      ...paramField,
      ...(!isCertain && { certainty: 'unknown' }),
    }),
  )
  return denials.map(({ status }) => ({ status, source: policyLabel(policy), isCertain }))
}

function collectAnnotations(
  policy: Policy,
  decision: PolicyDecision,
  annotations: Map<string, Map<string, Set<string>>>,
): void {
  for (const annotation of decision.annotations) {
    if (annotation.type !== 'published') continue
    const valuesByKey = getOrCreate(annotations, policy.name, () => new Map())
    getOrCreate(valuesByKey, annotation.key, () => new Set()).add(annotation.value)
  }
}

const withFinalPeriod = (text: string): string => (/[.!?…:]$/.test(text) ? text : `${text}.`)

function describePass({ validations }: Policy): string {
  if (validations.length === 0) return 'The policy has no validations.'
  return validations.length === 1 ? 'The validation passes.' : `All ${validations.length} validations pass.`
}

/** Describes a decision that does not deny the request. */
function describeDecision(policy: Policy, binding: Binding, decision: PolicyDecision): StepDetails {
  const { conditions, failures, ignoredErrors, unknownReason } = decision
  if (conditions.type === 'false' || conditions.type === 'unknown') return describeUnmetCondition(conditions)
  if (unknownReason !== null) return { outcome: 'unknown', reason: `Result unknown: ${unknownReason}.` }
  if (failures[0] !== undefined) {
    const outcome = binding.validationActions.includes('Warn') ? 'warned' : 'audited'
    const reason = `${withFinalPeriod(failures[0].message)} The request is still allowed because the binding’s validationActions (${binding.validationActions.join(', ')}) do not include Deny.`
    return { outcome, reason, field: failures[0].field }
  }
  if (ignoredErrors[0] === undefined) return { outcome: 'passed', reason: describePass(policy) }
  const { message, field } = ignoredErrors[0]
  return { outcome: 'error', reason: `Evaluation failed, but failurePolicy is Ignore: ${message}`, field }
}

/** Applies the binding's `validationActions` and returns the denials. */
function applyActions(
  policy: Policy,
  binding: Binding,
  { failures, annotations }: PolicyDecision,
  run: TraceRun,
) {
  const { name, validationActions } = binding
  const denials: (StepDetails & { readonly status: TraceStatus })[] = []
  const deny = (message: string, reason: string, field: string): void => {
    const status = createDenialStatus(policy, name, { message, reason }, run)
    denials.push({ outcome: 'denied', reason: message, field, status })
  }
  for (const { message, reason, field, index } of failures) {
    if (validationActions.includes('Deny')) deny(message, reason, field)
    if (validationActions.includes('Warn'))
      run.warn(
        `Validation failed for ValidatingAdmissionPolicy '${policy.name}' with binding '${name}': ${message}`,
      )
    if (!validationActions.includes('Audit')) continue
    const entry = { message, policy: policy.name, binding: name, expressionIndex: index, validationActions }
    run.annotate('validation.policy.admission.k8s.io/validation_failure', goStructJson([entry]))
  }
  // An audit annotation error denies the request regardless of `validationActions`.
  for (const annotation of policy.failurePolicy.value === 'Ignore' ? [] : annotations)
    if (annotation.type === 'failed') deny(annotation.message, 'Invalid', annotation.field)
  return denials
}
