import { afterEach, expect, it } from 'vitest'
import type { ApiClient } from '#main/cluster/api/index.ts'
import type { ApiRequest } from '#main/cluster/session/index.ts'
import { Observable, systemClock } from '#shared/async/index.ts'
import { AppError } from '#shared/errors/index.ts'
import type { TraceQuery } from '#shared/ipc/index.ts'
import { createTraceService, type TraceService } from './handlers.ts'

const configMapResource = {
  group: '',
  version: 'v1',
  resource: 'configmaps',
  kind: 'ConfigMap',
  singular: '',
  shortNames: [],
  categories: [],
  namespaced: true,
  verbs: [],
  preferred: true,
  subresources: [],
}
const query: TraceQuery = {
  operation: 'CREATE',
  resource: { group: '', version: 'v1', resource: 'configmaps' },
  subresource: '',
  namespace: 'a',
  name: '',
  object: { type: 'text', text: 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: x}\n' },
  user: null,
  assumeWebhooks: 'unknown',
}
const signal = new AbortController().signal
const instances: TraceService[] = []
afterEach(() => {
  for (const traces of instances.splice(0)) traces.close()
})

/** A fake cluster that serves only ConfigMaps, and rejects writes if `errorMessage` is set. */
function harness({ isReadOnly = false, errorMessage = '' } = {}) {
  const writes: ApiRequest[] = []
  const request = async (apiRequest: ApiRequest) => {
    if (apiRequest.path.endsWith('selfsubjectreviews'))
      return { json: async () => ({ status: { userInfo: { username: 'me', groups: ['g'] } } }) }
    if (apiRequest.path.endsWith('selfsubjectaccessreviews'))
      return { json: async () => ({ status: { allowed: true } }) }
    writes.push(apiRequest)
    if (errorMessage !== '')
      throw new AppError({ kind: 'invalid', status: 400, reason: 'BadRequest', message: errorMessage })
    return { status: 201, warnings: [], json: async () => JSON.parse(apiRequest.body as string) }
  }
  const api = {
    context: 'c',
    discovery: new Observable({ resources: [configMapResource], failures: [], readAt: 1 }),
    find: () => configMapResource,
    findKind: () => null,
    schema: () => Promise.reject(new AppError({ kind: 'gone', message: 'schema not found' })),
    session: { isReadOnly, request, state: new Observable({ serverVersion: 'v1.36.3' }) },
  } as unknown as ApiClient
  const watches = {
    objects: () => {
      throw new Error('unexpected watch')
    },
  }
  const traces = createTraceService({
    contexts: { get: () => api },
    watches,
    clock: systemClock,
    isSnapshot: () => false,
    sourcesFor: (_context, sources) => sources,
  })
  instances.push(traces)
  const check = (consented?: boolean) =>
    traces.handlers['admission.dryRun'](
      { context: 'c', query, ...(consented === undefined ? {} : { consented }) },
      signal,
    )
  return { check, writes }
}

it('sends one dry run and compares it with the prediction', async () => {
  const { check, writes } = harness()
  expect(await check()).toMatchObject({ allowed: true, code: 201, trace: { verdict: 'allowed' } })
  expect(writes).toHaveLength(1)
  expect(writes[0]).toMatchObject({ method: 'POST', query: { dryRun: 'All', fieldManager: 'gatehouse' } })
})

it('requires consent for a dry run in a read-only context', async () => {
  const { check, writes } = harness({ isReadOnly: true })
  await expect(check()).rejects.toMatchObject({ body: { kind: 'denied', reason: 'ConsentNeeded' } })
  expect(writes).toEqual([])
  expect(await check(true)).toMatchObject({ allowed: true })
})

it('keeps the prediction when a webhook does not support dry run', async () => {
  const { check } = harness({ errorMessage: 'admission webhook "a.b.c" does not support dry run' })
  expect(await check()).toMatchObject({
    allowed: false,
    code: 400,
    differences: [expect.stringMatching(/rejected the dry run .* a\.b\.c may have side effects/)],
    // The fake cluster has no namespaces, so the real request is predicted to fail with 404.
    trace: { status: { code: 404 } },
  })
})

it('requires consent to test a webhook in a read-only context', async () => {
  const { writes } = harness({ isReadOnly: true })
  const ref = { resource: query.resource, namespace: '', name: 'a' }
  const result = instances[0]?.handlers['admission.testWebhook'](
    { context: 'c', ref, name: 'a', consented: false },
    signal,
  )
  await expect(result).rejects.toMatchObject({ body: { reason: 'ConsentNeeded' } })
  expect(writes).toEqual([])
})
