import type { Trace, TraceStep } from '#shared/apiserver/request/types.ts'
import type { Observed, ObservedCall } from '../expectation.ts'
import { fieldsOf } from '../json.ts'
import type { BaseState, RecordedRequest } from '../recording.ts'
import { isIgnoredNotFound, mergeWarnings, toObserved, traceRecorded } from '../simulate.ts'

/** The valid outcomes of a request, given that evaluation order is nondeterministic. */
interface PossibleOutcomes {
  /** The simulator's primary prediction. */
  readonly primary: Observed
  /** Equally valid alternatives. */
  readonly alternatives: readonly Observed[]
}

/** Lists differences between the simulated and actual outcome. Empty if any valid outcome matches. */
export function findDisagreements(base: BaseState, recorded: RecordedRequest): readonly string[] {
  const orderings = [recorded, ...getReorderedVariants(recorded)].map(candidate =>
    getPossibleOutcomes(base, candidate),
  )
  const results = orderings.map(({ primary, alternatives }) =>
    [primary, ...alternatives]
      .map(candidate => compareOutcomes(recorded, candidate))
      .reduce((best, candidate) => (candidate.length < best.length ? candidate : best)),
  )
  return results.some(mismatches => mismatches.length === 0) ? [] : (results[0] ?? [])
}

function getPossibleOutcomes(base: BaseState, recorded: RecordedRequest): PossibleOutcomes {
  const calls: ObservedCall[] = []
  const traces = traceRecorded(base, recorded, calls)
  const relevantTraces = traces.filter(trace => !isIgnoredNotFound(recorded, trace))
  const warnings = mergeWarnings(traces)
  const observed = relevantTraces.map(trace => ({ ...toObserved(trace), warnings, calls }))
  const [first] = observed
  if (first === undefined)
    return { primary: { ...emptyResult, code: 200, warnings, calls }, alternatives: [] }
  const denied = observed.filter(({ code }) => code >= 400)
  const others = relevantTraces
    .flatMap(findAlternativeDenials)
    .map(candidate => ({ ...candidate, warnings, calls }))
  return { primary: denied[0] ?? first, alternatives: [...denied, ...others] }
}

const emptyResult: Observed = {
  code: 0,
  reason: '',
  message: '',
  warnings: [],
  audit: {},
  causes: [],
  object: null,
  calls: [],
}

/** Policies are unordered and validating webhooks run in parallel, so any denial can win. */
function findAlternativeDenials(trace: Trace): readonly Observed[] {
  if (trace.status === null) return []
  const [firstDenial] = trace.steps.filter(isDenial)
  if (firstDenial === undefined) return []
  return trace.steps
    .filter(step => isDenial(step) && step.phase === firstDenial.phase && step.round === firstDenial.round)
    .flatMap(({ status }) => (status === undefined ? [] : [{ ...toObserved(trace), ...status }]))
}

const isDenial = ({ outcome, status }: TraceStep): boolean => outcome === 'denied' && status !== undefined

/** Returns a variant with two mutating policies reordered, by swapping their names. */
function getReorderedVariants(recorded: RecordedRequest): readonly RecordedRequest[] {
  const names = recorded.objects
    .filter(({ kind }) => kind === 'MutatingAdmissionPolicy')
    .map(({ metadata }) => metadata.name)
  if (names.length < 2) return []
  const [a = '', b = ''] = names
  const swapNames = (text: string): string =>
    text.replaceAll(a, '\u0000').replaceAll(b, a).replaceAll('\u0000', b)
  return [JSON.parse(swapNames(JSON.stringify(recorded))) as RecordedRequest]
}

function compareOutcomes({ request, seen }: RecordedRequest, simulated: Observed): readonly string[] {
  const mismatches: string[] = []
  const check = (label: string, actual: unknown, predicted: unknown): void => {
    const [a, b] = [JSON.stringify(actual), JSON.stringify(predicted)]
    if (a !== b) mismatches.push(`${label}: server ${a}, simulator ${b}`)
  }
  const isAllowed = seen.code < 400
  check(
    'code',
    isAllowed ? 'allowed' : seen.code,
    simulated.code !== 0 && simulated.code < 400 ? 'allowed' : simulated.code,
  )
  check(
    'message',
    sortFieldErrors(maskGeneratedNames(seen.message)),
    sortFieldErrors(maskGeneratedNames(unmask(simulated.message, [seen.message]))),
  )
  check('reason', seen.reason, simulated.reason)
  const warnings = simulated.warnings.map(text => unmask(text, seen.warnings))
  check('warnings', seen.warnings.map(maskGeneratedNames).sort(), warnings.map(maskGeneratedNames).sort())
  check('calls', normalizeCalls(seen.calls), normalizeCalls(simulated.calls))
  const { operation, subresource = '' } = request
  const isNew = operation === 'create'
  if (isAllowed && simulated.code === 200 && !operation.startsWith('delete') && subresource === '')
    mismatches.push(
      ...objectDifferences(
        normalizeObject(seen.object, isNew),
        normalizeObject(simulated.object, isNew),
        'object',
      ),
    )
  return mismatches
}

/** Field errors are listed in Go map order, which is random. */
const sortFieldErrors = (message: string): string =>
  message.includes('is invalid: [') ? message.replace(/\[(.*)\]$/s, (_, list) => sortList(list)) : message

const sortList = (list: string): string => `[${list.split(', ').sort().join(', ')}]`

/** Returns the server message that matches a simulated message with masked Secret values. */
function unmask(masked: string, actual: readonly string[]): string {
  const parts = masked.split('(hidden: may contain a Secret value)')
  if (parts.length === 1) return masked
  const pattern = new RegExp(
    `^${parts.map(part => part.replaceAll(/[.*+?^${}()|[\]\\]/g, '\\$&')).join('.*')}$`,
    's',
  )
  return actual.find(text => pattern.test(text)) ?? masked
}

/** Keeps mutating webhooks in order and sorts validating ones, which run in parallel. */
function normalizeCalls(calls: readonly ObservedCall[]): readonly string[] {
  const hooks = calls.map(({ hook }) => hook)
  const isMutating = (hook: string): boolean => hook.startsWith('m-')
  return [...hooks.filter(isMutating), ...hooks.filter(hook => !isMutating(hook)).sort()]
}

const maskGeneratedNames = (text: string): string =>
  text.replaceAll(/generated-[a-z0-9]{5}\b/g, 'generated-*')

const serverSetFields = ['uid', 'creationTimestamp', 'resourceVersion', 'managedFields', 'generation', 'name']

/** Fields that the registry sets after admission: IP addresses and UID-based labels. */
const allocatedFields: Readonly<Record<string, readonly string[]>> = {
  Service: ['clusterIPs', 'ipFamilies', 'ipFamilyPolicy'],
  Job: ['selector', 'template'],
}

/** A Job without labels inherits its Pod template's, including its generated UID. */
function withoutJobLabels({ labels, ...metadata }: Readonly<Record<string, unknown>>): object {
  const remaining = Object.entries(fieldsOf(labels)).filter(([key]) => !/controller-uid$|job-name$/.test(key))
  return remaining.length === 0 ? metadata : { ...metadata, labels: Object.fromEntries(remaining) }
}

/**
 * A weaker check for kinds whose validation is only partly implemented: the status must match, and every
 * simulated error must appear in the server's message.
 */
export function findPartialDisagreements(base: BaseState, recorded: RecordedRequest): readonly string[] {
  const { seen } = recorded
  const { primary } = getPossibleOutcomes(base, recorded)
  if (primary.code !== seen.code || primary.reason !== seen.reason)
    return [`server ${seen.code} ${seen.reason}, simulator ${primary.code} ${primary.reason}`]
  return splitFieldErrors(primary.message).filter(problem => !seen.message.includes(problem))
}

/** Splits a message at each field path. */
const splitFieldErrors = (message: string): readonly string[] =>
  message
    .replace(/^.* is invalid: \[?/s, '')
    .replace(/\]$/, '')
    .split(/, (?=[a-z]+(?:\[\d+\]|\.[A-Za-z]+)[^ ]*: )/)

/** Keeps the fields set by admission and defaulting. Controllers own an existing object's status. */
function normalizeObject(object: unknown, isNew: boolean): unknown {
  const { metadata, status, ...spec } = fieldsOf(object)
  const rest: Readonly<Record<string, unknown>> = isNew ? { ...spec, status } : spec
  const omit = (fields: unknown, keys: readonly string[]): Readonly<Record<string, unknown>> =>
    Object.fromEntries(Object.entries(fieldsOf(fields)).filter(([key]) => !keys.includes(key)))
  return maskRandomSuffixes({
    ...rest,
    metadata:
      rest.kind === 'Job'
        ? withoutJobLabels(omit(metadata, serverSetFields))
        : omit(metadata, serverSetFields),
    ...(rest.spec === undefined ? {} : { spec: omit(rest.spec, allocatedFields[String(rest.kind)] ?? []) }),
  })
}

/** Masks the random suffixes of token volumes and `generateName`. */
const maskRandomSuffixes = (object: unknown): unknown =>
  JSON.parse(JSON.stringify(object).replaceAll(/(kube-api-access|generated)-[a-z0-9]{5}/g, '$1-*'))

function objectDifferences(actual: unknown, predicted: unknown, path: string): readonly string[] {
  if (Array.isArray(actual) && Array.isArray(predicted) && actual.length === predicted.length)
    return actual.flatMap((item, index) => objectDifferences(item, predicted[index], `${path}[${index}]`))
  const [a, b] = [fieldsOf(actual), fieldsOf(predicted)]
  const areObjects = isObject(actual) && isObject(predicted)
  if (areObjects)
    return [...new Set([...Object.keys(a), ...Object.keys(b)])].flatMap(key =>
      objectDifferences(a[key], b[key], `${path}.${key}`),
    )
  // After admission, storage turns an empty list without `omitempty` into null.
  if (actual === null && Array.isArray(predicted) && predicted.length === 0) return []
  return JSON.stringify(actual) === JSON.stringify(predicted)
    ? []
    : [`${path}: server ${JSON.stringify(actual)}, simulator ${JSON.stringify(predicted)}`]
}

const isObject = (value: unknown): boolean =>
  typeof value === 'object' && value !== null && !Array.isArray(value)
