import { connectionDropped, formatGvk, internalError } from '#shared/admission/model/statuses.ts'
import { mergeApplyConfiguration } from '#shared/apiserver/patch/apply.ts'
import { applyJsonPatch } from '#shared/apiserver/patch/jsonPatch.ts'
import { isCustomGroup } from '#shared/apiserver/request/served.ts'
import type { ExpressionTrace, SchemaLookup, TraceStatus } from '#shared/apiserver/request/types.ts'
import { validateBuiltInSchema } from '#shared/apiserver/schema/builtIn.ts'
import { CelError, type CompiledExpression, ListValue, ServerPanic, type Value } from '#shared/cel/index.ts'
import {
  costBudgets,
  findTypeNameErrors,
  JsonPatchValue,
  ObjectValue,
  type RequestAttributes,
  toGoFields,
  toPatchJson,
} from '#shared/cel/kubernetes/index.ts'
import { isJsonObject, type Json, type JsonObject } from '#shared/kube/index.ts'
import { type EvaluationContext, TracingEvaluator } from './evaluate.ts'
import { hiddenText } from './redaction.ts'

type ApplyResult =
  | { readonly type: 'mutated'; readonly object: JsonObject }
  /** The failure is recorded, and later mutations still run. */
  | { readonly type: 'failed'; readonly message: string }
  /** Fails the request regardless of `failurePolicy`. */
  | { readonly type: 'fatal'; readonly status: TraceStatus }
  | { readonly type: 'unknown'; readonly reason: string }

export type MutationOutcome = ApplyResult & { readonly expression: ExpressionTrace | null }

export interface MutationInput {
  readonly compiled: CompiledExpression
  readonly patchType: string
  /** The expression's path in the policy. */
  readonly field: string
  readonly object: JsonObject
  readonly schema: SchemaLookup
}

/** Evaluates one mutation and applies it. Source: apiserver, policy/mutating/patch. */
export function mutate(input: MutationInput, context: EvaluationContext): MutationOutcome {
  const { compiled, patchType, field, schema } = input
  if (schema.state === 'none') {
    const { kind } = context.input.request
    const message = `Resource kind ${formatGvk(kind)} not found. There can be a delay between when CustomResourceDefinitions are created and when they are available.`
    return { type: 'fatal', status: { code: 503, reason: 'ServiceUnavailable', message }, expression: null }
  }
  const result = new TracingEvaluator(context, costBudgets.mutation).evaluate(compiled, field)
  const expression = result.trace
  if (result.type === 'unknown') return { type: 'unknown', reason: result.reason, expression }
  if (result.type !== 'value') {
    const message = compiled.message === '' ? result.message : compiled.message
    return { type: 'failed', message, expression }
  }
  const applyResult =
    patchType === 'JSONPatch'
      ? applyPatch(result.value, input, context.input.request)
      : applyConfiguration(result.value, input, context.input.request)
  if (applyResult.type === 'failed' && result.isSensitive)
    return { type: 'failed', message: `the patch cannot be applied ${hiddenText}`, expression }
  return { ...applyResult, expression }
}

const failed = (message: string): ApplyResult => ({ type: 'failed', message })

function applyPatch(
  value: Value,
  { object, schema }: MutationInput,
  { kind }: RequestAttributes,
): ApplyResult {
  const operations: Record<string, Json>[] = []
  for (const item of value instanceof ListValue ? [...value] : []) {
    const operation = toPatchOperation(item)
    if (operation instanceof ServerPanic) return { type: 'fatal', status: connectionDropped(panicMessage) }
    if (typeof operation === 'string') return failed(operation)
    operations.push(operation)
  }
  const result = applyJsonPatch(object, operations, { ignoreTestFailure: true })
  if (result.type !== 'patched') return failed(`JSON Patch: ${result.message}`)
  if (!isJsonObject(result.document))
    return { type: 'fatal', status: internalError('the patched document is not an object') }
  // Custom resources are unstructured, so strict decoding does not apply.
  const isTyped = schema.state === 'known' && !isCustomGroup(kind.group)
  const unknownFieldError = isTyped ? findNewUnknownField(schema, object, result.document) : null
  if (unknownFieldError !== null)
    return { type: 'fatal', status: internalError(`strict decoding error: ${unknownFieldError}`) }
  return { type: 'mutated', object: result.document }
}

const panicMessage =
  'The API server panics and drops the connection. A JSONPatch value is a list or map of Object values that is not wrapped in another Object (kubernetes/kubernetes#142181).'

function findNewUnknownField(
  schema: Extract<SchemaLookup, { state: 'known' }>,
  before: JsonObject,
  after: JsonObject,
): string | null {
  const getStrictErrors = (object: JsonObject): readonly string[] =>
    validateBuiltInSchema(schema, object, { isUpdate: false })
      .filter(problem => problem.stage === 'strict')
      .map(problem => problem.message)
  const existingErrors = new Set(getStrictErrors(before))
  return getStrictErrors(after).find(message => !existingErrors.has(message)) ?? null
}

/** Converts a CEL JSONPatch value to JSON, or returns an error message. */
function toPatchOperation(value: Value): Record<string, Json> | string | ServerPanic {
  if (!(value instanceof JsonPatchValue))
    return 'type mismatch: JSONPatchType.expression should evaluate to array of JSONPatch'
  const operation: Record<string, Json> = { op: value.op, path: value.path }
  if (value.from !== '') operation.from = value.from
  if (value.value === undefined) return operation
  const typeErrors = value.value instanceof ObjectValue ? findTypeNameErrors(value.value) : []
  if (typeErrors.length > 0) return `type mismatch: ${typeErrors.join('\n')}`
  const json = toPatchJson(value.value)
  if (json instanceof ServerPanic) return json
  if (json instanceof CelError)
    return `JSONPath valueExpression evaluated to a type that could not marshal to JSON: ${json.message}`
  operation.value = json
  return operation
}

/** Subresource kinds from another group, such as Scale, have no type in that group's schemas. */
const isCrossGroupKind = ({ kind, resource }: RequestAttributes): boolean =>
  kind.group !== resource.group || kind.version !== resource.version

function applyConfiguration(
  value: Value,
  { object, schema }: MutationInput,
  request: RequestAttributes,
): ApplyResult {
  if (!(value instanceof ObjectValue))
    return failed('unsupported return type from ApplyConfiguration expression')
  const typeErrors = findTypeNameErrors(value)
  if (typeErrors.length > 0) return failed(`type mismatch: ${typeErrors.join('\n')}`)
  const configuration = toGoFields(value)
  if (configuration instanceof CelError) return failed('invalid return type: *dynamic.ObjectVal')
  if (isCrossGroupKind(request))
    return failed(
      `error applying patch: failed to convert patch object to typed object: no corresponding type for ${formatGvk(request.kind)}`,
    )
  if (schema.state !== 'known')
    return { type: 'unknown', reason: 'the schema needed for the merge is unavailable' }
  const { apiVersion = '', kind = '' } = object
  const result = mergeApplyConfiguration(object, { ...configuration, apiVersion, kind }, schema)
  if (result.type === 'merged') return { type: 'mutated', object: result.document }
  return failed(result.message)
}
