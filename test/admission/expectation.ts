import type { CaseRequest, Expectation } from './case.ts'
import { findMismatches } from './json.ts'

/** The outcome of a request, on a real API server or in the simulator. */
export interface Observed {
  /** The HTTP status; 0 with no reason if the connection was dropped. */
  readonly code: number
  /** Empty if the request was allowed. */
  readonly reason: string
  readonly message: string
  readonly warnings: readonly string[]
  readonly audit: Readonly<Record<string, string>>
  readonly causes: readonly unknown[]
  readonly object: unknown
  readonly calls: readonly ObservedCall[]
}

/** A webhook call: the last segment of its path and its AdmissionRequest. */
export interface ObservedCall {
  readonly hook: string
  readonly request: Readonly<Record<string, unknown>>
}

const maxCauseMismatches = 9

const isDropped = ({ code, reason }: Observed): boolean => code === 0 && reason === ''

const isFailedWebhookCall = ({ code, message }: Observed): boolean =>
  code === 500 && message.includes('failed calling webhook')

/** For CONNECT, the simulator predicts only the admission outcome; the rest depends on nodes. */
export function getAdmissionExpectation({ operation, expect }: CaseRequest): Expectation {
  return operation === 'connect' ? { outcome: expect.outcome } : expect
}

/** Describes each mismatch between the expectation and the observed outcome. */
export function findDifferences(expected: Expectation, actual: Observed): readonly string[] {
  return [
    ...outcomeDifferences(expected, actual),
    ...textDifferences(expected, actual),
    ...warningDifferences(expected, actual),
    ...Object.entries(expected.audit ?? {}).flatMap(([prefix, substring]) =>
      auditDifferences(prefix, substring, actual.audit),
    ),
    ...(expected.causes === undefined
      ? []
      : findMismatches(expected.causes, actual.causes, 'causes').slice(0, maxCauseMismatches)),
    ...(expected.object === undefined ? [] : findMismatches(expected.object, actual.object, 'object')),
    ...(expected.calls === undefined ? [] : callDifferences(expected.calls, actual.calls)),
  ]
}

function outcomeDifferences({ outcome, code }: Expectation, actual: Observed): readonly string[] {
  const summary = `${actual.code} ${actual.message}`.trim()
  const isAsExpected = {
    called: isFailedWebhookCall(actual),
    notCalled: !isFailedWebhookCall(actual) && (actual.code < 400 || actual.code === code),
    allowed: actual.code > 0 && actual.code < 400,
    dropped: isDropped(actual),
    rejected: actual.code >= 400,
  }[outcome]
  if (!isAsExpected) return [`expected ${outcome}, got: ${summary}`]
  return code === undefined || code === actual.code ? [] : [`expected code ${code}, got: ${summary}`]
}

function textDifferences(expected: Expectation, { message, reason }: Observed): readonly string[] {
  const mismatches: string[] = []
  for (const substring of expected.message ?? [])
    if (!message.includes(substring)) mismatches.push(`“${substring}” is not in the message “${message}”`)
  for (const substring of expected.notMessage ?? [])
    if (message.includes(substring)) mismatches.push(`“${substring}” is in the message “${message}”`)
  if (expected.messageEquals !== undefined && expected.messageEquals !== message)
    mismatches.push(`the message is “${message}”, not “${expected.messageEquals}”`)
  if (expected.reason !== undefined && expected.reason !== reason)
    mismatches.push(`the reason is “${reason}”, not “${expected.reason}”`)
  return mismatches
}

function warningDifferences(expected: Expectation, { warnings }: Observed): readonly string[] {
  const mismatches = (expected.warnings ?? [])
    .filter(substring => !warnings.some(warning => warning.includes(substring)))
    .map(substring => `no warning contains “${substring}”: ${JSON.stringify(warnings)}`)
  const count = expected.warningCount
  return count === undefined || count === warnings.length
    ? mismatches
    : [...mismatches, `expected ${count} warnings, got ${warnings.length}: ${JSON.stringify(warnings)}`]
}

function auditDifferences(prefix: string, substring: string, actual: Observed['audit']): readonly string[] {
  const values = Object.entries(actual).flatMap(([key, value]) => (key.startsWith(prefix) ? [value] : []))
  if (substring === '<absent>')
    return values.length === 0 ? [] : [`unexpected audit annotation ${prefix}: ${values[0]}`]
  return values.some(value => value.includes(substring))
    ? []
    : [`audit annotation ${prefix} does not contain “${substring}”: ${JSON.stringify(actual)}`]
}

function callDifferences(
  expected: NonNullable<Expectation['calls']>,
  actual: readonly ObservedCall[],
): readonly string[] {
  const expectedNames = expected.map(call => (typeof call === 'string' ? call : String(call.hook)))
  const actualNames = actual.map(({ hook }) => hook)
  if (expectedNames.join() !== actualNames.join())
    return [`expected calls to [${expectedNames}], got [${actualNames}]`]
  return expected.flatMap((call, index) => {
    if (typeof call === 'string') return []
    const { hook, ...expectedRequest } = call
    return findMismatches(expectedRequest, actual[index]?.request, `call of ${hook}`)
  })
}
