import type { Trace, TraceStep } from '#shared/apiserver/request/types.ts'
import type { Observed, ObservedCall } from '../expectation.ts'
import { fieldsOf } from '../json.ts'
import { isPassedOver, observedOf, tracesOf, warningsOf } from '../librarySide.ts'
import type { Base, Recorded } from '../recording.ts'

/** The valid outcomes of a request, given that evaluation order is nondeterministic. */
interface Possible {
  /** The simulator's primary prediction. */
  readonly first: Observed
  /** Equally valid alternatives. */
  readonly others: readonly Observed[]
}

/** Lists differences between the simulated and actual outcome. Empty if any valid outcome matches. */
export function disagreement(base: Base, recorded: Recorded): readonly string[] {
  const ways = [recorded, ...otherOrders(recorded)].map(each => possible(base, each))
  const found = ways.map(({ first, others }) =>
    [first, ...others]
      .map(each => unlike(recorded, each))
      .reduce((best, each) => (each.length < best.length ? each : best)),
  )
  return found.some(texts => texts.length === 0) ? [] : (found[0] ?? [])
}

function possible(base: Base, recorded: Recorded): Possible {
  const calls: ObservedCall[] = []
  const traces = tracesOf(base, recorded, calls)
  const counted = traces.filter(trace => !isPassedOver(recorded, trace))
  const warnings = warningsOf(traces)
  const observed = counted.map(trace => ({ ...observedOf(trace), warnings, calls }))
  const [first] = observed
  if (first === undefined) return { first: { ...nothingDone, code: 200, warnings, calls }, others: [] }
  const denied = observed.filter(({ code }) => code >= 400)
  const others = counted.flatMap(otherDenials).map(each => ({ ...each, warnings, calls }))
  return { first: denied[0] ?? first, others: [...denied, ...others] }
}

const nothingDone: Observed = {
  ...{ code: 0, reason: '', message: '', warnings: [], audit: {}, causes: [], object: null, calls: [] },
}

/** Policies are unordered and validating webhooks run in parallel, so any denial can win. */
function otherDenials(trace: Trace): readonly Observed[] {
  if (trace.status === null) return []
  const [decisive] = trace.steps.filter(isDenial)
  if (decisive === undefined) return []
  return trace.steps
    .filter(step => isDenial(step) && step.phase === decisive.phase && step.round === decisive.round)
    .flatMap(({ status }) => (status === undefined ? [] : [{ ...observedOf(trace), ...status }]))
}

const isDenial = ({ outcome, status }: TraceStep): boolean => outcome === 'denied' && status !== undefined

/** Returns a variant with two mutating policies reordered, by swapping their names. */
function otherOrders(recorded: Recorded): readonly Recorded[] {
  const names = recorded.objects
    .filter(({ kind }) => kind === 'MutatingAdmissionPolicy')
    .map(({ metadata }) => metadata.name)
  if (names.length < 2) return []
  const [one = '', other = ''] = names
  const swapped = (text: string): string =>
    text.replaceAll(one, '\u0000').replaceAll(other, one).replaceAll('\u0000', other)
  return [JSON.parse(swapped(JSON.stringify(recorded))) as Recorded]
}

function unlike({ request, seen }: Recorded, own: Observed): readonly string[] {
  const texts: string[] = []
  const say = (what: string, theirs: unknown, ours: unknown): void => {
    const [one, other] = [JSON.stringify(theirs), JSON.stringify(ours)]
    if (one !== other) texts.push(`${what}: ${one}, but ours: ${other}`)
  }
  const isAllowed = seen.code < 400
  say('code', isAllowed ? 'allowed' : seen.code, own.code !== 0 && own.code < 400 ? 'allowed' : own.code)
  say('message', unordered(generic(seen.message)), unordered(generic(shown(own.message, [seen.message]))))
  say('reason', seen.reason, own.reason)
  const warnings = own.warnings.map(text => shown(text, seen.warnings))
  say('warnings', seen.warnings.map(generic).sort(), warnings.map(generic).sort())
  say('calls', called(seen.calls), called(own.calls))
  const { operation, subresource = '' } = request
  const isNew = operation === 'create'
  if (isAllowed && own.code === 200 && !operation.startsWith('delete') && subresource === '')
    texts.push(...objectDifferences(admitted(seen.object, isNew), admitted(own.object, isNew), 'object'))
  return texts
}

/** Field errors are listed in Go map order, which is random. */
const unordered = (message: string): string =>
  message.includes('is invalid: [') ? message.replace(/\[(.*)\]$/s, (_, list) => sorted(list)) : message

const sorted = (list: string): string => `[${list.split(', ').sort().join(', ')}]`

/** Returns the server message that matches a simulated message with masked Secret values. */
function shown(own: string, theirs: readonly string[]): string {
  const parts = own.split('(hidden: may contain a Secret value)')
  if (parts.length === 1) return own
  const form = new RegExp(
    `^${parts.map(part => part.replaceAll(/[.*+?^${}()|[\]\\]/g, '\\$&')).join('.*')}$`,
    's',
  )
  return theirs.find(text => form.test(text)) ?? own
}

/** Keeps mutating webhooks in order and sorts validating ones, which run in parallel. */
function called(calls: readonly ObservedCall[]): readonly string[] {
  const hooks = calls.map(({ hook }) => hook)
  const isMutating = (hook: string): boolean => hook.startsWith('m-')
  return [...hooks.filter(isMutating), ...hooks.filter(hook => !isMutating(hook)).sort()]
}

const generic = (text: string): string => text.replaceAll(/generated-[a-z0-9]{5}\b/g, 'generated-*')

const setByServer = ['uid', 'creationTimestamp', 'resourceVersion', 'managedFields', 'generation', 'name']

/** Fields that the registry sets after admission: IP addresses and UID-based labels. */
const allocated: Readonly<Record<string, readonly string[]>> = {
  Service: ['clusterIPs', 'ipFamilies', 'ipFamilyPolicy'],
  Job: ['selector', 'template'],
}

/** A Job without labels inherits its Pod template's, including its generated UID. */
function withoutOwner({ labels, ...metadata }: Readonly<Record<string, unknown>>): object {
  const own = Object.entries(fieldsOf(labels)).filter(([key]) => !/controller-uid$|job-name$/.test(key))
  return own.length === 0 ? metadata : { ...metadata, labels: Object.fromEntries(own) }
}

/**
 * A weaker check for kinds whose validation is only partly implemented: the status must match, and every
 * simulated error must appear in the server's message.
 */
export function partialDisagreement(base: Base, recorded: Recorded): readonly string[] {
  const { seen } = recorded
  const { first } = possible(base, recorded)
  if (first.code !== seen.code || first.reason !== seen.reason)
    return [`${seen.code} ${seen.reason}, but ours: ${first.code} ${first.reason}`]
  return problemsOf(first.message).filter(problem => !seen.message.includes(problem))
}

/** Splits a message at each field path. */
const problemsOf = (message: string): readonly string[] =>
  message
    .replace(/^.* is invalid: \[?/s, '')
    .replace(/\]$/, '')
    .split(/, (?=[a-z]+(?:\[\d+\]|\.[A-Za-z]+)[^ ]*: )/)

/** Keeps the fields set by admission and defaulting. Controllers own an existing object's status. */
function admitted(object: unknown, isNew: boolean): unknown {
  const { metadata, status, ...spec } = fieldsOf(object)
  const rest: Readonly<Record<string, unknown>> = isNew ? { ...spec, status } : spec
  const without = (fields: unknown, left: readonly string[]): Readonly<Record<string, unknown>> =>
    Object.fromEntries(Object.entries(fieldsOf(fields)).filter(([key]) => !left.includes(key)))
  return withoutRandom({
    ...rest,
    metadata:
      rest.kind === 'Job' ? withoutOwner(without(metadata, setByServer)) : without(metadata, setByServer),
    ...(rest.spec === undefined ? {} : { spec: without(rest.spec, allocated[String(rest.kind)] ?? []) }),
  })
}

/** Masks the random suffixes of token volumes and `generateName`. */
const withoutRandom = (object: unknown): unknown =>
  JSON.parse(JSON.stringify(object).replaceAll(/(kube-api-access|generated)-[a-z0-9]{5}/g, '$1-*'))

function objectDifferences(theirs: unknown, ours: unknown, path: string): readonly string[] {
  if (Array.isArray(theirs) && Array.isArray(ours) && theirs.length === ours.length)
    return theirs.flatMap((item, at) => objectDifferences(item, ours[at], `${path}[${at}]`))
  const [one, other] = [fieldsOf(theirs), fieldsOf(ours)]
  const isBoth = isObject(theirs) && isObject(ours)
  if (isBoth)
    return [...new Set([...Object.keys(one), ...Object.keys(other)])].flatMap(key =>
      objectDifferences(one[key], other[key], `${path}.${key}`),
    )
  // After admission, storage turns an empty list without `omitempty` into null.
  if (theirs === null && Array.isArray(ours) && ours.length === 0) return []
  return JSON.stringify(theirs) === JSON.stringify(ours)
    ? []
    : [`${path}: ${JSON.stringify(theirs)}, but ours: ${JSON.stringify(ours)}`]
}

const isObject = (value: unknown): boolean =>
  typeof value === 'object' && value !== null && !Array.isArray(value)
