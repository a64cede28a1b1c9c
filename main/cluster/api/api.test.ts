import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { createSettings } from '#main/platform/settings/store.ts'
import { type ReadonlyObservable, systemClock } from '#shared/async/index.ts'
import type { Discovery } from '#shared/ipc/index.ts'
import {
  createTestContext,
  openTestSession,
  sendJson,
  TestClock,
  TestServer,
} from '#test/support/session/index.ts'
import { type ApiClient, createApi, resourcePath } from './index.ts'

let folder: string
let server: TestServer
let clock: TestClock
const cleanups: (() => void)[] = []

beforeEach(async () => {
  folder = mkdtempSync(path.join(tmpdir(), 'api-'))
  clock = new TestClock()
  server = await new TestServer().listen()
})
afterEach(async () => {
  for (const close of cleanups.splice(0)) close()
  await server.close()
  rmSync(folder, { recursive: true, force: true })
})

function createClient(): ApiClient {
  const settings = createSettings(path.join(folder, 'settings.json'), { clock: systemClock })
  const session = openTestSession(createTestContext(`http://127.0.0.1:${server.port}`), { settings, clock })
  const api = createApi(session, { clock })
  cleanups.push(() => {
    api.close()
    session.close()
  })
  return api
}

async function waitForDiscovery(
  api: ApiClient,
  predicate: (discovery: Discovery) => boolean = ({ readAt, failures }) => readAt > 0 || failures.length > 0,
): Promise<Discovery> {
  return waitFor(api.discovery, predicate)
}
async function waitFor<T>(source: ReadonlyObservable<T>, predicate: (value: T) => boolean): Promise<T> {
  await expect.poll(() => predicate(source.get())).toBe(true)
  return source.get()
}

const discoveryList = (items: readonly unknown[]) => ({
  kind: 'APIGroupDiscoveryList',
  apiVersion: 'apidiscovery.k8s.io/v2',
  items,
})
const resource = (name: string, kind: string, overrides: object = {}) => ({
  resource: name,
  responseKind: { group: '', version: 'v1', kind },
  scope: 'Namespaced',
  singularResource: name.slice(0, -1),
  verbs: ['get', 'list', 'watch'],
  ...overrides,
})
const pods = resource('pods', 'Pod', {
  shortNames: ['po'],
  categories: ['all'],
  subresources: [
    {
      subresource: 'eviction',
      responseKind: { group: 'policy', version: 'v1', kind: 'Eviction' },
      verbs: ['create'],
    },
    { subresource: 'log', verbs: ['get'] },
  ],
})
const coreGroup = discoveryList([
  {
    metadata: {},
    versions: [
      {
        version: 'v1',
        resources: [pods, resource('nodes', 'Node', { scope: 'Cluster' })],
        freshness: 'Current',
      },
    ],
  },
])
const apiGroups = discoveryList([
  {
    metadata: { name: 'acme.com' },
    versions: [
      { version: 'v2', resources: [resource('things', 'Thing')], freshness: 'Current' },
      {
        version: 'v1',
        resources: [resource('things', 'Thing'), resource('gadgets', 'Gadget')],
        freshness: 'Current',
      },
    ],
  },
  { metadata: { name: 'metrics.k8s.io' }, versions: [{ version: 'v1beta1', freshness: 'Stale' }] },
])

/** Serves documents by path; a number is sent as an error status. Responds with 304 if `etag` matches. */
function serve(documents: Readonly<Record<string, unknown>>, etag = ''): void {
  server.handler = ({ url, headers }, response) => {
    const document = documents[url.split('?')[0] ?? '']
    if (document === undefined) return false
    if (typeof document === 'number')
      return sendJson(response, document, { kind: 'Status', message: 'broken' })
    if (etag !== '' && headers['if-none-match'] === etag) return Boolean(response.writeHead(304).end())
    return sendJson(response, 200, document, etag === '' ? {} : { etag })
  }
}

test('parses resources, subresources, preferred versions and failures from aggregated discovery', async () => {
  serve({ '/api': coreGroup, '/apis': apiGroups })
  const api = createClient()
  const { resources, failures } = await waitForDiscovery(api)
  expect(resources.map(info => [info.group, info.version, info.resource, info.preferred])).toEqual([
    ['', 'v1', 'pods', true],
    ['', 'v1', 'nodes', true],
    ['acme.com', 'v2', 'things', true],
    ['acme.com', 'v1', 'things', false],
    ['acme.com', 'v1', 'gadgets', true],
  ])
  expect(resources[0]).toMatchObject({
    shortNames: ['po'],
    categories: ['all'],
    namespaced: true,
    subresources: [{ name: 'eviction', kind: 'Eviction' }, { name: 'log' }],
  })
  expect(resources[1]?.namespaced).toBe(false)
  expect(failures).toMatchObject([{ groupVersion: 'metrics.k8s.io/v1beta1' }])
  expect(api.findKind('acme.com', 'Thing')?.version).toBe('v2')
  expect(api.findKind('acme.com', 'Gadget')?.version).toBe('v1')
  expect(api.find({ group: '', version: 'v1', resource: 'pods' })?.kind).toBe('Pod')
  expect(api.find({ group: '', version: 'v9', resource: 'pods' })).toBeNull()
})

test('falls back to legacy discovery and reports failed groups', async () => {
  serve({
    '/api': { kind: 'APIVersions', versions: ['v1'] },
    '/apis': {
      kind: 'APIGroupList',
      groups: [
        {
          name: 'acme.com',
          versions: [{ version: 'v2' }, { version: 'v1' }],
          preferredVersion: { version: 'v1' },
        },
        {
          name: 'metrics.k8s.io',
          versions: [{ version: 'v1beta1' }],
          preferredVersion: { version: 'v1beta1' },
        },
      ],
    },
    '/api/v1': {
      resources: [
        { name: 'pods', kind: 'Pod', namespaced: true, verbs: ['list'], shortNames: ['po'] },
        { name: 'pods/log', kind: 'Pod', verbs: ['get'] },
      ],
    },
    '/apis/acme.com/v1': { resources: [{ name: 'things', kind: 'Thing', verbs: ['list'] }] },
    '/apis/acme.com/v2': {
      resources: [
        { name: 'things', kind: 'Thing', verbs: ['list'] },
        { name: 'widgets', kind: 'Widget', verbs: ['list'] },
      ],
    },
    '/apis/metrics.k8s.io/v1beta1': 503,
  })
  const { resources, failures } = await waitForDiscovery(createClient())
  expect(resources.map(info => [info.version, info.resource, info.preferred])).toEqual([
    ['v1', 'pods', true],
    ['v2', 'things', false],
    ['v2', 'widgets', true],
    ['v1', 'things', true],
  ])
  expect(resources[0]?.subresources).toMatchObject([{ name: 'log' }])
  expect(failures).toMatchObject([{ groupVersion: 'metrics.k8s.io/v1beta1', error: { kind: 'serverFault' } }])
})

test('keeps partial and cached discovery results when /api or /apis fails', async () => {
  serve({ '/api': coreGroup, '/apis': 500 })
  const api = createClient()
  expect(await waitForDiscovery(api)).toMatchObject({
    resources: [{ resource: 'pods' }, { resource: 'nodes' }],
    failures: [{ groupVersion: 'all API groups' }],
    readAt: 0,
  })
  serve({ '/api': 500, '/apis': apiGroups })
  await api.refreshDiscovery()
  expect(api.discovery.get().resources).toHaveLength(5)
  expect(api.discovery.get().failures.map(({ groupVersion }) => groupVersion)).toEqual([
    'metrics.k8s.io/v1beta1',
    'v1',
  ])
})

test('uses ETags and notifies subscribers only when discovery changes', async () => {
  const healthyGroups = discoveryList([
    {
      metadata: { name: 'acme.com' },
      versions: [{ version: 'v1', resources: [resource('things', 'Thing')] }],
    },
  ])
  serve({ '/api': coreGroup, '/apis': healthyGroups }, '"one"')
  const api = createClient()
  const first = await waitForDiscovery(api)
  let notifications = 0
  api.discovery.subscribe(() => notifications++)
  await api.refreshDiscovery()
  expect(api.discovery.get()).toBe(first)
  expect(server.requestsTo('/apis').at(-1)?.headers['if-none-match']).toBe('"one"')
  serve({ '/api': coreGroup, '/apis': apiGroups }, '"two"')
  await api.refreshDiscovery()
  expect(notifications).toBe(1)
  expect(api.findKind('acme.com', 'Gadget')).not.toBeNull()
})

test.each([
  [{}],
  [
    {
      items: [
        null,
        5,
        {
          metadata: null,
          versions: [{ version: 5 }, { version: 'v1', resources: [null, { resource: 'x' }] }],
        },
      ],
    },
  ],
  [[]],
  ['x'],
  [null],
])('tolerates a malformed discovery document: %j', async document => {
  serve({
    '/api': document === null ? {} : document,
    '/apis': { ...(document as object), kind: 'APIGroupDiscoveryList' },
  })
  await waitForDiscovery(createClient())
})

test('refreshes discovery every minute', async () => {
  clock = new TestClock(1000)
  serve({ '/api': coreGroup, '/apis': apiGroups })
  await waitForDiscovery(createClient())
  for (const count of [1, 2]) {
    await expect.poll(() => server.requestsTo('/api').length).toBeGreaterThan(count)
    clock.advance(60_000)
  }
})

test.each([
  [{ group: '', version: 'v1', resource: 'pods' }, {}, '/api/v1/pods'],
  [
    { group: '', version: 'v1', resource: 'pods' },
    { namespace: 'a', name: 'proxy' },
    '/api/v1/namespaces/a/pods/proxy',
  ],
  [
    { group: 'rbac.authorization.k8s.io', version: 'v1', resource: 'clusterroles' },
    { name: 'system:node' },
    '/apis/rbac.authorization.k8s.io/v1/clusterroles/system%3Anode',
  ],
  [
    { group: '', version: 'v1', resource: 'x' },
    { namespace: 'a', name: 'test-###..' },
    '/api/v1/namespaces/a/x/test-%23%23%23..',
  ],
  [
    { group: '', version: 'v1', resource: 'pods' },
    { namespace: 'a', name: 'b', subresource: 'log' },
    '/api/v1/namespaces/a/pods/b/log',
  ],
])('builds the path for resource %j with parameters %j', (gvr, params, expected) => {
  expect(resourcePath(gvr, params)).toBe(expected)
})

test.each([
  [{ name: 'web/proxy/shutdown' }],
  [{ name: 'web%2Fproxy' }],
  [{ name: '..' }],
  [{ name: '.' }],
  [{ name: '' }],
  [{ namespace: 'a/services/x', name: 'b' }],
  [{ namespace: '..', name: 'b' }],
  [{ name: 'b', subresource: 'proxy/x' }],
])('rejects the unsafe path segments %j', params => {
  const gvr = { group: '', version: 'v1', resource: 'services' }
  expect(() => resourcePath(gvr, params)).toThrow(/is not a valid name/)
})

test('sends no request for an invalid object name', async () => {
  const resource = { group: '', version: 'v1', resource: 'services' }
  const ref = { context: 'a' as never, resource, namespace: 'shop', name: 'web/proxy/shutdown' }
  await expect(createClient().get(ref as never)).rejects.toMatchObject({ body: { kind: 'invalid' } })
  expect(server.requestsTo('/api/v1/namespaces/shop')).toEqual([])
})

test('list sends the selector and limit and sets item kinds; get rejects malformed or missing objects', async () => {
  server.handler = ({ url }, response) => {
    if (url.startsWith('/api/v1/namespaces/a/pods/malformed')) return sendJson(response, 200, [])
    if (!url.startsWith('/api/v1/namespaces/a/pods')) return false
    return sendJson(response, 200, {
      kind: 'PodList',
      metadata: { resourceVersion: '5', continue: 'c', remainingItemCount: 3 },
      items: [{ metadata: { name: 'x' } }],
    })
  }
  const api = createClient()
  const gvr = { group: '', version: 'v1', resource: 'pods' }
  expect(await api.list(gvr, { namespace: 'a', labelSelector: 'a=b', limit: 1 })).toEqual({
    items: [{ apiVersion: 'v1', kind: 'Pod', metadata: { name: 'x' } }],
    resourceVersion: '5',
    continue: 'c',
    remaining: 3,
  })
  expect(server.requests.at(-1)?.url).toContain('labelSelector=a%3Db&limit=1')
  await expect(api.get({ resource: gvr, namespace: 'a', name: 'malformed' })).rejects.toMatchObject({
    body: { kind: 'serverFault' },
  })
  await expect(api.get({ resource: gvr, namespace: 'b', name: 'x' })).rejects.toMatchObject({
    body: { kind: 'gone', resource: 'get pods x in namespace b' },
  })
})

test('returns a schema with its references and caches the document', async () => {
  const ref = (name: string) => ({ $ref: `#/components/schemas/${name}` })
  serve({
    '/openapi/v3': {
      paths: {
        'apis/acme.com/v1': { serverRelativeURL: '/openapi/v3/apis/acme.com/v1?hash=A%2FB' },
        'api/v1': { serverRelativeURL: '/openapi/v3/api/v1?hash=C' },
      },
    },
    '/openapi/v3/api/v1': {
      components: {
        schemas: {
          Scaled: {
            'x-kubernetes-group-version-kind': [{ group: 'acme.com', version: 'v1', kind: 'Scaled' }],
          },
        },
      },
    },
    '/openapi/v3/apis/acme.com/v1': {
      components: {
        schemas: {
          Thing: {
            'x-kubernetes-group-version-kind': [{ group: 'acme.com', version: 'v1', kind: 'Thing' }],
            properties: { spec: { allOf: [ref('Spec')] }, self: ref('Thing') },
          },
          Spec: { properties: { list: { items: ref('Item') } } },
          Item: { additionalProperties: ref('missing') },
          Unrelated: {},
        },
      },
    },
  })
  const api = createClient()
  const schema = await api.schema('acme.com', 'v1', 'Thing')
  expect(schema.root).toBe('Thing')
  expect(Object.keys(schema.schemas).sort()).toEqual(['Item', 'Spec', 'Thing'])
  await api.schema('acme.com', 'v1', 'Thing')
  expect(server.requestsTo('/openapi/v3/apis/acme.com/v1')).toHaveLength(1)
  expect(server.requestsTo('/openapi/v3/apis/acme.com/v1')[0]?.url).toContain('hash=A%2FB')
  // Like Scale, this kind is defined in the core document instead of its own group's.
  expect(await api.schema('acme.com', 'v1', 'Scaled')).toMatchObject({ root: 'Scaled' })
  await expect(api.schema('acme.com', 'v1', 'Other')).rejects.toMatchObject({ body: { kind: 'gone' } })
  await expect(api.schema('other', 'v1', 'X')).rejects.toMatchObject({ body: { kind: 'gone' } })
})

test('finds the namespaces in which a verb is allowed', async () => {
  server.handler = ({ url, body }, response) => {
    if (url.startsWith('/api/v1/namespaces'))
      return sendJson(response, 403, { kind: 'Status', message: 'forbidden' })
    if (!url.endsWith('/selfsubjectaccessreviews')) return false
    const { namespace } = JSON.parse(body).spec.resourceAttributes
    return sendJson(response, 201, { status: { allowed: namespace === 'shop' } })
  }
  const api = createClient()
  expect(
    await api.allowedNamespaces('list', { group: '', version: 'v1', resource: 'pods' }, ['a', 'shop', 'b']),
  ).toEqual(['shop'])
})

test('leaves no timers or sockets after close', async () => {
  serve({ '/api': coreGroup, '/apis': apiGroups })
  const api = createClient()
  await waitForDiscovery(api)
  for (const close of cleanups.splice(0)) close()
  await expect.poll(() => [clock.activeTimers, server.openSockets]).toEqual([0, 0])
})
