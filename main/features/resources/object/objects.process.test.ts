import { afterEach, describe, expect, it } from 'vitest'
import { type ApiClient, type ListOptions, resourcePath } from '#main/cluster/api/index.ts'
import type { ApiRequest, ApiResponse } from '#main/cluster/session/index.ts'
import { createWatches } from '#main/cluster/watch/index.ts'
import { Observable, systemClock } from '#shared/async/index.ts'
import { AppError } from '#shared/errors/index.ts'
import type { ObjectState } from '#shared/ipc/index.ts'
import type { KubeObject, ObjectRef, ResourceInfo } from '#shared/kube/index.ts'
import { FakeServer } from '#test/support/objectServer.ts'
import { createObjectService } from './handlers.ts'

const cleanups: (() => void)[] = []
afterEach(() => {
  for (const cleanup of cleanups.splice(0).reverse()) cleanup()
})

const createResourceInfo = (
  resource: string,
  kind: string,
  verbs = ['get', 'list', 'watch'],
  group = '',
): ResourceInfo => ({
  group,
  version: 'v1',
  resource,
  kind,
  singular: '',
  shortNames: [],
  categories: [],
  namespaced: true,
  verbs,
  preferred: true,
  subresources: [],
})

function createSignal({ signal, idleTimeoutMs }: ApiRequest): AbortSignal | null {
  if (typeof idleTimeoutMs !== 'number') return signal ?? null
  return AbortSignal.any([AbortSignal.timeout(idleTimeoutMs), ...(signal === undefined ? [] : [signal])])
}

function createClient(baseUrl: string, kinds: readonly ResourceInfo[]): ApiClient {
  const request = async (apiRequest: ApiRequest): Promise<ApiResponse> => {
    const query = new URLSearchParams()
    for (const [name, value] of Object.entries(apiRequest.query ?? {}))
      if (value !== undefined) query.set(name, String(value))
    const response = await fetch(`${baseUrl}${apiRequest.path}?${query}`, {
      signal: createSignal(apiRequest),
    }).catch(cause => {
      if (apiRequest.signal?.aborted) throw cause
      throw new AppError({ kind: 'unreachable', message: 'connection failed' })
    })
    if (!response.ok) {
      const kind = response.status === 404 ? 'gone' : response.status === 403 ? 'denied' : 'serverFault'
      throw new AppError({ kind, status: response.status, message: `status ${response.status}` })
    }
    return {
      status: response.status,
      headers: {},
      warnings: [],
      body: response.body as AsyncIterable<Uint8Array>,
      text: () => response.text(),
      json: () => response.json() as Promise<unknown>,
      dispose: () => void response.body?.cancel().catch(() => undefined),
    }
  }
  const session = {
    resumeCount: new Observable(0),
    state: new Observable({ phase: 'ready' }),
    lastResponseAt: 0,
    reportUnresponsive: () => undefined,
    knownNamespaces: () => [],
    onKnownNamespacesChange: () => () => undefined,
    request,
  } as unknown as ApiClient['session']
  const read = async (path: string, query: ApiRequest['query'], signal?: AbortSignal): Promise<unknown> =>
    (
      await request({
        method: 'GET',
        path,
        query: query ?? {},
        purpose: 'read',
        ...(signal ? { signal } : {}),
      })
    ).json()
  const client = {
    context: 'c',
    session,
    discovery: new Observable(null),
    find: (resource: ResourceInfo) => kinds.find(kind => kind.resource === resource.resource) ?? null,
    findKind: (_group: string, kind: string) => kinds.find(entry => entry.kind === kind) ?? null,
    get: async (ref: ObjectRef, signal?: AbortSignal) =>
      (await read(resourcePath(ref.resource, ref), {}, signal)) as KubeObject,
    list: async (resource: ResourceInfo, options: ListOptions = {}) => {
      const path = resourcePath(resource, { namespace: options.namespace ?? '' })
      const list = (await read(path, {
        fieldSelector: options.fieldSelector,
        labelSelector: options.labelSelector,
      })) as {
        metadata: { resourceVersion?: string }
        items: KubeObject[]
      }
      return {
        items: list.items,
        resourceVersion: list.metadata.resourceVersion ?? '',
        continue: '',
        remaining: null,
      }
    },
  }
  return client as unknown as ApiClient
}

const configMap = (name: string, data: Record<string, string>, metadata = {}): KubeObject => ({
  apiVersion: 'v1',
  kind: 'ConfigMap',
  metadata: { name, namespace: 'shop', ...metadata },
  data,
})

async function watchObject(
  server: FakeServer,
  resource: ResourceInfo,
  name: string,
  extraKinds: readonly ResourceInfo[] = [],
) {
  const client = createClient(await server.start(), [resource, ...extraKinds])
  const service = createObjectService({
    contexts: { get: () => client },
    clock: systemClock,
    watches: createWatches({ clock: systemClock, random: () => 0.5, log: () => undefined }),
    onUnexpectedError: error => {
      throw error
    },
  })
  cleanups.push(() => service.close())
  const ref: ObjectRef = {
    resource: { group: resource.group, version: 'v1', resource: resource.resource },
    namespace: 'shop',
    name,
  }
  const subscribe = () => {
    let latest: ObjectState | undefined
    const stream = service.handlers['objects.watch']({ context: 'c', ref }, () => {
      latest = stream.nextValue() ?? latest
    })
    let isClosed = false
    const close = () => {
      if (!isClosed) stream.close()
      isClosed = true
    }
    cleanups.push(close)
    return { close, state: () => latest }
  }
  return { service, ref, subscribe, ...subscribe() }
}

const waitUntil = (condition: () => boolean) => expect.poll(condition, { interval: 5 }).toBe(true)

describe('objects.watch', () => {
  it('reads once, then watches and records each version, newest first', async () => {
    const server = new FakeServer()
    server.put(configMap('settings', { a: '1' }))
    const { state, service, ref } = await watchObject(
      server,
      createResourceInfo('configmaps', 'ConfigMap'),
      'settings',
    )
    await waitUntil(() => state()?.status.phase === 'live' && server.watchers.size === 1)
    server.put(configMap('settings', { a: '2' }))
    server.put(configMap('settings', { a: '3' }))
    await waitUntil(() => state()?.revisions.length === 3)
    expect(state()?.revisions.map(revision => revision.label)).toEqual([
      'resourceVersion 4',
      'resourceVersion 3',
      'resourceVersion 2',
    ])
    const middle = await service.handlers['objects.revision'](
      { context: 'c', ref, id: state()!.revisions[1]!.id },
      new AbortController().signal,
    )
    expect(middle.data).toEqual({ a: '2' })
    expect(server.requests).toEqual([
      'read /api/v1/namespaces/shop/configmaps/settings',
      'watch /api/v1/namespaces/shop/configmaps',
    ])
  })

  it('keeps a deleted object and detects its re-creation with a new UID', async () => {
    const server = new FakeServer()
    server.put(configMap('x', { a: '1' }))
    const { state } = await watchObject(server, createResourceInfo('configmaps', 'ConfigMap'), 'x')
    await waitUntil(() => server.watchers.size === 1)
    server.remove('x')
    await waitUntil(() => state()?.status.phase === 'deleted')
    expect(state()?.object?.data).toEqual({ a: '1' })
    server.put(configMap('x', { a: '2' }, { uid: 'u2' }))
    await waitUntil(() => state()?.status.phase === 'live')
    expect(state()?.revisions[0]?.label).toContain('recreated')
  })

  it('keeps integers beyond 2^53 exact in watch events', async () => {
    const server = new FakeServer()
    server.put(configMap('x', {}))
    const { state } = await watchObject(server, createResourceInfo('configmaps', 'ConfigMap'), 'x')
    await waitUntil(() => server.watchers.size === 1)
    server.sendText('{"type":"MODIFIED","object":{"metadata":{"name":"x"},"size":9007199254740993}}\n')
    await expect.poll(() => state()?.object?.size).toBe(9007199254740993n)
  })

  it('waits for a missing object to be created', async () => {
    const server = new FakeServer()
    const { state } = await watchObject(server, createResourceInfo('configmaps', 'ConfigMap'), 'late')
    await waitUntil(() => state()?.status.phase === 'failed')
    await waitUntil(() => server.watchers.size === 1)
    server.put(configMap('late', {}))
    await waitUntil(() => state()?.status.phase === 'live')
  })

  it('recovers from an expired resourceVersion, a disconnect and a malformed event', async () => {
    const server = new FakeServer()
    server.put(configMap('x', { a: '1' }))
    const { state } = await watchObject(server, createResourceInfo('configmaps', 'ConfigMap'), 'x')
    const disruptions: readonly (() => void)[] = [
      () => server.send({ type: 'ERROR', object: { kind: 'Status', code: 410 } }),
      () => server.dropWatches(),
      () => server.sendText('{"type":\n'),
    ]
    for (const [round, disrupt] of disruptions.entries()) {
      await waitUntil(() => server.watchers.size === 1)
      const watchesBefore = server.watchRequests
      disrupt()
      await waitUntil(() => server.watchRequests > watchesBefore)
      server.put(configMap('x', { a: `after ${round}` }))
      await waitUntil(
        () =>
          JSON.stringify(state()?.object?.data) === `{"a":"after ${round}"}` &&
          state()?.status.phase === 'live',
      )
    }
  })

  it('reports stale data while the server is unresponsive', async () => {
    const server = new FakeServer()
    server.put(configMap('x', { a: '1' }))
    const { state } = await watchObject(server, createResourceInfo('configmaps', 'ConfigMap'), 'x')
    await waitUntil(() => server.watchers.size === 1)
    server.isUnresponsive = true
    await expect.poll(() => state()?.status.phase, { interval: 50 }).toBe('stale')
    expect(state()?.object?.data).toEqual({ a: '1' })
    server.isUnresponsive = false
    await waitUntil(() => state()?.status.phase === 'live')
  }, 30_000)

  it('stops the watch on close and keeps the history', async () => {
    const server = new FakeServer()
    server.put(configMap('x', { a: '1' }))
    const { close, subscribe } = await watchObject(server, createResourceInfo('configmaps', 'ConfigMap'), 'x')
    await waitUntil(() => server.watchers.size === 1)
    close()
    await waitUntil(() => server.watchers.size === 0)
    server.put(configMap('x', { a: '2' }))
    const reopened = subscribe()
    await waitUntil(() => reopened.state()?.revisions.length === 2)
  })

  it('reads the object only once for two subscribers', async () => {
    const server = new FakeServer()
    server.put(configMap('x', {}))
    const { state, subscribe } = await watchObject(server, createResourceInfo('configmaps', 'ConfigMap'), 'x')
    const other = subscribe()
    await waitUntil(() => state()?.status.phase === 'live' && other.state()?.status.phase === 'live')
    expect(server.requests.filter(request => request.startsWith('read'))).toHaveLength(1)
  })
})

describe('unsupported or forbidden access', () => {
  it('fails for a create-only kind without sending a request', async () => {
    const server = new FakeServer()
    const { state } = await watchObject(
      server,
      createResourceInfo('tokenreviews', 'TokenReview', ['create']),
      'x',
    )
    await waitUntil(() => state()?.status.phase === 'failed')
    expect(state()?.status).toMatchObject({
      error: { message: expect.stringContaining('only the create verb') },
    })
    expect(server.requests).toEqual([])
  })

  it('reports a forbidden object without retrying in a tight loop', async () => {
    const server = new FakeServer()
    server.errorStatus = () => 403
    const { state } = await watchObject(server, createResourceInfo('configmaps', 'ConfigMap'), 'x')
    await waitUntil(() => state()?.status.phase === 'failed')
    expect(state()?.status).toMatchObject({ error: { kind: 'denied' } })
    await new Promise(resolve => setTimeout(resolve, 700))
    expect(server.requests).toHaveLength(1)
  })

  it.each<[string, FakeServer['errorStatus']]>([
    ['watch', (_path, isWatch) => (isWatch ? 403 : null)],
    ['list and watch', path => (path.endsWith('/x') ? null : 403)],
  ])('falls back to polling if the user cannot %s', async (_verbs, errorStatus) => {
    const server = new FakeServer()
    server.put(configMap('x', { a: '1' }))
    server.errorStatus = errorStatus
    const { state, service, ref } = await watchObject(
      server,
      createResourceInfo('configmaps', 'ConfigMap'),
      'x',
    )
    await expect.poll(() => state()?.status).toEqual({ phase: 'live', isPolling: true })
    expect(service.getCached('c', ref)).toBeNull()
  })
})

describe('Secrets', () => {
  const secret: KubeObject = {
    apiVersion: 'v1',
    kind: 'Secret',
    metadata: {
      name: 's',
      namespace: 'shop',
      annotations: {
        'kubectl.kubernetes.io/last-applied-configuration': '{"data":{"key":"aHVudGVyMg=="}}',
        team: 'payments',
      },
    },
    data: { key: 'aHVudGVyMg==', binary: '/v8A' },
    stringData: { plain: 'hunter2' },
  }

  it('masks values in the object and its revisions, and reveals one key on request', async () => {
    const server = new FakeServer()
    server.put(secret)
    const { state, service, ref } = await watchObject(server, createResourceInfo('secrets', 'Secret'), 's')
    await waitUntil(() => state()?.status.phase === 'live')
    const { signal } = new AbortController()
    const revision = await service.handlers['objects.revision'](
      { context: 'c', ref, id: state()!.revisions[0]!.id },
      signal,
    )
    for (const payload of [state(), revision]) {
      expect(JSON.stringify(payload)).not.toMatch(/aHVudGVyMg|hunter2|\/v8A/)
    }
    expect(state()?.object).toMatchObject({
      metadata: { annotations: { team: 'payments' } },
      data: {
        key: expect.stringMatching(/^\(7 bytes, fingerprint/),
        binary: expect.stringMatching(/^\(3 bytes/),
      },
    })
    expect(await service.handlers['objects.reveal']({ context: 'c', ref, key: 'binary' }, signal)).toBe(
      '/v8A',
    )
    await expect(
      service.handlers['objects.reveal']({ context: 'c', ref, key: '__proto__' }, signal),
    ).rejects.toThrow('not found in secrets')
  })

  it('changes the mask when a value changes but its size does not', async () => {
    const server = new FakeServer()
    server.put(secret)
    const { state } = await watchObject(server, createResourceInfo('secrets', 'Secret'), 's')
    await waitUntil(() => server.watchers.size === 1)
    const before = (state()!.object!.data as Record<string, string>).key
    server.put({ ...secret, data: { key: 'aHVudGVyMw==' } })
    await waitUntil(() => state()?.revisions.length === 2)
    expect((state()!.object!.data as Record<string, string>).key).not.toBe(before)
  })
})

describe('rollout history', () => {
  it('lists owned ReplicaSets newest first, and returns their templates as Deployments', async () => {
    const server = new FakeServer()
    const owner = server.put({
      apiVersion: 'apps/v1',
      kind: 'Deployment',
      metadata: { name: 'web', namespace: 'shop' },
      spec: { selector: { matchLabels: { app: 'web' } } },
    })
    const replicaSet = (name: string, revision: string, uid: string): KubeObject => ({
      apiVersion: 'apps/v1',
      kind: 'ReplicaSet',
      metadata: {
        name,
        uid: name,
        annotations: { 'deployment.kubernetes.io/revision': revision },
        ownerReferences: [{ apiVersion: 'apps/v1', kind: 'Deployment', name: 'web', uid }],
      },
      spec: { template: { metadata: { labels: { app: 'web', 'pod-template-hash': 'x' } } } },
    })
    for (const item of [
      replicaSet('web-2', '2', owner.metadata.uid!),
      replicaSet('web-10', '10', owner.metadata.uid!),
      replicaSet('other', '1', 'z'),
    ])
      server.put(item)
    const { state, service, ref } = await watchObject(
      server,
      createResourceInfo('deployments', 'Deployment', undefined, 'apps'),
      'web',
      [createResourceInfo('replicasets', 'ReplicaSet', undefined, 'apps')],
    )
    await waitUntil(() => state()?.revisions.some(revision => revision.origin === 'stored') === true)
    const history = state()!.revisions.filter(revision => revision.origin === 'stored')
    expect(history.map(revision => revision.label)).toEqual([
      'ReplicaSet web-10, revision 10',
      'ReplicaSet web-2, revision 2',
    ])
    expect(
      await service.handlers['objects.revision'](
        { context: 'c', ref, id: history[0]!.id },
        new AbortController().signal,
      ),
    ).toMatchObject({ kind: 'Deployment', spec: { template: { metadata: { labels: { app: 'web' } } } } })
  })
})
