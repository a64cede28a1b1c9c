import type { Trace, TraceStep } from '#shared/apiserver/request/types.ts'
import { changesOf, compare, withoutServerFields } from '#shared/diff/index.ts'
import { formatPath, isMapping, type JsonObject, type KubeObject } from '#shared/kube/index.ts'
import { isTimeout, type Observation } from './dryRun.ts'
import { withObservedRules } from './observedRules.ts'
import { observed, stepsOfAllowed, stepsOfDenied, timedOut } from './observedSteps.ts'
import { withWarnings } from './observedWarnings.ts'

export interface Observed {
  readonly trace: Trace
  /** User-facing descriptions of where the dry run differs from the prediction. */
  readonly differences: readonly string[]
}

/** Maximum number of fields listed by name in a message. */
const maxFields = 6

/** Merges the result of a dry run into the predicted trace. */
export function observe(trace: Trace, observation: Observation): Observed {
  const differences: string[] = []
  const { allowed, code, reason, message } = observation
  if (isTimeout(message))
    return { trace: timedOut(trace, observation), differences: ['The dry run timed out.'] }
  const steps = allowed
    ? stepsOfAllowed(trace, observation, differences)
    : stepsOfDenied(trace, observation, differences)
  const attributed = withObservedRules(steps, observation, differences)
  const warned = withWarnings(trace, attributed, observation.warnings, differences)
  const stored = allowed ? withStored(trace, warned, observation.object, differences) : null
  const { pods: _predicted, ...own } = trace
  return {
    differences,
    trace: {
      ...own,
      verdict: allowed ? 'allowed' : 'denied',
      status: allowed ? null : { code, reason, message },
      steps: stored?.steps ?? warned,
      objects: stored?.objects ?? trace.objects,
      warnings: observation.warnings,
    },
  }
}

/** Adds the object that the dry run returned, with the steps that may have changed it. */
function withStored(
  trace: Trace,
  steps: readonly TraceStep[],
  object: JsonObject | null,
  differences: string[],
): Pick<Trace, 'steps' | 'objects'> {
  const predicted = trace.objects.at(-1) ?? null
  if (object === null || predicted === null) return { steps, objects: trace.objects }
  const fields = differingFields(predicted, object)
  const objects = [...trace.objects, withoutAssigned(object, predicted)]
  if (fields.length === 0) return { steps, objects }
  const called = trace.steps.flatMap((step, at) => (mayHaveChanged(step) ? [at] : []))
  const change = { before: trace.objects.length - 1, after: trace.objects.length }
  const [only] = called
  if (only === undefined) {
    differences.push(`The dry run returned different values than predicted for ${named(fields)}.`)
    return { steps, objects }
  }
  if (called.length === 1) {
    const reason = `The dry run shows that this step changed ${named(fields)}.`
    const step = { ...observed(steps[only] as TraceStep, 'mutated', reason), change }
    return { steps: steps.with(only, step), objects }
  }
  const among = [...new Set(called.map(at => trace.steps[at]?.webhook ?? trace.steps[at]?.name ?? ''))]
  const reason = `At least one of ${among.join(', ')} changed ${named(fields)}. The dry run does not show which one made the change.`
  const marked = steps.map((step, at) => (called.includes(at) ? { ...step, reason } : step))
  const last = called.at(-1) ?? only
  return {
    steps: marked.with(last, { ...(marked[last] as TraceStep), change: { ...change, among } }),
    objects,
  }
}

/** Whether a step's changes to the object are unknown. */
export function mayHaveChanged({ phase, outcome }: TraceStep): boolean {
  const isMutating = phase === 'mutatingWebhook' || phase === 'mutatingPolicy'
  return isMutating && (outcome === 'called' || outcome === 'unknown')
}

/** The paths at which two objects differ, except server-set fields. */
export function differingFields(predicted: JsonObject, stored: JsonObject): readonly string[] {
  const bare = (object: JsonObject): KubeObject => withoutServerFields(object as unknown as KubeObject)
  const before = bare(predicted)
  const after = withPlaceholderSuffix(bare(stored), generatedPrefixes(before, new Set()))
  return changesOf(compare(before, after)).map(({ path }) => formatPath(path))
}

/** The placeholder for the random suffix of a generated name. */
const drawn = 'xxxxx'

/** Prefixes of names that get a random suffix. */
function generatedPrefixes(value: unknown, into: Set<string>): ReadonlySet<string> {
  if (typeof value === 'string') {
    if (value.endsWith(drawn)) into.add(value.slice(0, -drawn.length))
  } else if (typeof value === 'object' && value !== null)
    for (const item of Object.values(value)) generatedPrefixes(item, into)
  return into
}

function withPlaceholderSuffix(value: unknown, names: ReadonlySet<string>): unknown {
  if (names.size === 0) return value
  if (typeof value === 'string') {
    const beginning = value.slice(0, -drawn.length)
    return names.has(beginning) && /[a-z0-9]{5}$/.test(value) ? `${beginning}${drawn}` : value
  }
  if (Array.isArray(value)) return value.map(item => withPlaceholderSuffix(item, names))
  if (typeof value !== 'object' || value === null) return value
  return Object.fromEntries(
    Object.entries(value).map(([name, item]) => [name, withPlaceholderSuffix(item, names)]),
  )
}

function named(fields: readonly string[]): string {
  const shown = fields.slice(0, maxFields).join(', ')
  const more = fields.length - maxFields
  return more > 0 ? `${shown} and ${more} more fields` : shown
}

/** Removes the UID, timestamps and generation, which the API server sets outside admission. */
function withoutAssigned(object: JsonObject, predicted: JsonObject): JsonObject {
  const { metadata } = object
  if (!isMapping(metadata)) return object
  const written = withoutServerFields(object as unknown as KubeObject).metadata as object
  const before = isMapping(predicted.metadata) ? predicted.metadata : {}
  const rest = Object.entries(metadata).filter(
    ([name]) => name !== 'managedFields' && (Object.hasOwn(written, name) || Object.hasOwn(before, name)),
  )
  return { ...object, metadata: Object.fromEntries(rest) as JsonObject }
}
