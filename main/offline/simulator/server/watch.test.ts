import { describe, expect, it } from 'vitest'
import { openWatch, tableMediaType } from '#test/support/simulator/client.ts'
import { pod, pods, setUpTestServer } from '#test/support/simulator/server.ts'
import { PackedObject } from '../store/index.ts'

const fixture = setUpTestServer()

const watchListQuery =
  'watch=1&sendInitialEvents=true&resourceVersionMatch=NotOlderThan&allowWatchBookmarks=true'

describe('watches', () => {
  it('send initial objects, an end bookmark, changes and periodic bookmarks', async () => {
    const watch = openWatch(fixture.socket, `/api/v1/namespaces/a/pods?${watchListQuery}`)
    await watch.waitForLines(3)
    expect(watch.lines.map(({ type }) => type)).toEqual(['ADDED', 'ADDED', 'BOOKMARK'])
    expect(watch.lines[2]?.object.metadata).toEqual({
      resourceVersion: '103',
      annotations: { 'k8s.io/initial-events-end': 'true' },
    })
    fixture.store.put(pods, pod('one', 'a', { status: { phase: 'Failed' } }))
    fixture.store.put(pods, pod('unwatched', 'b'))
    fixture.store.remove(pods, 'a', 'two')
    const changes = (await watch.waitForLines(5)).slice(3, 5)
    expect(
      changes.map(({ type, object }) => [type, object.metadata.name, object.metadata.resourceVersion]),
    ).toEqual([
      ['MODIFIED', 'one', '104'],
      ['DELETED', 'two', '106'],
    ])
    const periodicBookmark = (await watch.waitForLines(6))[5]
    expect([periodicBookmark?.type, periodicBookmark?.object.metadata]).toEqual([
      'BOOKMARK',
      { resourceVersion: '106' },
    ])
    watch.abort()
    await watch.ended
  })

  it('serve objects stored as JSON bytes, including with a selector and as a Table', async () => {
    const objects = ['first', 'second'].map(name => pod(name, 'packed', { status: { message: '"é"\n' } }))
    for (const object of objects) {
      const bytes = Buffer.from(JSON.stringify(object))
      fixture.store.loadPacked(pods, new PackedObject(`packed/${object.metadata.name}`, bytes))
    }
    const firstEvent = async (query: string, accept?: typeof tableMediaType) => {
      const watch = openWatch(
        fixture.socket,
        `/api/v1/namespaces/packed/pods?${watchListQuery}${query}`,
        accept,
      )
      const [event] = await watch.waitForLines(1)
      watch.abort()
      return event
    }
    expect(await firstEvent('')).toEqual({ type: 'ADDED', object: objects[0] })
    expect((await firstEvent('&fieldSelector=metadata.name=second'))?.object).toEqual(objects[1])
    expect((await firstEvent('', tableMediaType))?.object.rows?.[0]?.cells[0]).toBe('first')
  })

  it('include columns only in the first event, even if it is a bookmark', async () => {
    for (const [namespace, count] of [
      ['a', 3],
      ['empty', 1],
    ] as const) {
      const watch = openWatch(
        fixture.socket,
        `/api/v1/namespaces/${namespace}/pods?${watchListQuery}`,
        tableMediaType,
      )
      const lines = await watch.waitForLines(count)
      expect(lines.map(({ object }) => object.columnDefinitions !== null)).toEqual(
        lines.map((_, index) => index === 0),
      )
      const bookmark = lines[count - 1]?.object
      expect(bookmark?.rows?.[0]?.cells).toEqual([
        '',
        '0/0',
        '',
        '0',
        '<unknown>',
        '<none>',
        '<none>',
        '<none>',
        '<none>',
      ])
      expect(bookmark?.rows?.[0]?.object.metadata).toEqual({
        resourceVersion: '103',
        annotations: { 'k8s.io/initial-events-end': 'true' },
      })
      watch.abort()
      await watch.ended
    }
  })

  it('resume from a resource version, or end with a 410 Status if it is too old', async () => {
    const { version } = fixture.store
    fixture.store.put(pods, pod('four'))
    const resumed = openWatch(fixture.socket, `/api/v1/pods?watch=1&resourceVersion=${version}`)
    expect((await resumed.waitForLines(1))[0]).toMatchObject({
      type: 'ADDED',
      object: { metadata: { name: 'four' } },
    })
    resumed.abort()
    for (const accept of ['application/json', tableMediaType]) {
      const expired = openWatch(fixture.socket, '/api/v1/pods?watch=1&resourceVersion=50', accept)
      await expired.ended
      expect(expired.lines).toEqual([
        {
          type: 'ERROR',
          object: expect.objectContaining({
            kind: 'Status',
            code: 410,
            reason: 'Expired',
            message: 'too old resource version: 50 (103)',
          }),
        },
      ])
    }
    await resumed.ended
  })

  it('send ADDED and DELETED when an object starts or stops matching the selector', async () => {
    const watch = openWatch(fixture.socket, '/api/v1/pods?watch=1&resourceVersion=103&labelSelector=app%3Dx')
    fixture.store.put(pods, pod('one', 'a', {}, { app: 'x' }))
    fixture.store.put(pods, pod('one', 'a', { status: { phase: 'Failed' } }, { app: 'x' }))
    fixture.store.put(pods, pod('one', 'a', {}, { app: 'other' }))
    fixture.store.remove(pods, 'a', 'one')
    fixture.store.put(pods, pod('two', 'a', {}, { app: 'x' }))
    fixture.store.remove(pods, 'a', 'two')
    const lines = await watch.waitForLines(5)
    expect(
      lines.map(({ type, object }) => [
        type,
        object.metadata.name,
        object.metadata.labels?.app,
        object.metadata.resourceVersion,
      ]),
    ).toEqual([
      ['ADDED', 'one', 'x', '104'],
      ['MODIFIED', 'one', 'x', '105'],
      ['DELETED', 'one', 'x', '106'],
      ['ADDED', 'two', 'x', '108'],
      ['DELETED', 'two', 'x', '109'],
    ])
    watch.abort()
    await watch.ended
  })

  it('deliver changes made while the initial objects are being sent', async () => {
    for (let index = 0; index < 3000; index++) fixture.store.load(pods, pod(`pod-${index}`, 'many'))
    const watch = openWatch(fixture.socket, `/api/v1/namespaces/many/pods?${watchListQuery}`)
    await watch.waitForLines(1)
    fixture.store.put(pods, pod('late', 'many'))
    const lines = await watch.waitForLines(3002)
    const bookmarkIndex = lines.findIndex(({ type }) => type === 'BOOKMARK')
    const latePodIndex = lines.findIndex(({ object }) => object.metadata.name === 'late')
    expect(bookmarkIndex).toBe(3000)
    expect(latePodIndex).toBeGreaterThan(bookmarkIndex)
    watch.abort()
    await watch.ended
  })

  it('end on timeout or when the server closes', async () => {
    const timedWatch = openWatch(fixture.socket, '/api/v1/pods?watch=1&resourceVersion=103&timeoutSeconds=1')
    const untimedWatch = openWatch(fixture.socket, `/api/v1/pods?${watchListQuery}`)
    await timedWatch.ended
    await untimedWatch.waitForLines(1)
    expect(fixture.server.stats()).toEqual({ watches: 1 })
    await fixture.server.close()
    await untimedWatch.ended
  })
})
