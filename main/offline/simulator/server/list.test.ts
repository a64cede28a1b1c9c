import { describe, expect, it } from 'vitest'
import type { KubeObject } from '#shared/kube/index.ts'
import { getJson, openWatch, sendRequest, tableMediaType } from '#test/support/simulator/client.ts'
import { type List, namesOf, pod, pods, setUpTestServer } from '#test/support/simulator/server.ts'

const fixture = setUpTestServer()

describe('list endpoint', () => {
  it('omits apiVersion and kind from built-in items', async () => {
    const list = await getJson<List>(fixture.socket, '/api/v1/pods')
    expect(list).toMatchObject({ kind: 'PodList', apiVersion: 'v1', metadata: { resourceVersion: '103' } })
    expect(list.items[0]).not.toHaveProperty('kind')
    expect(namesOf(list)).toEqual(['one', 'two', 'three'])
    expect(namesOf(await getJson<List>(fixture.socket, '/api/v1/namespaces/b/pods'))).toEqual(['three'])
  })

  it('paginates at the resource version of the first page', async () => {
    const first = await getJson<List>(fixture.socket, '/api/v1/pods?limit=1')
    expect([namesOf(first), first.metadata.remainingItemCount]).toEqual([['one'], 2])
    fixture.store.put(pods, pod('added'))
    fixture.store.remove(pods, 'a', 'two')
    const second = await getJson<List>(
      fixture.socket,
      `/api/v1/pods?limit=1&continue=${first.metadata.continue}`,
    )
    const third = await getJson<List>(
      fixture.socket,
      `/api/v1/pods?limit=1&continue=${second.metadata.continue}`,
    )
    expect([namesOf(second), namesOf(third)]).toEqual([['two'], ['three']])
    expect(third.metadata).toEqual({ resourceVersion: first.metadata.resourceVersion })
  })

  it('returns 410 with a new token when the continue token has expired', async () => {
    const first = await getJson<List>(fixture.socket, '/api/v1/pods?limit=1')
    fixture.store.put(pods, pod('zoo', 'z'))
    fixture.store.compact()
    const expired = await sendRequest(
      fixture.socket,
      `/api/v1/pods?limit=1&continue=${first.metadata.continue}`,
    )
    const status = JSON.parse(expired.text) as {
      readonly reason: string
      readonly metadata: { readonly continue: string }
    }
    expect([expired.status, status.reason]).toEqual([410, 'Expired'])
    const rest = await getJson<List>(fixture.socket, `/api/v1/pods?continue=${status.metadata.continue}`)
    expect(namesOf(rest)).toEqual(['two', 'three', 'zoo'])
  })

  it('omits remainingItemCount when a selector is set', async () => {
    fixture.store.put(pods, pod('four', 'a', {}, { app: 'x' }))
    fixture.store.put(pods, pod('five', 'a', {}, { app: 'x' }))
    const page = await getJson<List>(fixture.socket, '/api/v1/pods?limit=1&labelSelector=app%3Dx')
    expect(page.metadata.continue).toBeDefined()
    expect(page.metadata.remainingItemCount).toBeUndefined()
  })

  it('serves an exact resource version, or 410 if it is too old', async () => {
    const { version } = fixture.store
    fixture.store.put(pods, pod('later'))
    const exact = await getJson<List>(
      fixture.socket,
      `/api/v1/pods?resourceVersion=${version}&resourceVersionMatch=Exact`,
    )
    expect(namesOf(exact)).toEqual(['one', 'two', 'three'])
    const old = await sendRequest(fixture.socket, '/api/v1/pods?resourceVersion=5&resourceVersionMatch=Exact')
    expect(old.status).toBe(410)
  })

  it('supports metadata-only and Table responses with includeObject', async () => {
    const metadata = await getJson<List>(fixture.socket, '/api/v1/pods?limit=1', {
      accept: 'application/json;as=PartialObjectMetadataList;v=v1;g=meta.k8s.io',
    })
    expect(metadata.kind).toBe('PartialObjectMetadataList')
    expect(Object.keys(metadata.items[0] ?? {})).toEqual(['kind', 'apiVersion', 'metadata'])
    for (const [include, expected] of [
      ['None', null],
      ['Metadata', 'PartialObjectMetadata'],
      ['Object', 'Pod'],
      ['', 'PartialObjectMetadata'],
    ] as const) {
      const table = await getJson<{
        readonly rows: readonly { readonly cells: readonly unknown[]; readonly object: KubeObject | null }[]
      }>(fixture.socket, `/api/v1/pods?includeObject=${include}`, { accept: tableMediaType })
      expect(table.rows[0]?.object?.kind ?? null, include).toBe(expected)
      expect(table.rows[0]?.cells.slice(0, 3)).toEqual(['one', '0/1', 'Running'])
    }
  })

  it('gzips a large response if the client accepts gzip', async () => {
    for (let index = 0; index < 2000; index++)
      fixture.store.put(pods, pod(`pod-${index}`, 'many', { filler: 'x'.repeat(100) }))
    const uncompressed = await sendRequest(fixture.socket, '/api/v1/namespaces/many/pods')
    const zipped = await sendRequest(fixture.socket, '/api/v1/namespaces/many/pods', {
      headers: { 'accept-encoding': 'gzip' },
    })
    expect([uncompressed.headers['content-encoding'], zipped.headers['content-encoding']]).toEqual([
      undefined,
      'gzip',
    ])
    expect(zipped.text).toBe(uncompressed.text)
    expect((JSON.parse(uncompressed.text) as List).items.length).toBe(2000)
    expect(
      (await sendRequest(fixture.socket, '/api/v1/pods?limit=1', { headers: { 'accept-encoding': 'gzip' } }))
        .headers['content-encoding'],
    ).toBeUndefined()
  })

  it('keeps serving after a client aborts a large list request', async () => {
    for (let index = 0; index < 5000; index++)
      fixture.store.put(pods, pod(`pod-${index}`, 'many', { filler: 'x'.repeat(500) }))
    const listRequest = openWatch(fixture.socket, '/api/v1/pods')
    listRequest.abort()
    await listRequest.ended
    expect((await sendRequest(fixture.socket, '/healthz')).text).toBe('ok')
  })
})

describe('selectors', () => {
  it.each([
    ['labelSelector=app', ['x', 'y']],
    ['labelSelector=app in (one,two)', ['x', 'y']],
    ['labelSelector=app!=one', ['y', 'z']],
    ['labelSelector=!app', ['z']],
    ['fieldSelector=metadata.name=y', ['y']],
    ['fieldSelector=status.phase!=Running', ['y']],
    ['fieldSelector=spec.nodeName=n1,status.phase=Running', ['x']],
    ['fieldSelector=spec.nodeName=', ['y', 'z']],
  ])('filters Pods by %s', async (query, expected) => {
    fixture.store.put(pods, pod('x', 's', { spec: { nodeName: 'n1' } }, { app: 'one' }))
    fixture.store.put(pods, pod('y', 's', { status: { phase: 'Pending' } }, { app: 'two' }))
    fixture.store.put(pods, pod('z', 's'))
    const list = await getJson<List>(fixture.socket, `/api/v1/namespaces/s/pods?${encodeURI(query)}`)
    expect(namesOf(list)).toEqual(expected)
  })

  it('filters Events by involved object, reason, type and source', async () => {
    const event = (name: string, podName: string, reason: string): KubeObject => ({
      apiVersion: 'v1',
      kind: 'Event',
      metadata: { name, namespace: 'a' },
      involvedObject: { kind: 'Pod', name: podName, uid: podName },
      reason,
      type: 'Warning',
      source: { component: 'kubelet' },
    })
    fixture.store.put({ group: '', resource: 'events' }, event('e1', 'one', 'BackOff'))
    fixture.store.put({ group: '', resource: 'events' }, event('e2', 'two', 'Failed'))
    for (const [query, expected] of [
      ['involvedObject.name=one', ['e1']],
      ['reason=Failed,type=Warning', ['e2']],
      ['source=kubelet', ['e1', 'e2']],
      ['involvedObject.uid=two,involvedObject.kind=Pod', ['e2']],
    ] as const)
      expect(
        namesOf(await getJson<List>(fixture.socket, `/api/v1/events?fieldSelector=${query}`)),
        query,
      ).toEqual(expected)
  })
})
