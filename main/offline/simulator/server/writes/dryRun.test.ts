import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { createSampleStore, sampleWebhooks } from '#main/offline/sample/index.ts'
import { type SendOptions, sendRequest } from '#test/support/simulator/client.ts'
import type { SnapshotStore } from '../../store/index.ts'
import { createSnapshotServer, type SnapshotServer } from '../server.ts'

const shopPath = '/api/v1/namespaces/shop'
const appsPath = '/apis/apps/v1/namespaces'
const mergePatch = 'application/merge-patch+json'

let folder = ''
let socket = ''
let store: SnapshotStore
let server: SnapshotServer
const errors: string[] = []

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'gatehouse-dry-'))
  socket = join(folder, 's')
  store = createSampleStore(Date.now())
  const log = (text: string): void => void errors.push(text)
  server = createSnapshotServer(store, {
    versionSuffix: 'sample',
    dryRuns: { webhooks: sampleWebhooks },
    log,
  })
  await server.listen(socket)
})
afterAll(async () => {
  await server.close()
  await rm(folder, { recursive: true })
  expect(errors).toEqual([])
})

interface ParsedResponse {
  readonly status: number
  readonly warnings: string
  readonly body: Record<string, unknown> & { readonly metadata: Record<string, unknown> }
}

async function send(
  method: string,
  path: string,
  body?: unknown,
  headers: SendOptions['headers'] = {},
): Promise<ParsedResponse> {
  const before = store.version
  const text = body === undefined || typeof body === 'string' ? body : JSON.stringify(body)
  const response = await sendRequest(socket, path, {
    method,
    headers,
    ...(text === undefined ? {} : { body: text }),
  })
  expect(store.version, 'nothing is stored').toBe(before)
  return {
    status: response.status,
    warnings: String(response.headers.warning ?? ''),
    body: JSON.parse(response.text) as ParsedResponse['body'],
  }
}

const configMap = (name: string, overrides: object = {}) => ({
  apiVersion: 'v1',
  kind: 'ConfigMap',
  metadata: { name },
  data: { a: 'b' },
  ...overrides,
})
const restrictedContext = {
  allowPrivilegeEscalation: false,
  runAsNonRoot: true,
  capabilities: { drop: ['ALL'] },
  seccompProfile: { type: 'RuntimeDefault' },
}
const pod = (
  image: string,
  labels: object = {},
  container: object = { securityContext: restrictedContext },
) => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: 'example', labels },
  spec: { containers: [{ name: 'main', image, ...container }] },
})
const validImage = 'registry.lanternfish.example/shop/web:2.14.1'

describe('a dry run', () => {
  it('returns the resulting object without storing it', async () => {
    const { status, body } = await send('POST', `${shopPath}/configmaps?dryRun=All`, configMap('example'))
    expect(status).toBe(201)
    expect(body).toMatchObject({ data: { a: 'b' }, metadata: { name: 'example', namespace: 'shop' } })
    expect(body.metadata.uid).toMatch(/^[0-9a-f-]{36}$/)
    expect(Date.parse(String(body.metadata.creationTimestamp))).toBeGreaterThan(0)
    expect(body.metadata.resourceVersion).toBeUndefined()
    expect(store.get({ group: '', resource: 'configmaps' }, 'shop', 'example')).toBeNull()
  })

  it('generates a name from generateName', async () => {
    const body = configMap('', { metadata: { generateName: 'prefix-' } })
    const response = await send('POST', `${shopPath}/configmaps?dryRun=All`, body)
    expect(response.body.metadata.name).toMatch(/^prefix-[a-z0-9]{5}$/)
    expect(response.body.metadata.name).not.toBe('prefix-xxxxx')
  })

  it('preserves the UID, resource version, managers and status on update', async () => {
    const path = `${appsPath}/shop/deployments/web`
    const before = await send('GET', path)
    const { status, body } = await send(
      'PATCH',
      `${path}?dryRun=All`,
      { spec: { replicas: 4 } },
      { 'content-type': mergePatch },
    )
    expect([status, (body.spec as { replicas: number }).replicas]).toEqual([200, 4])
    for (const field of ['uid', 'resourceVersion', 'creationTimestamp'])
      expect(body.metadata[field], field).toEqual(before.body.metadata[field])
    const managers = (object: ParsedResponse['body']) =>
      (object.metadata.managedFields as readonly { manager: string }[]).map(({ manager }) => manager)
    expect(managers(body)).toEqual(expect.arrayContaining(managers(before.body)))
    expect(body.status).toEqual(before.body.status)
  })

  it('returns a Table if requested', async () => {
    const accept = 'application/json;as=Table;v=v1;g=meta.k8s.io,application/json'
    const { body } = await send('POST', `${shopPath}/configmaps?dryRun=All`, configMap('example'), { accept })
    expect(body.kind).toBe('Table')
  })

  it.each([
    ['POST', `${shopPath}/configmaps`, configMap('x'), {}],
    ['PUT', `${shopPath}/configmaps/feature-flags`, configMap('feature-flags'), {}],
    ['PATCH', `${shopPath}/configmaps/feature-flags`, {}, { 'content-type': mergePatch }],
    ['DELETE', `${shopPath}/configmaps/feature-flags`, undefined, {}],
    ['DELETE', `${shopPath}/configmaps`, undefined, {}],
    // DeleteOptions in the body override the query parameters.
    ['DELETE', `${shopPath}/configmaps/feature-flags?dryRun=All`, { gracePeriodSeconds: 0 }, {}],
  ])('is required for %s %s on a read-only cluster', async (method, path, body, headers) => {
    const response = await send(method, path, body, headers)
    expect(response.status).toBe(405)
    expect(response.body.message).toBe('this simulated cluster is read-only')
  })
})

describe('supported verbs', () => {
  it.each([
    ['POST', `${shopPath}/configmaps`, configMap('x'), 201],
    ['PUT', `${shopPath}/configmaps/feature-flags`, configMap('feature-flags'), 200],
    [
      'PUT',
      '/apis/coordination.k8s.io/v1/namespaces/shop/leases/x',
      { metadata: { name: 'x' }, spec: {} },
      201,
    ],
    ['DELETE', `${shopPath}/configmaps/feature-flags`, undefined, 200],
    ['DELETE', `${shopPath}/configmaps`, undefined, 200],
    [
      'PUT',
      `${appsPath}/shop/deployments/web/scale`,
      { apiVersion: 'autoscaling/v1', kind: 'Scale', metadata: { name: 'web' }, spec: { replicas: 5 } },
      200,
    ],
    ['DELETE', '/apis/policy.lanternfish.example/v1/namespaces/shop/replicalimits/default', undefined, 200],
  ])('accepts %s %s', async (method, path, body, code) => {
    const { status, body: responseBody } = await send(method, `${path}?dryRun=All`, body)
    expect(status, JSON.stringify(responseBody)).toBe(code)
  })

  it.each([
    ['application/json-patch+json', [{ op: 'add', path: '/data/b', value: 'c' }]],
    [mergePatch, { data: { b: 'c' } }],
    ['application/strategic-merge-patch+json', { data: { b: 'c' } }],
  ])('applies a patch of type %s', async (type, body) => {
    const response = await send('PATCH', `${shopPath}/configmaps/feature-flags?dryRun=All`, body, {
      'content-type': type,
    })
    expect(response.body.data).toMatchObject({ b: 'c', 'flags.yaml': expect.any(String) })
  })

  it('merges containers by name in a strategic merge patch', async () => {
    const patch = { spec: { template: { spec: { containers: [{ name: 'sidecar', image: validImage }] } } } }
    const response = await send('PATCH', `${appsPath}/shop/deployments/web?dryRun=All`, patch, {
      'content-type': 'application/strategic-merge-patch+json',
    })
    const { template } = response.body.spec as { template: { spec: { containers: { name: string }[] } } }
    expect(template.spec.containers.map(({ name }) => name)).toEqual(['web', 'sidecar'])
  })
})

describe('invalid requests', () => {
  const csvHeaders = { 'content-type': 'text/csv' }
  const jsonPatchHeaders = { 'content-type': 'application/json-patch+json' }
  const mergePatchHeaders = { 'content-type': mergePatch }
  it.each([
    ['invalid JSON', 'POST', `${shopPath}/configmaps`, 'x', {}, 400],
    ['an array', 'POST', `${shopPath}/configmaps`, '[]', {}, 400],
    ['a number', 'POST', `${shopPath}/configmaps`, '7', {}, 400],
    ['an empty body', 'POST', `${shopPath}/configmaps`, '', {}, 400],
    ['invalid metadata', 'POST', `${shopPath}/configmaps`, { metadata: 7 }, {}, 400],
    [
      'deeply nested JSON',
      'POST',
      `${shopPath}/configmaps`,
      `${'['.repeat(20_000)}${']'.repeat(20_000)}`,
      {},
      400,
    ],
    ['an oversized body', 'POST', `${shopPath}/configmaps`, `"${'x'.repeat(3 * 1024 * 1024)}"`, {}, 413],
    ['an unknown media type', 'POST', `${shopPath}/configmaps`, 'x', csvHeaders, 415],
    ['an unknown kind', 'POST', `${shopPath}/unknowns`, configMap('x'), {}, 404],
    ['a mismatched kind', 'POST', `${shopPath}/configmaps`, { ...configMap('x'), kind: 'Secret' }, {}, 400],
    [
      'a mismatched namespace',
      'POST',
      `${shopPath}/configmaps`,
      configMap('x', { metadata: { name: 'x', namespace: 'y' } }),
      {},
      400,
    ],
    ['a namespace for a cluster-scoped resource', 'POST', `${shopPath}/nodes`, {}, {}, 404],
    ['no namespace', 'POST', '/api/v1/configmaps', configMap('x'), {}, 405],
    ['a duplicate name', 'POST', `${shopPath}/configmaps`, configMap('feature-flags'), {}, 409],
    ['a missing namespace', 'POST', '/api/v1/namespaces/missing/configmaps', configMap('x'), {}, 404],
    [
      'a stale resourceVersion',
      'PUT',
      `${shopPath}/configmaps/feature-flags`,
      configMap('x', { metadata: { name: 'feature-flags', resourceVersion: '1' } }),
      {},
      409,
    ],
    [
      'a mismatched UID',
      'PUT',
      `${shopPath}/configmaps/feature-flags`,
      configMap('x', { metadata: { name: 'feature-flags', uid: 'other' } }),
      {},
      409,
    ],
    ['a mismatched name', 'PUT', `${shopPath}/configmaps/feature-flags`, configMap('other'), {}, 400],
    ['a missing object', 'PUT', `${shopPath}/configmaps/missing`, configMap('missing'), {}, 404],
    ['a missing object', 'PATCH', `${shopPath}/configmaps/missing`, {}, mergePatchHeaders, 404],
    ['a missing object', 'DELETE', `${shopPath}/configmaps/missing`, undefined, {}, 404],
    [
      'an apply without a manager',
      'PATCH',
      `${shopPath}/configmaps/x`,
      {},
      { 'content-type': 'application/apply-patch+yaml' },
      422,
    ],
    ['a patch without a type', 'PATCH', `${shopPath}/configmaps/feature-flags`, {}, {}, 415],
    [
      'an operation that fails',
      'PATCH',
      `${shopPath}/configmaps/feature-flags`,
      [{ op: 'remove', path: '/missing' }],
      jsonPatchHeaders,
      422,
    ],
    [
      'too many operations',
      'PATCH',
      `${shopPath}/configmaps/feature-flags`,
      Array.from({ length: 10_001 }, () => ({ op: 'remove', path: '/x' })),
      jsonPatchHeaders,
      413,
    ],
    [
      'a prototype pollution attempt',
      'PATCH',
      `${shopPath}/configmaps/feature-flags`,
      '{"__proto__": {"x": 1}, "data": {"__proto__": "y"}}',
      mergePatchHeaders,
      200,
    ],
    ['an exec request', 'POST', `${shopPath}/pods/x/exec`, {}, {}, 400],
    ['an unknown subresource', 'PUT', `${shopPath}/pods/x/unknown`, {}, {}, 404],
  ])('handles %s (%s %s)', async (_label, method, path, body, headers, code) => {
    const response = await send(method, `${path}?dryRun=All`, body, headers)
    expect(response.status, JSON.stringify(response.body).slice(0, 300)).toBe(code)
    if (code !== 200)
      expect(response.body).toMatchObject({ kind: 'Status', code, message: expect.stringMatching(/.{5}/) })
    expect(({} as Record<string, unknown>).x).toBeUndefined()
  })

  it('lists the causes of a validation error', async () => {
    const path = '/apis/policy.lanternfish.example/v1/namespaces/shop/replicalimits?dryRun=All'
    const body = {
      apiVersion: 'policy.lanternfish.example/v1',
      kind: 'ReplicaLimit',
      metadata: { name: 'x' },
      spec: { maxReplicas: 0, minReplicas: 'x' },
    }
    const response = await send('POST', path, body)
    expect([response.status, response.body.details]).toMatchObject([
      422,
      {
        name: 'x',
        kind: 'ReplicaLimit',
        causes: [{ field: 'spec.maxReplicas' }, { field: 'spec.minReplicas' }, { field: '<nil>' }],
      },
    ])
  })
})

describe('authorization', () => {
  const impersonate = (user: string, group?: string) => ({
    'impersonate-user': user,
    ...(group === undefined ? {} : { 'impersonate-group': group }),
  })
  it('enforces RBAC', async () => {
    const path = `${appsPath}/payments/deployments/gateway?dryRun=All`
    const developer = await send(
      'PATCH',
      `${appsPath}/shop/deployments/web?dryRun=All`,
      { spec: { replicas: 4 } },
      { 'content-type': mergePatch, ...impersonate('ada', 'shop-developers') },
    )
    expect(developer.status).toBe(200)
    const forbidden = await send(
      'PATCH',
      path,
      {},
      { 'content-type': mergePatch, ...impersonate('ada', 'shop-developers') },
    )
    expect([forbidden.status, forbidden.body.message]).toEqual([
      403,
      'deployments.apps "gateway" is forbidden: User "ada" cannot patch resource "deployments" in API group "apps" in the namespace "payments"',
    ])
  })

  it('requires permission to impersonate', async () => {
    const limitedSocket = join(folder, 'limited')
    const user = { username: 'ada', groups: ['system:authenticated'] }
    const limitedServer = createSnapshotServer(store, { user, dryRuns: { webhooks: new Map() } })
    await limitedServer.listen(limitedSocket)
    const response = await sendRequest(limitedSocket, `${shopPath}/configmaps?dryRun=All`, {
      method: 'POST',
      headers: impersonate('ines'),
      body: JSON.stringify(configMap('x')),
    })
    await limitedServer.close()
    expect(JSON.parse(response.text)).toMatchObject({
      code: 403,
      message:
        'users "ines" is forbidden: User "ada" cannot impersonate resource "users" in API group "" at the cluster scope',
    })
  })

  it('evaluates access, rules and self-subject reviews for the given user', async () => {
    const review = (kind: string, spec: object, headers = {}) =>
      send('POST', `/apis/authorization.k8s.io/v1/${kind}`, { spec }, headers)
    const attributes = {
      resourceAttributes: { verb: 'patch', group: 'apps', resource: 'deployments', namespace: 'shop' },
    }
    const isAllowed = async (response: Promise<ParsedResponse>) =>
      ((await response).body.status as { allowed: boolean }).allowed
    expect(await isAllowed(review('selfsubjectaccessreviews', attributes))).toBe(true)
    expect(await isAllowed(review('selfsubjectaccessreviews', attributes, impersonate('ada')))).toBe(false)
    expect(
      await isAllowed(
        review('subjectaccessreviews', { ...attributes, user: 'ada', groups: ['shop-developers'] }),
      ),
    ).toBe(true)
    expect((await review('subjectaccessreviews', { user: 'ada' })).status).toBe(400)
    const rules = await review(
      'selfsubjectrulesreviews',
      { namespace: 'shop' },
      impersonate('ada', 'shop-developers'),
    )
    expect(rules.body.status).toMatchObject({
      resourceRules: [
        { verbs: ['get', 'list', 'watch'] },
        { resources: ['deployments', 'deployments/scale'] },
      ],
    })
    const self = await send(
      'POST',
      '/apis/authentication.k8s.io/v1/selfsubjectreviews',
      {},
      impersonate('ada'),
    )
    expect(self.body.status).toEqual({ userInfo: { username: 'ada', groups: ['system:authenticated'] } })
  })
})

describe('simulated webhooks', () => {
  it("fails with the API server's message if no endpoint is ready", async () => {
    const { status, body } = await send(
      'POST',
      '/api/v1/namespaces/payments/pods?dryRun=All',
      pod(validImage, {}, { securityContext: restrictedContext }),
    )
    expect([status, body.reason, body.message]).toEqual([
      500,
      'InternalError',
      'Internal error occurred: failed calling webhook "signatures.images.lanternfish.example": failed to call webhook: Post "https://image-verifier.platform.svc:443/verify?timeout=15s": no endpoints available for service "image-verifier"',
    ])
  })

  it('fails a call whose CA bundle has expired', async () => {
    const { status, body } = await send('POST', '/api/v1/namespaces?dryRun=All', { metadata: { name: 'x' } })
    expect(status).toBe(500)
    expect(body.message).toMatch(/"namespaces\.quota\.lanternfish\.example".*x509: certificate has expired/)
  })

  it('ignores a missing Service when failurePolicy is Ignore', async () => {
    const [claim] = store.collection({ group: '', resource: 'persistentvolumeclaims' }).list('payments')
    const path = `/api/v1/namespaces/payments/persistentvolumeclaims/${claim?.metadata.name}?dryRun=All`
    expect((await send('DELETE', path)).status).toBe(200)
  })

  it('runs scripted webhooks and warns that they are simulated', async () => {
    const imagePatch = (tag: string) => ({
      spec: {
        template: { spec: { containers: [{ name: 'web', image: `${validImage.split(':')[0]}:${tag}` }] } },
      },
    })
    const headers = { 'content-type': 'application/strategic-merge-patch+json' }
    const path = `${appsPath}/shop/deployments/web?dryRun=All`
    const denied = await send('PATCH', path, imagePatch('latest'), headers)
    expect([denied.status, denied.body.message]).toEqual([
      403,
      'admission webhook "workloads.guard.lanternfish.example" denied the request: container web: the latest tag is not allowed',
    ])
    const accepted = await send('PATCH', path, imagePatch('2.15.0'), headers)
    expect(accepted.warnings).toContain('simulated: the sidecar injector annotates the template')
    expect(JSON.stringify(accepted.body.spec)).toContain('sidecar.lanternfish.example/proxy')
  })
})

describe('examples from the guide', () => {
  it('allows the request if a policy with failurePolicy Ignore fails to evaluate', async () => {
    const body = {
      metadata: { name: 'link-checker', labels: { team: 'platform' } },
      spec: {
        selector: { matchLabels: { app: 'x' } },
        template: {
          metadata: { labels: { app: 'x' } },
          spec: { containers: [{ name: 'main', image: 'docker.io/someone/link-checker:1.0' }] },
        },
      },
    }
    expect((await send('POST', `${appsPath}/platform/deployments?dryRun=All`, body)).status).toBe(201)
  })

  it('denies a container injected by a mutating policy, matching the FailedCreate event', async () => {
    const response = await send('POST', `${shopPath}/pods?dryRun=All`, pod(validImage, { logs: 'ship' }))
    expect(response.status).toBe(422)
    const events = store.collection({ group: '', resource: 'events' }).list('shop')
    const eventMessage = String(events.find(({ reason }) => reason === 'FailedCreate')?.message)
    expect(eventMessage.replace(/pods "[^"]+"/, 'pods "example"')).toBe(
      `Error creating: ${response.body.message}`,
    )
    const withoutLabel = await send('POST', `${shopPath}/pods?dryRun=All`, pod(validImage))
    expect(withoutLabel.body.message).toMatch(/signatures\.images/)
  })
})
