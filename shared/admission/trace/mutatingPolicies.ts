import { evaluateConditions } from '#shared/admission/evaluation/evaluate.ts'
import {
  createEvaluationContext,
  findRequestNamespace,
  type RequestNamespace,
  toConditionContext,
  withNamespace,
} from '#shared/admission/evaluation/evaluationContext.ts'
import { mutate } from '#shared/admission/evaluation/mutation.ts'
import { convertObject, decodeMutated } from '#shared/admission/evaluation/versions.ts'
import { getMutationPath, type Policy } from '#shared/admission/model/policies.ts'
import { formatGvk, internalError } from '#shared/admission/model/statuses.ts'
import { isCustomGroup } from '#shared/apiserver/request/served.ts'
import type { ExpressionTrace, TraceStatus, TraceStep } from '#shared/apiserver/request/types.ts'
import { apiVersionOf, isEqual, type JsonObject } from '#shared/kube/index.ts'
import { describeMutation } from './describeMutation.ts'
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
import type { ReinvocationState } from './reinvocationTracker.ts'
import type { Rejection, StepDetails, TraceRun } from './traceRun.ts'

/** Runs the mutating policies; round 1 reinvokes them. Source: apiserver, policy/mutating/dispatcher.go. */
export function runMutatingPolicies(run: TraceRun, reinvocation: ReinvocationState, round: 0 | 1): void {
  const items = matchPolicies('mutating', run)
  const pass = new MutationPass(run, reinvocation, round)
  for (const item of items) if (item.type === 'error') pass.reportConfigurationError(item.error)
  const invocations = items.flatMap(item => (item.type === 'invocation' ? [item.invocation] : []))
  if (round === 0) for (const item of items) if (item.type === 'step') pass.addStep(item.step)
  if (invocations.length > 1)
    run.addAssumption(
      'Mutating policies are shown in name order. The API server does not guarantee an order.',
    )
  pass.invoke(invocations)
  pass.end()
}

interface Failure {
  readonly message: string
  readonly field: string
}

/** Why a mutated object was rejected. `failed` follows failurePolicy; `fatal` always fails the request. */
type DecodeError =
  | { readonly type: 'failed'; readonly message: string }
  | { readonly type: 'fatal'; readonly status: TraceStatus }

interface MutationSummary {
  readonly before: JsonObject
  readonly versioned: VersionedObject
  readonly failures: readonly Failure[]
  readonly isCertain: boolean
}

/** The object in one API version, shared by all policies that match that version. */
interface VersionedObject {
  object: JsonObject
  isChanged: boolean
}

class MutationPass {
  readonly #run: TraceRun
  /** The object at the start of the pass. Every version is converted from it. */
  readonly #initialObject: JsonObject | null
  readonly #versions = new Map<string, VersionedObject>()
  /** The version used by the last policy that ran mutations. The API server keeps this one. */
  #lastVersion: VersionedObject | null = null
  readonly #reinvocation: ReinvocationState
  readonly #round: 0 | 1
  readonly #rejections: Rejection[] = []

  constructor(run: TraceRun, reinvocation: ReinvocationState, round: 0 | 1) {
    this.#run = run
    this.#initialObject = run.object
    this.#reinvocation = reinvocation
    this.#round = round
  }

  addStep(step: TraceStep): void {
    this.#run.addStep({ ...step, round: this.#round })
    if (step.outcome === 'unknown') this.#markUncertain(step.name)
  }

  #markUncertain(name: string): void {
    this.#run.markUnknownMutation(`MutatingAdmissionPolicy ${name} may have changed the object`)
  }

  reportConfigurationError(error: ConfigurationError): void {
    const { policy, binding } = error
    const text = formatConfigurationError(error)
    const isCertain = this.#run.unknownMutationReason === null || !error.dependsOnContent
    const outcome = this.#applyFailurePolicy(policy, binding?.name ?? null, {
      message: text,
      reason: 'Forbidden',
      isCertain,
    })
    if (this.#run.denial !== null) return
    const field = binding === null ? 'spec.paramKind' : 'spec.paramRef'
    const reason = `The policy is misconfigured: ${text}.`
    this.addStep(createPolicyStep(policy, binding, { ...outcome, reason, field }))
  }

  #applyFailurePolicy(
    policy: Policy,
    binding: string | null,
    {
      message,
      reason,
      isCertain,
    }: { readonly message: string; readonly reason: string; readonly isCertain: boolean },
  ): Pick<TraceStep, 'outcome' | 'status'> {
    if (policy.failurePolicy.value === 'Ignore') return { outcome: 'error' }
    const bindingSuffix = binding === null ? '' : ` with binding '${binding}'`
    const status = {
      code: 403,
      reason,
      message: `policy '${policy.name}'${bindingSuffix} denied request: ${message}`,
    }
    this.#rejections.push({ status, source: policyLabel(policy), isCertain })
    return { outcome: 'denied', status }
  }

  invoke(invocations: readonly Invocation[]): void {
    const run = this.#run
    if (invocations.length === 0) return
    const { policies } = this.#reinvocation
    if (this.#round === 1 && policies.hasObjectChanged(run.object)) policies.markAllPending()
    const namespace = findRequestNamespace(run.request, run.cluster)
    for (const invocation of invocations) this.#invokeOne(invocation, namespace)
    if (run.denial === null) this.#commit()
    policies.setLastOutput(run.object)
  }

  /**
   * Keeps only the last policy's version of the object, and only if a mutation of that version succeeded.
   * Changes made through other versions are lost.
   */
  #commit(): void {
    const run = this.#run
    const last = this.#lastVersion
    if (last === null) return
    const result = last.isChanged ? this.#toRequestVersion(last.object) : this.#initialObject
    if (result !== null && !isEqual(run.object, result)) run.recordChange(result)
    if ([...this.#versions.values()].some(versioned => versioned !== last && versioned.isChanged))
      run.addAssumption(
        'Mutating policies match different API versions of this kind. The API server keeps only the mutations made in the API version that was evaluated last.',
      )
    if (!last.isChanged) return
    this.#reinvocation.policies.markAllPending()
    this.#reinvocation.needsSecondRound = true
  }

  #toRequestVersion(object: JsonObject): JsonObject {
    const apiVersion = apiVersionOf(this.#run.request.kind)
    return object.apiVersion === apiVersion ? object : { ...object, apiVersion }
  }

  /** Returns the converted object, the reason it cannot be converted, or null without an object. */
  #getVersionedObject({ kind }: Invocation): VersionedObject | string | null {
    const key = `${kind.group}/${kind.version}/${kind.kind}`
    const cached = this.#versions.get(key)
    if (cached !== undefined) return cached
    const { request, cluster } = this.#run
    const converted = convertObject(this.#initialObject, kind, request, cluster)
    if (converted.type === 'unknown') return converted.reason
    if (converted.object === null) return null
    const versioned = { object: converted.object, isChanged: false }
    this.#versions.set(key, versioned)
    return versioned
  }

  #invokeOne(invocation: Invocation, namespace: RequestNamespace): void {
    const { policy, binding, param } = invocation
    const run = this.#run
    const createStep = (details: StepDetails): TraceStep =>
      createPolicyStep(policy.policy, binding, {
        ...(param.name === '' ? {} : { param: param.name }),
        ...getMatchedAsField(invocation),
        ...details,
      })
    if (run.denial !== null) {
      if (this.#round === 0) this.addStep(createStep({ outcome: 'skipped', reason: run.notReachedReason() }))
      return
    }
    if (namespace.type === 'missing') {
      const reason =
        'The request’s namespace does not exist, so the request fails regardless of failurePolicy.'
      this.addStep(createStep({ outcome: 'denied', reason, status: namespace.status }))
      run.deny(namespace.status, policyLabel(policy.policy))
      return
    }
    const details = this.#evaluate(invocation, namespace)
    if (details !== null) this.addStep(createStep(details))
  }

  #evaluate(invocation: Invocation, namespace: RequestNamespace): StepDetails | null {
    const { policy: compiled, binding, param } = invocation
    const { policy } = compiled
    const run = this.#run
    const expressions = compiled.expressions()
    const { variables } = expressions
    const versioned = this.#getVersionedObject(invocation)
    const object = versioned === null || typeof versioned === 'string' ? undefined : versioned.object
    const conditions = evaluateConditions(
      policy.matchConditions,
      expressions.matchConditions,
      toConditionContext(createEvaluationContext(run, invocation, variables, param.object, object)),
      'spec.matchConditions',
    )
    const isCertain = !isResultUncertain(invocation, run)
    const common = {
      expressions: conditions.expressions,
      ...(!isCertain && { certainty: 'unknown' as const }),
    }
    if (conditions.type === 'error') {
      const { message, index } = conditions
      const outcome = this.#applyFailurePolicy(policy, binding.name, {
        message,
        reason: 'Invalid',
        isCertain,
      })
      const reason = `Failed to evaluate a match condition: ${message}`
      return { ...outcome, reason, field: `spec.matchConditions[${index}].expression`, ...common }
    }
    const key = JSON.stringify([policy.name, binding.name, param.name])
    if (this.#round === 1 && !this.#reinvocation.policies.shouldReinvoke(key)) return null
    if (conditions.type !== 'true') return { ...describeUnmetCondition(conditions), ...common }
    const details = this.#mutate(invocation, versioned, { namespace, isCertain })
    if (policy.reinvocationPolicy?.value === 'IfNeeded') this.#reinvocation.policies.add(key)
    return { ...details, ...common, expressions: [...common.expressions, ...(details.expressions ?? [])] }
  }

  /** Applies mutations in order. A failed mutation does not stop the later ones. */
  #mutate(
    invocation: Invocation,
    versioned: VersionedObject | string | null,
    { namespace, isCertain }: { readonly namespace: RequestNamespace; readonly isCertain: boolean },
  ): StepDetails {
    const { policy: compiled, binding, kind, param } = invocation
    const { policy } = compiled
    const run = this.#run
    if (versioned === null) return { outcome: 'skipped', reason: 'The request has no object to mutate.' }
    if (!run.request.isObjectKnown) return unknownChange('no object was provided')
    if (typeof versioned === 'string') return unknownChange(versioned)
    this.#lastVersion = versioned
    const before = versioned.object
    const expressions: ExpressionTrace[] = []
    const failures: Failure[] = []
    const schema = run.cluster.schema(kind)
    const { mutations, variables } = compiled.expressions()
    for (const [index, mutation] of mutations.entries()) {
      const patchType = policy.mutations[index]?.patchType ?? ''
      const field = getMutationPath(patchType, index)
      const { object } = versioned
      const input = createEvaluationContext(run, invocation, variables, param.object, object)
      const mutationInput = { compiled: mutation, patchType, field, object, schema }
      const outcome = mutate(mutationInput, withNamespace(input, namespace))
      if (outcome.expression !== null) expressions.push(outcome.expression)
      if (outcome.type === 'unknown') return { ...unknownChange(outcome.reason), field, expressions }
      const error =
        outcome.type === 'mutated'
          ? this.#decodeAndStore(outcome.object, invocation, versioned, patchType)
          : outcome
      if (error?.type === 'failed') failures.push({ message: error.message, field })
      if (error?.type !== 'fatal') continue
      run.deny(error.status, policyLabel(policy), isCertain)
      const reason = `The request fails regardless of failurePolicy: ${error.status.message}`
      return { outcome: 'denied', reason, field, status: error.status, expressions }
    }
    return {
      ...this.#summarize(policy, binding.name, { before, versioned, failures, isCertain }),
      expressions,
    }
  }

  /** Decodes and stores a mutation's result. Returns null on success. */
  #decodeAndStore(
    object: JsonObject,
    { kind, isEquivalent }: Invocation,
    versioned: VersionedObject,
    patchType: string,
  ): DecodeError | null {
    const run = this.#run
    const { request } = run
    if (isEquivalent && !isCustomGroup(request.resource.group)) {
      const [from, to] = [kind, request.kind].map(gvk => `${gvk.version}.${gvk.kind}`)
      return { type: 'failed', message: `converting (${from}) to (${to}): unknown conversion` }
    }
    const decoded = decodeMutated(object, { ...request, kind }, run.cluster)
    if (decoded.type === 'failed') {
      if (patchType === 'JSONPatch') return { type: 'fatal', status: internalError(decoded.message) }
      const message = `unable to convert unstructured object to ${formatGvk(kind)}: error decoding from json: ${decoded.message}`
      return { type: 'failed', message }
    }
    versioned.object = decoded.object
    versioned.isChanged = true
    return null
  }

  #summarize(
    policy: Policy,
    binding: string,
    { before, versioned, failures, isCertain }: MutationSummary,
  ): StepDetails {
    const run = this.#run
    const isChanged = !isEqual(before, versioned.object)
    const change = isChanged ? { change: run.recordChange(this.#toRequestVersion(versioned.object)) } : {}
    if (isChanged) {
      this.#reinvocation.policies.markAllPending()
      this.#reinvocation.needsSecondRound = true
    }
    const [first] = failures
    if (first === undefined)
      return isChanged
        ? { outcome: 'mutated', reason: describeMutation(before, versioned.object), ...change }
        : { outcome: 'passed', reason: 'The policy makes no changes.' }
    const outcomes = failures.map(({ message }) =>
      this.#applyFailurePolicy(policy, binding, { message, reason: 'Invalid', isCertain }),
    )
    const { outcome, status } = outcomes[0] ?? { outcome: 'error' as const }
    const keptNote = isChanged ? ' Changes from the policy’s other mutations are kept.' : ''
    const ignoredNote = outcome === 'error' ? ' (ignored by failurePolicy)' : ''
    return {
      outcome,
      reason: `A mutation failed${ignoredNote}: ${first.message}.${keptNote}`,
      field: first.field,
      ...(status === undefined ? {} : { status }),
      ...change,
    }
  }

  /** Rejects the request if there were errors. If all of them are certain, also lists them as causes. */
  end(): void {
    const errors = this.#rejections
    const causes = errors.map(({ status: { message } }) => ({ message }))
    const withCauses = (error: Rejection): Rejection => ({ ...error, status: { ...error.status, causes } })
    this.#run.denyWithFirst(errors.every(error => error.isCertain) ? errors.map(withCauses) : errors)
  }
}

const unknownChange = (reason: string): Pick<TraceStep, 'outcome' | 'reason'> => ({
  outcome: 'unknown',
  reason: `The policy runs, but its changes are unknown: ${reason}.`,
})
