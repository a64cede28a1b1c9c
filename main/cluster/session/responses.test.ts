import { expect, test } from 'vitest'
import { statusError } from './statusError.ts'
import { parseWarnings } from './warnings.ts'

test.each([
  ['a single warning', ['299 - "deprecated"'], ['deprecated']],
  ['two in one header', ['299 - "a", 299 - "b"'], ['a', 'b']],
  ['quotes, commas and backslashes', ['299 - "say \\"a, b\\" \\\\ c", 299 - "d"'], ['say "a, b" \\ c', 'd']],
  ['non-ASCII text', [`299 - "${Buffer.from('größer — 日本').toString('latin1')}"`], ['größer — 日本']],
  ['duplicates', ['299 - "a"', '299 - "a"'], ['a']],
  ['a code other than 299', ['199 - "a"', '299 kube "b"'], ['b']],
  ['a trailing date', ['299 - "a" "Wed, 21 Oct 2015 07:28:00 GMT"'], ['a']],
  ['no headers', [], []],
  ['malformed headers', ['hello', '299', '299 - "open'], []],
] as const)('parses Warning headers: %s', (_name, headers, texts) => {
  expect(parseWarnings(headers)).toEqual(texts)
})

const statusJson = (fields: object) => JSON.stringify({ kind: 'Status', ...fields })
const toErrorBody = (code: number, text: string, headers: Record<string, string> = {}) =>
  statusError({ status: code, headers, text }, 'ctx', 'list pods').body

test.each([
  [400, 'invalid'],
  [401, 'loginNeeded'],
  [403, 'denied'],
  [404, 'gone'],
  [405, 'invalid'],
  [409, 'conflict'],
  [410, 'gone'],
  [422, 'invalid'],
  [429, 'throttled'],
  [500, 'serverFault'],
  [503, 'serverFault'],
  [302, 'serverFault'],
] as const)('maps HTTP status %d to the error kind %s', (code, kind) => {
  expect(toErrorBody(code, statusJson({ message: 'm', reason: 'R' }))).toEqual({
    kind,
    context: 'ctx',
    resource: 'list pods',
    status: code,
    message: 'm',
    reason: 'R',
  })
})

test('prefixes each cause with its field', () => {
  const details = { causes: [{ field: 'spec.x', message: 'bad' }, { message: 'no field' }, {}, null, 5] }
  expect(toErrorBody(422, statusJson({ message: 'm', details })).causes).toEqual(['spec.x: bad', 'no field'])
})

test.each([
  [{ 'retry-after': '7' }, {}, 7],
  [{}, { details: { retryAfterSeconds: 3 } }, 3],
  [{ 'retry-after': 'Wed, 21 Oct 2015 07:28:30 GMT', date: 'Wed, 21 Oct 2015 07:28:00 GMT' }, {}, 30],
  [{ 'retry-after': 'Wed, 21 Oct 2015 07:28:00 GMT' }, {}, 0],
  [{ 'retry-after': 'soon' }, {}, undefined],
  [{ 'retry-after': '-1' }, {}, undefined],
  [{ 'retry-after': '' }, {}, undefined],
] as const)('parses Retry-After from headers %j and status %j', (headers, fields, seconds) => {
  expect(toErrorBody(429, statusJson(fields), headers).retryAfterSeconds).toBe(seconds)
})

test('compares a Retry-After date with the local clock if there is no Date header', () => {
  const soon = new Date(Date.now() + 20_000).toUTCString()
  expect(toErrorBody(429, '', { 'retry-after': soon }).retryAfterSeconds).toBeGreaterThan(17)
})

test.each([
  ['<html><body>502</body></html>', 'The API server returned status 502.'],
  ['', 'The API server returned status 502.'],
  ['upstream unavailable', 'upstream unavailable'],
  ['{"kind":"Other"}', '{"kind":"Other"}'],
  ['{"kind":"Status","message":5,"details":[]}', '{"kind":"Status","message":5,"details":[]}'],
])('derives a message from a body that is not a valid Status: %j', (text, message) => {
  expect(toErrorBody(502, text).message).toBe(message)
})

test('keeps the FlowSchema of a throttled request', () => {
  expect(toErrorBody(429, '', { 'x-kubernetes-pf-flowschema-uid': 'abc' }).flowSchema).toBe('abc')
})
