import { once } from 'node:events'
import type { ServerResponse } from 'node:http'
import { createServer } from 'node:https'
import { type AddressInfo, connect } from 'node:net'
import { json } from 'node:stream/consumers'
import type { TlsOptions } from 'node:tls'
import { expect, it, onTestFinished } from 'vitest'
import type { ApiClient } from '#main/cluster/api/index.ts'
import { resolveCallPath } from '#shared/admission/inventory/callPath.ts'
import { readWebhooks } from '#shared/admission/model/webhooks.ts'
import type { DirectCall } from '#shared/admission/trace/directCall.ts'
import type { WebhookResponse } from '#shared/apiserver/request/types.ts'
import { type KubeObject, textAt } from '#shared/kube/index.ts'
import { TestCa } from '#test/support/session/index.ts'
import { createReview, readResponse } from './admissionReview.ts'
import { sendReview } from './sendReview.ts'
import { WebhookCaller } from './webhookCaller.ts'

const ca = new TestCa('webhook-ca')
const keyPair = ca.issue('DNS:hook.acme.svc')
const signal = new AbortController().signal
const clientConfig = { service: { namespace: 'acme', name: 'hook' }, caBundle: btoa(ca.pair.cert) }

function createCall(fields: object = {}): DirectCall {
  const [webhook] = readWebhooks({
    apiVersion: 'admissionregistration.k8s.io/v1',
    kind: 'MutatingWebhookConfiguration',
    metadata: { name: 'hooks' },
    webhooks: [
      { name: 'hook', clientConfig, sideEffects: 'None', admissionReviewVersions: ['v1'], ...fields },
    ],
  } as KubeObject)
  if (webhook === undefined) throw new Error('The configuration has no webhook.')
  const loading = (): { readonly state: 'loading' } => ({ state: 'loading' })
  const path = resolveCallPath(webhook, { services: loading, slices: loading })
  const kind = { group: '', version: 'v1', kind: 'Pod' }
  const resource = { group: '', version: 'v1', resource: 'pods' }
  const request = {
    ...{
      kind,
      resource,
      requestKind: kind,
      requestResource: resource,
      subResource: '',
      name: 'a',
      namespace: 'b',
    },
    ...{ operation: 'CREATE' as const, user: { username: 'me', groups: [] }, dryRun: false, options: {} },
  }
  return { webhook, path, round: 0, request, object: {}, oldObject: null }
}

let requestCount = 0

async function send(
  respond: (response: ServerResponse, uid: string) => void,
  tls: TlsOptions = {},
  call = createCall(),
): Promise<WebhookResponse> {
  requestCount = 0
  const server = createServer({ ...keyPair, ...tls }, async (request, response) => {
    requestCount++
    respond(response, textAt(await json(request), 'request', 'uid'))
  })
  onTestFinished(() => void server.close())
  await once(server.listen(0, '127.0.0.1'), 'listening')
  return sendReview(connect((server.address() as AddressInfo).port, '127.0.0.1'), call, signal)
}

const envelope = { apiVersion: 'admission.k8s.io/v1', kind: 'AdmissionReview' }
const allow = (response: ServerResponse, uid: string): unknown =>
  response.end(JSON.stringify({ ...envelope, response: { uid, allowed: true, status: null } }))

it('returns the response of a verified server', async () => {
  expect(await send(allow)).toMatchObject({ type: 'responded', allowed: true })
})

it.each([
  ['another name', () => ca.issue('DNS:hook.other.svc')],
  ['another CA', () => new TestCa('other').issue('DNS:hook.acme.svc')],
  ['a past expiry date', () => ca.issue('DNS:hook.acme.svc', { isExpired: true })],
])('sends nothing to a server whose certificate has %s', async (_, issue) => {
  expect(await send(allow, issue())).toMatchObject({
    type: 'failed',
    message: expect.stringContaining('failed to verify certificate'),
  })
  expect(requestCount).toBe(0)
})

it('fails the call after timeoutSeconds', async () => {
  const result = await send(response => response.write('{'), {}, createCall({ timeoutSeconds: 0.2 }))
  expect(result).toMatchObject({ type: 'failed', message: expect.stringContaining('deadline exceeded') })
})

it('leaves the response unknown if a slow connection can explain the timeout', async () => {
  const result = send(
    (response, uid) => setTimeout(() => allow(response, uid), 50),
    { SNICallback: (_, proceed) => setTimeout(() => proceed(null), 1000) },
    createCall({ timeoutSeconds: 0.01 }),
  )
  await expect(result).rejects.toThrow('the port forward may have caused the delay')
})

it('fails the call on HTTP 500', async () => {
  expect(await send(response => response.writeHead(500).end())).toMatchObject({ type: 'failed' })
})

it.each<[string, (response: ServerResponse) => unknown]>([
  ['redirect', response => response.writeHead(307, { location: '/other' }).end()],
  ['API server’s credentials', response => response.writeHead(401).end()],
  ['larger than 8 MiB', response => response.end(Buffer.alloc(9 * 2 ** 20))],
  ['connection failed', response => response.destroy()],
])('leaves the response unknown: %s', async (message, respond) => {
  await expect(send(respond)).rejects.toThrow(message)
  expect(requestCount).toBe(1)
})

it('leaves the response unknown if the server requires a client certificate', async () => {
  await expect(send(allow, { requestCert: true, rejectUnauthorized: true })).rejects.toThrow(
    'connection failed',
  )
})

const patch = btoa('[]')
it.each([
  [{ response: null }, 'response was absent'],
  [{ kind: 'Status' }, 'expected webhook response of'],
  [{ apiVersion: 'admission.k8s.io/v1beta1' }, 'expected webhook response of'],
  [{ fields: { uid: 'other' } }, 'expected response.uid'],
  [{ fields: { patch } }, 'response.patch but not response.patchType'],
  [{ fields: { patchType: 'JSONPatch' } }, 'response.patchType but not response.patch'],
  [{ fields: { patch, patchType: 'Merge' } }, 'unsupported patch type "Merge"'],
  [{ fields: { patch: '[not base64]', patchType: 'JSONPatch' } }, 'cannot decode response.patch'],
  [{ fields: { allowed: 'true' } }, 'cannot decode response.allowed'],
])('rejects the v1 response %j', ({ fields, ...overrides }: Record<string, unknown>, message) => {
  const review = createReview(createCall())
  const response = { uid: review.request.uid, allowed: true, ...(fields as object) }
  const result = readResponse(review, JSON.stringify({ ...envelope, response, ...overrides }))
  expect(result).toEqual({ type: 'failed', message: expect.stringContaining(message) })
})

it('accepts a v1beta1 response without uid, kind and patchType', () => {
  const review = createReview(createCall({ admissionReviewVersions: ['v1beta1'] }))
  const result = readResponse(review, JSON.stringify({ response: { allowed: true, patch } }))
  expect(result).toMatchObject({ allowed: true, patch: { text: '[]' } })
})

it.each([
  [{ sideEffects: 'Some' }, 'side effects'],
  [{ sideEffects: 'Unknown' }, 'side effects'],
  [{ sideEffects: undefined }, 'side effects'],
  [{ clientConfig: { ...clientConfig, url: 'https://hook.invalid' } }, 'uses a URL'],
  [{ clientConfig: { service: clientConfig.service } }, 'no caBundle'],
])('opens no port forward for %j, even with consent', async (fields, reason) => {
  const call = createCall(fields)
  const consent = { configuration: 'hooks', name: 'hook', address: call.path.address }
  const api = { session: { isReadOnly: false } } as ApiClient
  const caller = new WebhookCaller(api, () => expect.unreachable(), [consent])
  await caller.call(call, signal)
  expect(caller.report).toEqual({
    calledCount: 0,
    skipped: [{ name: 'hook', reason: expect.stringContaining(reason) }],
  })
})
