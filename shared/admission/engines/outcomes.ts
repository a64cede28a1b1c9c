/** Helpers shared by the Kyverno and Gatekeeper engines for reading policies and reporting outcomes. */

import { LRUCache } from 'lru-cache'
import { type CompiledPolicy, PolicyCache } from '#shared/admission/evaluation/compiled.ts'
import { evaluateValidatingPolicy, type PolicyDecision } from '#shared/admission/evaluation/decisions.ts'
import type { EvaluationContext } from '#shared/admission/evaluation/evaluate.ts'
import {
  createEvaluationContext,
  findRequestNamespace,
  withNamespace,
} from '#shared/admission/evaluation/evaluationContext.ts'
import type { NamespaceCondition } from '#shared/admission/model/selectors.ts'
import { toGoJson } from '#shared/apiserver/go/index.ts'
import { getOrCreate } from '#shared/async/index.ts'
import { type Fields, type JsonObject, type KubeObject, listOf, textAt } from '#shared/kube/index.ts'
import type { Mismatch } from './matcher.ts'
import type { CheckOutcome, EngineContext, EngineExpression } from './model.ts'

/** The Kubernetes minor version used for CEL. Fixed, because engines bundle their own libraries. */
export const engineMinorVersion = 36

export function notEvaluated(reason: string, field: string): CheckOutcome {
  return {
    outcome: 'notEvaluated',
    field,
    remedy: 'dryRun',
    reason: `${reason} A server dry run gives the result.`,
  }
}

export const objectRequiredOutcome = (field: string): CheckOutcome => ({
  outcome: 'notEvaluated',
  field,
  remedy: 'provideObject',
  reason: 'The result depends on the object. Provide a manifest to evaluate the rule.',
})

/**
 * Returns the outcome for an expression whose input is unknown. `reason` is the CEL evaluator's explanation,
 * without a final period.
 */
export const unknownInputOutcome = (
  reason: string,
  field: string,
  { request }: EngineContext,
): CheckOutcome =>
  request.isObjectKnown ? notEvaluated(`Result unknown: ${reason}.`, field) : objectRequiredOutcome(field)

export function mismatchToOutcome({ type, ...mismatch }: Mismatch): CheckOutcome {
  if (type === 'no') return { outcome: 'notMatched', ...mismatch }
  return { ...mismatch, ...notEvaluated(mismatch.reason, mismatch.field), isMatchUnknown: true }
}

export function readExpressions(
  role: EngineExpression['role'],
  field: string,
  entries: unknown,
): readonly EngineExpression[] {
  return listOf(entries).map((entry, index) => ({
    role,
    field: `${field}[${index}].expression`,
    source: textAt(entry, 'expression'),
    label: textAt(entry, 'name') || textAt(entry, 'message'),
  }))
}

/** Memoizes a function by Kubernetes object, using a WeakMap. */
export function memoizeByObject<Source extends { readonly object: KubeObject }, Value extends object>(
  compute: (source: Source) => Value,
): (source: Source) => Value {
  const cache = new WeakMap<KubeObject, Value>()
  return source => getOrCreate(cache, source.object, () => compute(source))
}

/** Keyed by content, so that a status update does not cause a recompilation. */
const nativePrograms = new LRUCache<string, CompiledPolicy>({ max: 4000 })

/** Compiles `spec` as a native ValidatingAdmissionPolicy, as Kyverno's `validate.cel` and Gatekeeper do. */
export function compileAsNative(spec: Fields): CompiledPolicy {
  const object = { apiVersion: '', kind: 'ValidatingAdmissionPolicy', metadata: { name: '' }, spec }
  return getOrCreate(nativePrograms, toGoJson(spec), () =>
    new PolicyCache().policy(object, engineMinorVersion),
  )
}

export function createCelContext(
  context: EngineContext,
  variables: EvaluationContext['variables'],
  params: JsonObject | null = null,
): EvaluationContext {
  const { request, cluster, isCanceled, omitValues = false } = context
  const base = createEvaluationContext({ request, cluster, isCanceled }, request, variables, params)
  const lookup = findRequestNamespace(request, cluster)
  const namespace =
    lookup.type === 'missing' ? ({ type: 'unknown', reason: lookup.status.message } as const) : lookup
  return { ...withNamespace(base, namespace), omitValues }
}

/** Runs a program from `compileAsNative`. `mapField` converts native field paths to engine paths. */
export function evaluateAsNative(
  program: CompiledPolicy,
  params: JsonObject | null,
  mapField: (field: string) => string,
  context: EngineContext,
): CheckOutcome {
  const result = evaluateValidatingPolicy(
    program,
    createCelContext(context, program.expressions().variables, params),
  )
  const outcome = toOutcome(result, context)
  const expressions = result.expressions.map(item => ({ ...item, field: mapField(item.field) }))
  const evidence = (result.evidence ?? []).map(item => ({ ...item, field: mapField(item.field) }))
  return { ...outcome, field: mapField(outcome.field), expressions, ...(evidence.length > 0 && { evidence }) }
}

function toOutcome(
  { conditions, failures, ignoredErrors, unknownReason }: PolicyDecision,
  context: EngineContext,
): CheckOutcome {
  if (conditions.type === 'false' || conditions.type === 'unknown') {
    const field = `spec.matchConditions[${conditions.index}].expression`
    if (conditions.type === 'unknown') return unknownInputOutcome(conditions.reason, field, context)
    return { outcome: 'skip', field, reason: `Match condition ${conditions.name} is false.` }
  }
  const [first] = failures
  if (first !== undefined)
    return {
      outcome: 'fail',
      field: first.field,
      reason: first.message,
      messages: failures.map(item => item.message),
    }
  if (unknownReason !== null) return unknownInputOutcome(unknownReason, 'spec.validations', context)
  const [error] = ignoredErrors
  if (error !== undefined)
    return {
      outcome: 'error',
      field: error.field,
      reason: `Evaluation failed, but failurePolicy is Ignore: ${error.message}`,
      messages: [error.message],
    }
  return { outcome: 'pass', field: 'spec.validations', reason: 'All validations pass.' }
}

export const toNameConditions = (
  field: string,
  names: readonly string[],
  excludes = false,
): readonly NamespaceCondition[] => (names.length === 0 ? [] : [{ type: 'names', field, names, excludes }])
