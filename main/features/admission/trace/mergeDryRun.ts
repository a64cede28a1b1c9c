import { isDeepStrictEqual } from 'node:util'
import type { Trace, TraceStep } from '#shared/apiserver/request/types.ts'
import { compare, listChanges, withoutServerFields } from '#shared/diff/index.ts'
import type { WebhookCallReport } from '#shared/ipc/index.ts'
import { formatPath, isMapping, type JsonObject, type KubeObject, mapValues } from '#shared/kube/index.ts'
import { type DryRunResponse, isTimeout } from './dryRun.ts'
import { withObservedRules } from './observedRules.ts'
import { applyAllowedResult, applyDeniedResult, applyTimeout, markObserved } from './observedSteps.ts'
import { withWarnings } from './observedWarnings.ts'

export interface DryRunComparison {
  readonly trace: Trace
  /** User-facing descriptions of where the dry run differs from the prediction. */
  readonly differences: readonly string[]
  readonly check: WebhookCallReport['check']
}

const maxListedFields = 6

/** Merges the result of a dry run into the predicted trace. */
export function mergeDryRun(trace: Trace, response: DryRunResponse): DryRunComparison {
  const differences: string[] = []
  const { allowed, code, reason, message } = response
  if (isTimeout(message))
    return {
      trace: applyTimeout(trace, response),
      differences: ['The dry run timed out.'],
      check: 'unchecked',
    }
  const steps = allowed
    ? applyAllowedResult(trace, response, differences)
    : applyDeniedResult(trace, response, differences)
  const attributedSteps = withObservedRules(steps, response, differences)
  const stepsWithWarnings = withWarnings(trace, attributedSteps, response.warnings, differences)
  const merged = allowed ? applyReturnedObject(trace, stepsWithWarnings, response.object, differences) : null
  const { pods: _pods, ...traceWithoutPods } = trace
  const isContradicted = allowed && trace.steps.some(step => step.isDirectCall && step.outcome === 'denied')
  return {
    differences,
    check: isContradicted ? 'different' : (merged?.check ?? 'unchecked'),
    trace: {
      ...traceWithoutPods,
      verdict: allowed ? 'allowed' : 'denied',
      status: allowed ? null : { code, reason, message },
      steps: merged?.steps ?? stepsWithWarnings,
      objects: merged?.objects ?? trace.objects,
      warnings: response.warnings,
    },
  }
}

/** Appends the object that the dry run returned, and marks the steps that may have changed it. */
function applyReturnedObject(
  trace: Trace,
  steps: readonly TraceStep[],
  object: JsonObject | null,
  differences: string[],
): Pick<Trace, 'steps' | 'objects'> & Pick<DryRunComparison, 'check'> {
  const predicted = trace.objects.at(-1) ?? null
  if (object === null || predicted === null) return { steps, objects: trace.objects, check: 'unchecked' }
  const fields = findDifferingFields(predicted, object)
  const returned = omitServerMetadata(object, predicted)
  if (fields.length === 0) return { steps, objects: [...trace.objects, returned], check: 'same' }
  const check = 'different'
  const mutatorIndexes = trace.steps.flatMap((step, index) => (hasUnknownMutation(step) ? [index] : []))
  const change = { before: trace.objects.length - 1, after: trace.objects.length }
  const [firstIndex] = mutatorIndexes
  if (firstIndex === undefined) {
    differences.push(`The dry run returned different values than predicted for ${formatFields(fields)}.`)
    return { steps, objects: [...trace.objects, returned], check }
  }
  // The step's change ends at `mutated`, so that it excludes what the API server generates.
  const mutated = withPredictedServerValues(returned, predicted)
  const objects = [...trace.objects, mutated, ...(isDeepStrictEqual(mutated, returned) ? [] : [returned])]
  // A webhook that Gatehouse called after an unknown mutation may have seen a different object.
  const uncertainCalls = trace.steps.filter(step => step.isDirectCall && step.certainty === 'unknown')
  if (mutatorIndexes.length === 1 && uncertainCalls.length === 0) {
    const reason = `The dry run shows that this step changed ${formatFields(fields)}.`
    const step = { ...markObserved(steps[firstIndex] as TraceStep, 'mutated', reason), change }
    return { steps: steps.with(firstIndex, step), objects, check }
  }
  const mutators = [...trace.steps.filter(hasUnknownMutation), ...uncertainCalls]
  const candidates = [...new Set(mutators.map(({ webhook, name }) => webhook ?? name))]
  const reason = `At least one of ${candidates.join(', ')} changed ${formatFields(fields)}. The dry run does not show which one made the change.`
  const markedSteps = steps.map((step, index) =>
    mutatorIndexes.includes(index) ? { ...step, reason } : step,
  )
  const lastIndex = mutatorIndexes.at(-1) ?? firstIndex
  const lastStep = { ...(markedSteps[lastIndex] as TraceStep), change: { ...change, candidates } }
  return { steps: markedSteps.with(lastIndex, lastStep), objects, check }
}

/** Whether a step's changes to the object are unknown. */
export function hasUnknownMutation({ phase, outcome }: TraceStep): boolean {
  const isMutating = phase === 'mutatingWebhook' || phase === 'mutatingPolicy'
  return isMutating && (outcome === 'called' || outcome === 'unknown')
}

/** The paths at which two objects differ, except server-set fields. */
export function findDifferingFields(predicted: JsonObject, actual: JsonObject): readonly string[] {
  const normalize = (object: JsonObject): KubeObject => withoutServerFields(object as unknown as KubeObject)
  const before = normalize(predicted)
  const after = withPlaceholderSuffix(normalize(actual), collectGeneratedPrefixes(before, new Set()))
  return listChanges(compare(before, after)).map(({ path }) => formatPath(path))
}

/** Replaces the status and the random suffixes of names with those of the prediction. */
function withPredictedServerValues(
  { status: _status, ...object }: JsonObject,
  predicted: JsonObject,
): JsonObject {
  const { status } = predicted
  const normalized = withPlaceholderSuffix(
    object,
    collectGeneratedPrefixes(predicted, new Set()),
  ) as JsonObject
  return status === undefined ? normalized : { ...normalized, status }
}

/** The placeholder for the random suffix of a generated name. */
const suffixPlaceholder = 'xxxxx'

/** Prefixes of names that get a random suffix. */
function collectGeneratedPrefixes(value: unknown, prefixes: Set<string>): ReadonlySet<string> {
  if (typeof value === 'string') {
    if (value.endsWith(suffixPlaceholder)) prefixes.add(value.slice(0, -suffixPlaceholder.length))
  } else if (typeof value === 'object' && value !== null)
    for (const item of Object.values(value)) collectGeneratedPrefixes(item, prefixes)
  return prefixes
}

function withPlaceholderSuffix(value: unknown, prefixes: ReadonlySet<string>): unknown {
  if (prefixes.size === 0) return value
  if (typeof value === 'string') {
    const prefix = value.slice(0, -suffixPlaceholder.length)
    return prefixes.has(prefix) && /[a-z0-9]{5}$/.test(value) ? `${prefix}${suffixPlaceholder}` : value
  }
  if (Array.isArray(value)) return value.map(item => withPlaceholderSuffix(item, prefixes))
  if (!isMapping(value)) return value
  return mapValues(value, item => withPlaceholderSuffix(item, prefixes))
}

function formatFields(fields: readonly string[]): string {
  const fieldList = fields.slice(0, maxListedFields).join(', ')
  const omittedCount = fields.length - maxListedFields
  return omittedCount > 0 ? `${fieldList} and ${omittedCount} more fields` : fieldList
}

/** Removes the UID, timestamps and generation, which the API server sets outside admission. */
function omitServerMetadata(object: JsonObject, predicted: JsonObject): JsonObject {
  const { metadata } = object
  if (!isMapping(metadata)) return object
  const clientMetadata = withoutServerFields(object as unknown as KubeObject).metadata as object
  const predictedMetadata = isMapping(predicted.metadata) ? predicted.metadata : {}
  const entries = Object.entries(metadata).filter(
    ([name]) =>
      name !== 'managedFields' &&
      (Object.hasOwn(clientMetadata, name) || Object.hasOwn(predictedMetadata, name)),
  )
  return { ...object, metadata: Object.fromEntries(entries) as JsonObject }
}
