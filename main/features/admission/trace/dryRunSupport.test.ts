import { expect, it } from 'vitest'
import type { ApiClient } from '#main/cluster/api/index.ts'
import type { ApiRequest } from '#main/cluster/session/index.ts'
import { AppError, type AppErrorKind } from '#shared/errors/index.ts'
import { assertDryRunSupported } from './dryRunSupport.ts'

const signal = new AbortController().signal
const things = { group: 'example.com', version: 'v1', resource: 'things', subresource: '' }
const places = '/apis/example.com/v1/namespaces/{namespace}/things'
const documented = '/openapi/v3/apis/example.com/v1'
const defined = '/apis/apiextensions.k8s.io/v1/customresourcedefinitions/things.example.com'
const dry = [{ name: 'dryRun', in: 'query' }]

/** A fake client that serves only these documents. */
function client(
  documents: Readonly<Record<string, unknown>>,
  kind: AppErrorKind = 'gone',
): { readonly api: ApiClient; readonly asked: string[] } {
  const asked: string[] = []
  const request = async ({ method, path }: ApiRequest) => {
    asked.push(`${method} ${path}`)
    if (!Object.hasOwn(documents, path)) throw new AppError({ kind, message: 'no such document' })
    return { json: async () => documents[path] }
  }
  return { api: { session: { request } } as unknown as ApiClient, asked }
}

it.each([
  ['a built-in group', { group: 'apps', version: 'v1', resource: 'deployments', subresource: '' }, {}],
  [
    'an operation that declares dryRun',
    things,
    { [documented]: { paths: { [places]: { post: { parameters: dry } } } } },
  ],
  [
    'a path that declares dryRun',
    things,
    { [documented]: { paths: { [places]: { parameters: dry, post: {} } } } },
  ],
  [
    'an operation that declares dryRun by $ref',
    things,
    {
      [documented]: {
        paths: { [places]: { post: { parameters: [{ $ref: '#/components/parameters/dry' }] } } },
        components: { parameters: { dry: dry[0] } },
      },
    },
  ],
  ['a custom kind', things, { [defined]: { spec: { versions: [{ name: 'v1', served: true }] } } }],
])('allows a dry run for %s', async (_what, target, documents) => {
  const { api, asked } = client(documents)
  await expect(assertDryRunSupported(api, 'POST', target, signal)).resolves.toBeUndefined()
  expect(asked.filter(each => !each.startsWith('GET '))).toEqual([])
})

it.each([
  ['there is no OpenAPI document or CRD', {}],
  [
    'only another method declares dryRun',
    { [documented]: { paths: { [places]: { put: { parameters: dry } } } } },
  ],
  [
    'dryRun is a header parameter',
    { [documented]: { paths: { [places]: { post: { parameters: [{ name: 'dryRun', in: 'header' }] } } } } },
  ],
  [
    'the parameters are malformed',
    { [documented]: { paths: { [places]: { post: { parameters: 'dryRun' } } } } },
  ],
  ['the OpenAPI document is malformed', { [documented]: [] }],
  ['the CRD has only another version', { [defined]: { spec: { versions: [{ name: 'v2', served: true }] } } }],
  ['the CRD version is not served', { [defined]: { spec: { versions: [{ name: 'v1', served: false }] } } }],
])('rejects a dry run when %s', async (_what, documents) => {
  const { api } = client(documents)
  await expect(assertDryRunSupported(api, 'POST', things, signal)).rejects.toMatchObject({
    body: { reason: 'NoDryRun', message: expect.stringContaining('could make a real change') },
  })
})

it('treats a forbidden document as missing, but propagates network errors', async () => {
  await expect(assertDryRunSupported(client({}, 'denied').api, 'POST', things, signal)).rejects.toThrow(
    /could make a real change/,
  )
  await expect(assertDryRunSupported(client({}, 'unreachable').api, 'POST', things, signal)).rejects.toThrow(
    /no such document/,
  )
})

it.each([
  [{ group: '', version: 'v1', resource: 'serviceaccounts', subresource: 'token' }, /real token/],
  [{ ...things, subresource: 'start' }, /may ignore dryRun for things\/start/],
] as const)('rejects the unsafe subresource %o without sending a request', async (target, why) => {
  const { api, asked } = client({})
  await expect(assertDryRunSupported(api, 'POST', target, signal)).rejects.toThrow(why)
  expect(asked).toEqual([])
})
