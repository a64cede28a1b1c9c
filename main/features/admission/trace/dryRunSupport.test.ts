import { expect, it } from 'vitest'
import type { ApiClient } from '#main/cluster/api/index.ts'
import type { ApiRequest } from '#main/cluster/session/index.ts'
import { AppError, type AppErrorKind } from '#shared/errors/index.ts'
import { assertDryRunSupported } from './dryRunSupport.ts'

const signal = new AbortController().signal
const customResource = { group: 'example.com', version: 'v1', resource: 'things', subresource: '' }
const collectionPath = '/apis/example.com/v1/namespaces/{namespace}/things'
const openApiPath = '/openapi/v3/apis/example.com/v1'
const crdPath = '/apis/apiextensions.k8s.io/v1/customresourcedefinitions/things.example.com'
const dryRunParameters = [{ name: 'dryRun', in: 'query' }]

/** A fake client that serves these documents by path. Other paths fail with `errorKind` (`gone` is a 404). */
function fakeClient(
  documents: Readonly<Record<string, unknown>>,
  errorKind: AppErrorKind = 'gone',
): { readonly api: ApiClient; readonly requests: string[] } {
  const requests: string[] = []
  const request = async ({ method, path }: ApiRequest) => {
    requests.push(`${method} ${path}`)
    if (!Object.hasOwn(documents, path)) throw new AppError({ kind: errorKind, message: 'no such document' })
    return { json: async () => documents[path] }
  }
  return { api: { session: { request } } as unknown as ApiClient, requests }
}

it.each([
  ['a built-in group', { group: 'apps', version: 'v1', resource: 'deployments', subresource: '' }, {}],
  [
    'an operation that declares dryRun',
    customResource,
    { [openApiPath]: { paths: { [collectionPath]: { post: { parameters: dryRunParameters } } } } },
  ],
  [
    'a path that declares dryRun',
    customResource,
    { [openApiPath]: { paths: { [collectionPath]: { parameters: dryRunParameters, post: {} } } } },
  ],
  [
    'an operation that declares dryRun by $ref',
    customResource,
    {
      [openApiPath]: {
        paths: { [collectionPath]: { post: { parameters: [{ $ref: '#/components/parameters/dry' }] } } },
        components: { parameters: { dry: dryRunParameters[0] } },
      },
    },
  ],
  ['a custom kind', customResource, { [crdPath]: { spec: { versions: [{ name: 'v1', served: true }] } } }],
])('allows a dry run for %s', async (_name, target, documents) => {
  const { api, requests } = fakeClient(documents)
  await expect(assertDryRunSupported(api, 'POST', target, signal)).resolves.toBeUndefined()
  expect(requests.filter(request => !request.startsWith('GET '))).toEqual([])
})

it.each([
  ['there is no OpenAPI document or CRD', {}],
  [
    'only another method declares dryRun',
    { [openApiPath]: { paths: { [collectionPath]: { put: { parameters: dryRunParameters } } } } },
  ],
  [
    'dryRun is a header parameter',
    {
      [openApiPath]: {
        paths: { [collectionPath]: { post: { parameters: [{ name: 'dryRun', in: 'header' }] } } },
      },
    },
  ],
  [
    'the parameters are malformed',
    { [openApiPath]: { paths: { [collectionPath]: { post: { parameters: 'dryRun' } } } } },
  ],
  ['the OpenAPI document is malformed', { [openApiPath]: [] }],
  ['the CRD has only another version', { [crdPath]: { spec: { versions: [{ name: 'v2', served: true }] } } }],
  ['the CRD version is not served', { [crdPath]: { spec: { versions: [{ name: 'v1', served: false }] } } }],
])('rejects a dry run when %s', async (_name, documents) => {
  const { api } = fakeClient(documents)
  await expect(assertDryRunSupported(api, 'POST', customResource, signal)).rejects.toMatchObject({
    body: { reason: 'NoDryRun', message: expect.stringContaining('could make a real change') },
  })
})

it('treats a forbidden document as missing, but propagates network errors', async () => {
  await expect(
    assertDryRunSupported(fakeClient({}, 'denied').api, 'POST', customResource, signal),
  ).rejects.toThrow(/could make a real change/)
  await expect(
    assertDryRunSupported(fakeClient({}, 'unreachable').api, 'POST', customResource, signal),
  ).rejects.toThrow(/no such document/)
})

it.each([
  [
    'serviceaccounts/token',
    { group: '', version: 'v1', resource: 'serviceaccounts', subresource: 'token' },
    /real token/,
  ],
  [
    'a custom subresource',
    { ...customResource, subresource: 'start' },
    /may ignore dryRun for things\/start/,
  ],
] as const)('rejects a dry run of %s without sending a request', async (_name, target, message) => {
  const { api, requests } = fakeClient({})
  await expect(assertDryRunSupported(api, 'POST', target, signal)).rejects.toThrow(message)
  expect(requests).toEqual([])
})
