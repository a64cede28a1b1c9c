import { expect, it } from 'vitest'
import { defaultAdmissionQuery, formatAdmissionQuery, parseAdmissionQuery } from './admissionQuery.ts'

const queryWithText = (text: string) => ({
  ...defaultAdmissionQuery,
  object: { type: 'text' as const, text },
})
const parse = (query: string) => parseAdmissionQuery(new URLSearchParams(query))

it.each([
  ['a Secret', 'kind: Secret\nstringData: {a: hunter2}'],
  ['a Secret in JSON', '{"apiVersion":"v1",\n"kind": "Secret","data":{"a":"aHVudGVyMg=="}}'],
  ['a Secret on one line', '{"kind":"Secret","stringData":{"a":"hunter2"}}'],
  ['a SecretList', '- kind: SecretList\n  items: [hunter2]'],
  ['a Secret in compact JSON', '{"apiVersion":"v1","kind":"Secret","stringData":{"a":"hunter2"}}'],
  ['a Secret in flow style', '{apiVersion: v1, kind: Secret, stringData: {a: hunter2}}'],
  ['a Secret with an explicit key', '? kind\n: Secret\ndata: {a: hunter2}'],
  ['a Secret with a tag', 'kind: !!str Secret\ndata: {a: hunter2}'],
  ['a Secret in quotes', "'kind': 'Secret'\ndata: {a: hunter2}"],
  ['a Secret on the next line', 'kind:\n  Secret\ndata: {a: hunter2}'],
  ['a Secret that uses an anchor', 'x: &k Secret\nkind: *k\ndata: {a: hunter2}'],
  ['a Secret with escape sequences', '"kin\\x64": "\\u0053ecret"\ndata: {a: hunter2}'],
  ['a Secret over two lines', 'kind: "Sec\\\n  ret"\ndata: {a: hunter2}'],
  ['a Secret without a kind', 'apiVersion: v1\nstringData: {a: hunter2}'],
  ['a token', '{"kind":"TokenRequest","status":{"token":"hunter2"}}'],
  ['an oversized manifest', `kind: ConfigMap\ndata: {a: ${'hunter2 '.repeat(4000)}}`],
])('keeps %s out of the URL and restores it from memory', (_label, text) => {
  const query = formatAdmissionQuery(queryWithText(text))
  expect(query).not.toMatch(/hunter2|aHVudGVyMg/)
  expect(parse(query)).toEqual(queryWithText(text))
})

it('keeps text out of the URL if the selected kind is Secret', () => {
  const resource = { group: '', version: 'v1', resource: 'secrets' }
  expect(formatAdmissionQuery({ ...queryWithText('data: {a: hunter2}'), resource })).not.toContain('hunter2')
})

it.each([
  'kind: Pod\nspec: {imagePullSecrets: [], automountServiceAccountToken: false}',
  'object.spec.x.matches("\\\\d+") && object.metadata.name != "a"',
])('inlines other text in the URL: %s', text => {
  expect(new URLSearchParams(formatAdmissionQuery(queryWithText(text))).get('yaml')).toBe(text)
})

it('marks the text as missing if it is not in the cache', () => {
  // `kept` is a key in the in-memory text cache, and `isTextAway` reports a cache miss.
  expect(parse('?object=yaml&kept=5-abc')).toEqual({ ...queryWithText(''), isTextAway: true })
})

it('produces the same URL for the same text', () => {
  const text = `kind: Secret\n${'x'.repeat(99)}`
  expect(formatAdmissionQuery(queryWithText(text))).toBe(formatAdmissionQuery(queryWithText(text)))
})

it.each(['?op=update', '?op=patch'])('round-trips %s', query => {
  expect(formatAdmissionQuery(parse(query))).toBe(query)
})

it.each(['?kind=pods', '?kind=a/b', '?kind=a/b/c/d', '?op=invalid&webhooks=invalid', '?kind=//'])(
  'ignores the invalid parameters in %s',
  query => expect(parse(query)).toEqual(defaultAdmissionQuery),
)
