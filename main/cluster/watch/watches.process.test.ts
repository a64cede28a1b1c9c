import { afterEach, beforeEach, describe, expect, test } from 'vitest'
import { type Clock, systemClock } from '#shared/async/index.ts'
import type { SourcePhase } from '#shared/ipc/index.ts'
import { pods, ScriptedServer, sendFailure, TestApi, TestSession } from '#test/support/watch/index.ts'
import { createWatches, type ObjectWatch, type Watches } from './index.ts'

const target = { resource: pods, namespace: '', labelSelector: '', fieldSelector: '' }

let server: ScriptedServer
let session: TestSession
let api: TestApi
let watches: Watches
let phases: SourcePhase[]
let openWatches: ObjectWatch[]
let logLines: string[]

beforeEach(async () => {
  server = new ScriptedServer()
  session = new TestSession(await server.start())
  api = new TestApi(session)
  logLines = []
  watches = createWatches({
    clock: systemClock,
    random: () => 0.5,
    log: (level, message) => logLines.push(`${level} ${message}`),
  })
  phases = []
  openWatches = []
  for (const name of ['a', 'b', 'c']) server.put(`shop/${name}`)
})

afterEach(async () => {
  for (const watch of openWatches) watch.release()
  expect(watches.openCount).toBe(0)
  await eventually(() => expect(server.streams.size).toBe(0))
  api.close()
  await server.stop()
  expect(session.resumeCount.listenerCount + session.state.listenerCount + api.discovery.listenerCount).toBe(
    0,
  )
  expect(logLines.filter(line => line.startsWith('error'))).toEqual([])
})

function openWatch(format: 'objects' | 'metadata' = 'metadata'): ObjectWatch {
  const watch = watches.objects(api, target, format)
  openWatches.push(watch)
  phases.push(watch.phase.get())
  watch.phase.subscribe(phase => phases.push(phase))
  return watch
}

async function eventually(check: () => void): Promise<void> {
  const deadline = Date.now() + 30_000
  for (;;) {
    try {
      check()
      return
    } catch (error) {
      if (Date.now() > deadline) throw error
      await new Promise(resolve => setTimeout(resolve, 10))
    }
  }
}

/** Waits until the watch is live and has the same objects as the server. */
const waitUntilLive = (watch: ObjectWatch) =>
  eventually(() => {
    expect(watch.phase.get().phase).toBe('live')
    expect([...watch.objects.keys()].sort()).toEqual(server.names)
  })
const phaseSequence = () =>
  phases.map(({ phase }) => phase).filter((phase, index, all) => phase !== all[index - 1])
const countLists = () => server.requests.filter(({ query }) => query.get('watch') === null).length
const countStreamingLists = () =>
  server.requests.filter(({ query }) => query.get('sendInitialEvents') === 'true').length

describe('initial sync', () => {
  test('lists and watches with a single streaming request', async () => {
    const watch = openWatch()
    await waitUntilLive(watch)
    server.put('shop/d')
    server.remove('shop/a')
    await waitUntilLive(watch)
    expect(server.requests).toHaveLength(1)
    expect(phaseSequence()).toEqual(['waiting', 'loading', 'live'])
  })

  test('paginates and then watches if streaming lists are unsupported', async () => {
    server.supportsStreamingList = false
    for (let index = 0; index < 1200; index++) server.put(`shop/p${index}`)
    const watch = openWatch()
    await waitUntilLive(watch)
    server.put('shop/later')
    await waitUntilLive(watch)
    expect(countLists()).toBe(3)
    expect(phases).toContainEqual({ phase: 'loading', received: 500, total: 1203 })
  })

  test('falls back when the server ignores sendInitialEvents', async () => {
    server.intercept = ({ query }, response) => {
      if (query.get('sendInitialEvents') !== 'true') return false
      response.writeHead(200).flushHeaders()
      return true
    }
    const watch = openWatch()
    await waitUntilLive(watch)
    expect(countLists()).toBe(1)
  })

  test.each(['ADDED', 'MODIFIED'])('falls back when %s events keep coming without a bookmark', async type => {
    const event = JSON.stringify({ type, object: { metadata: { namespace: 'shop', name: 'a' } } })
    server.intercept = ({ query }, response) => {
      if (!query.has('sendInitialEvents')) return false
      const timer = setInterval(() => response.write(`${event}\n`), 20)
      response.on('close', () => clearInterval(timer))
      return true
    }
    const watch = openWatch()
    await eventually(() => expect(watch.phase.get()).toEqual({ phase: 'live', fallback: 'listWatch' }))
    expect(watch.objects.size).toBe(3)
  })

  test('becomes stale and reconnects if the stream stalls in the middle of an event', async () => {
    const watch = openWatch()
    await waitUntilLive(watch)
    server.sendRaw('{"type":"MODIF')
    await eventually(() => expect(phaseSequence().slice(-2)).toEqual(['stale', 'live']))
  })

  test('polls a kind that does not support watch', async () => {
    api = new TestApi(session, [{ ...pods, verbs: ['list'] }])
    const watch = openWatch()
    await waitUntilLive(watch)
    expect(server.requests.every(({ query }) => query.get('watch') === null)).toBe(true)
  })

  test('fails for a kind that supports neither list nor watch', () => {
    api = new TestApi(session, [{ ...pods, verbs: ['create'] }])
    const watch = openWatch()
    return eventually(() =>
      expect(watch.phase.get()).toMatchObject({
        phase: 'failed',
        error: { message: expect.stringContaining('does not support list or watch for pods') },
      }),
    )
  })

  test('sends no requests until the session is ready', async () => {
    session.setPhase('connecting')
    const watch = openWatch()
    await new Promise(resolve => setTimeout(resolve, 50))
    expect(server.requests).toHaveLength(0)
    expect(watch.phase.get()).toEqual({ phase: 'waiting' })
    session.setPhase('ready')
    await waitUntilLive(watch)
    expect(server.requests).toHaveLength(1)
  })

  test('shares one stream between equal targets until the last release', async () => {
    const first = openWatch()
    const second = openWatch()
    await waitUntilLive(first)
    expect(server.streams.size).toBe(1)
    first.release()
    server.put('shop/d')
    await waitUntilLive(second)
    second.release()
    await eventually(() => expect(server.streams.size).toBe(0))
  })
})

describe('content', () => {
  test('strips managedFields and last-applied-configuration from metadata, and sets the kind', async () => {
    const watch = openWatch('metadata')
    await waitUntilLive(watch)
    const object = watch.objects.get('shop/a')!
    expect(object.metadata.managedFields).toBeUndefined()
    expect(object.metadata.annotations).toEqual({ kept: 'yes' })
    expect(object.kind).toBe('Pod')
  })

  test('sets kind and apiVersion on list items', async () => {
    server.supportsStreamingList = false
    const watch = openWatch('objects')
    await waitUntilLive(watch)
    expect(watch.objects.get('shop/a')).toMatchObject({ kind: 'Pod', apiVersion: 'v1' })
    expect(watch.objects.get('shop/a')?.metadata.managedFields).toHaveLength(1)
  })

  test('advances the version on a bookmark without adding an object', async () => {
    const watch = openWatch()
    await waitUntilLive(watch)
    server.version = 5000
    server.bookmark()
    await new Promise(resolve => setTimeout(resolve, 50))
    expect(watch.objects.size).toBe(3)
    server.endStreams()
    await eventually(() => expect(server.requests.at(-1)?.query.get('resourceVersion')).toBe('5000'))
  })
})

describe('recovery', () => {
  test('stays live and resumes when the server closes the watch', async () => {
    const watch = openWatch()
    await waitUntilLive(watch)
    await new Promise(resolve => setTimeout(resolve, 1100))
    server.endStreams()
    server.put('shop/d')
    await waitUntilLive(watch)
    expect(phaseSequence()).toEqual(['waiting', 'loading', 'live'])
    expect(countStreamingLists()).toBe(1)
  })

  test('reconnects after a disconnect without missing events', async () => {
    const watch = openWatch()
    await waitUntilLive(watch)
    server.dropConnections()
    server.put('shop/d')
    server.remove('shop/b')
    await waitUntilLive(watch)
    expect(phaseSequence()).toEqual(['waiting', 'loading', 'live'])
  })

  test('keeps stale rows while the server is unreachable', async () => {
    const watch = openWatch()
    await waitUntilLive(watch)
    server.intercept = (_, response) => {
      response.destroy()
      return true
    }
    const disconnectedAt = Date.now()
    server.dropConnections()
    await eventually(() => expect(watch.phase.get().phase).toBe('stale'))
    expect(watch.phase.get()).toMatchObject({ reason: { kind: 'unreachable' } })
    const phase = watch.phase.get() as SourcePhase & { phase: 'stale' }
    expect(phase.since).toBeGreaterThanOrEqual(disconnectedAt)
    expect(watch.objects.size).toBe(3)
    server.put('shop/d')
    server.intercept = null
    await waitUntilLive(watch)
  })

  test.each(['410 ERROR event', '410 response'])('relists and keeps the rows after a %s', async variant => {
    const watch = openWatch()
    await waitUntilLive(watch)
    let minSize = 3
    watch.subscribe(() => {
      minSize = Math.min(minSize, watch.objects.size)
    })
    server.put('shop/d')
    server.compact()
    if (variant === '410 ERROR event') server.sendError(410, 'Expired')
    else server.endStreams()
    await eventually(() => expect(countStreamingLists()).toBe(2))
    await waitUntilLive(watch)
    expect(minSize).toBeGreaterThanOrEqual(3)
    expect(phaseSequence()).toEqual(['waiting', 'loading', 'live', 'relisting', 'live'])
  })

  test('backs off on repeated 410 errors', async () => {
    const watch = openWatch()
    await waitUntilLive(watch)
    const requestsBefore = server.requests.length
    const interval = setInterval(() => server.sendError(410, 'Expired'), 5)
    await new Promise(resolve => setTimeout(resolve, 2000))
    clearInterval(interval)
    expect(server.requests.length - requestsBefore).toBeLessThan(8)
    await waitUntilLive(watch)
  })

  test('restarts pagination after a 410', async () => {
    server.supportsStreamingList = false
    for (let index = 0; index < 1200; index++) server.put(`shop/p${index}`)
    let secondPageRequests = 0
    server.intercept = ({ query }, response) => {
      if (query.get('continue') !== '500' || secondPageRequests++ > 0) return false
      sendFailure(response, 410, 'Expired')
      return true
    }
    const watch = openWatch()
    await waitUntilLive(watch)
    expect(secondPageRequests).toBe(2)
    expect(countLists()).toBe(5)
  })

  test('retries the version check and relists after a restore from backup', async () => {
    const watch = openWatch()
    await waitUntilLive(watch)
    let checkCount = 0
    server.intercept = ({ query }, response) => {
      if (query.get('resourceVersionMatch') !== 'NotOlderThan' || query.has('watch')) return false
      if (++checkCount < 3) sendFailure(response, 503, 'ServiceUnavailable')
      else sendFailure(response, 504, 'Too large resource version')
      return true
    }
    server.restoreWithout('shop/b')
    await waitUntilLive(watch)
    expect(checkCount).toBe(3)
  })

  test('waits for a login after a 401', async () => {
    const watch = openWatch()
    await waitUntilLive(watch)
    server.intercept = (_, response) => {
      sendFailure(response, 401, 'Unauthorized')
      return true
    }
    server.endStreams()
    await eventually(() => expect(watch.phase.get()).toMatchObject({ phase: 'loginNeeded' }))
    const requestsBefore = server.requests.length
    await new Promise(resolve => setTimeout(resolve, 400))
    expect(server.requests.length).toBe(requestsBefore)
    server.intercept = null
    server.put('shop/d')
    session.setPhase('ready')
    await waitUntilLive(watch)
  })

  test('reports readable namespaces after a 403', async () => {
    session.namespaces.set(['shop', 'web', 'bank'])
    api.readableNamespaces = ['shop', 'web']
    server.intercept = (_, response) => {
      sendFailure(response, 403, 'Forbidden')
      return true
    }
    const watch = openWatch()
    await eventually(() =>
      expect(watch.phase.get()).toMatchObject({
        phase: 'denied',
        error: { kind: 'denied', status: 403 },
        readableNamespaces: ['shop', 'web'],
      }),
    )
    // A newly configured namespace is added without another cluster-wide request.
    api.readableNamespaces = ['shop', 'web', 'lab']
    session.namespaces.set(['shop', 'web', 'bank', 'lab'])
    await eventually(() =>
      expect(watch.phase.get()).toMatchObject({ readableNamespaces: ['shop', 'web', 'lab'] }),
    )
    expect(server.requests).toHaveLength(2)
    server.intercept = null
    session.wake()
    await waitUntilLive(watch)
  })

  test('lists objects when only watch is forbidden', async () => {
    server.intercept = ({ query }, response) => {
      if (query.get('watch') === null) return false
      sendFailure(response, 403, 'Forbidden')
      return true
    }
    const watch = openWatch()
    await waitUntilLive(watch)
  })

  test('reports a removed kind after a 404 until discovery has it again', async () => {
    const watch = openWatch()
    await waitUntilLive(watch)
    server.intercept = (_, response) => {
      sendFailure(response, 404, 'NotFound')
      return true
    }
    server.endStreams()
    await eventually(() => expect(watch.phase.get()).toMatchObject({ phase: 'kindNotFound' }))
    expect(watch.objects.size).toBe(0)
    const discovery = api.discovery.get()
    api.discovery.set({ ...discovery, resources: [] })
    await eventually(() => expect(watch.phase.get()).toMatchObject({ phase: 'kindNotFound' }))
    server.intercept = null
    api.discovery.set(discovery)
    await waitUntilLive(watch)
  })

  test('honors Retry-After on a 429', async () => {
    const watch = openWatch()
    await waitUntilLive(watch)
    const requestTimes: number[] = []
    server.intercept = (_, response) => {
      requestTimes.push(Date.now())
      if (requestTimes.length > 1) return false
      response.setHeader('retry-after', '1')
      sendFailure(response, 429, 'TooManyRequests')
      return true
    }
    server.endStreams()
    await eventually(() => expect(watch.phase.get()).toMatchObject({ phase: 'stale' }))
    expect(watch.phase.get()).toMatchObject({ reason: { kind: 'throttled' }, retryAt: expect.any(Number) })
    await waitUntilLive(watch)
    expect(requestTimes[1]! - requestTimes[0]!).toBeGreaterThanOrEqual(990)
  })

  test.each(['{"type":"ADDED","obj\n', 'null\n', '{"type":"UNKNOWN","object":{}}\n'])(
    'relists with a reason after the malformed line %j',
    async line => {
      const watch = openWatch()
      await waitUntilLive(watch)
      server.sendRaw(line)
      await eventually(() => expect(countStreamingLists()).toBe(2))
      await waitUntilLive(watch)
      expect(phases).toContainEqual(
        expect.objectContaining({
          phase: 'relisting',
          reason: expect.objectContaining({ kind: 'serverFault' }),
        }),
      )
    },
  )

  test('reports persistent 500 errors and also tries pagination', async () => {
    server.intercept = (_, response) => {
      sendFailure(response, 500, 'InternalError')
      return true
    }
    const watch = openWatch()
    await eventually(() => expect(countLists()).toBeGreaterThan(0))
    expect(watch.phase.get()).toMatchObject({ phase: 'failed', error: { kind: 'serverFault' } })
    server.intercept = null
    await waitUntilLive(watch)
  })

  test('retries immediately on wake', async () => {
    // Timers scheduled while this is set never fire, so only a wake can resume the watch.
    let areTimersFrozen = false
    const clock: Clock = {
      ...systemClock,
      after: (milliseconds, run) => systemClock.after(milliseconds + (areTimersFrozen ? 1_000_000 : 0), run),
    }
    watches = createWatches({ clock, random: () => 0.5, log: (_level, message) => logLines.push(message) })
    const watch = openWatch()
    await waitUntilLive(watch)
    areTimersFrozen = true
    server.intercept = (_, response) => {
      response.destroy()
      return true
    }
    server.dropConnections()
    await new Promise(resolve => setTimeout(resolve, 300))
    const { length: requestCount } = server.requests
    await new Promise(resolve => setTimeout(resolve, 300))
    expect(server.requests).toHaveLength(requestCount)
    areTimersFrozen = false
    server.intercept = null
    session.wake()
    await waitUntilLive(watch)
  })

  test('becomes stale when the server is silent, then recovers', async () => {
    const watch = openWatch()
    await waitUntilLive(watch)
    const stalledAt = Date.now()
    server.isStalled = true
    server.put('shop/d')
    await eventually(() => expect(watch.phase.get().phase).toBe('stale'))
    expect((watch.phase.get() as { since: number }).since).toBeLessThanOrEqual(stalledAt)
    server.isStalled = false
    await waitUntilLive(watch)
  })

  test('relists if the stream stalls and its resourceVersion has expired', async () => {
    const watch = openWatch()
    await waitUntilLive(watch)
    server.streams.clear()
    server.put('shop/d')
    server.compact()
    await waitUntilLive(watch)
  })

  test('recovers from a stalled stream on a healthy server without missing events', async () => {
    const watch = openWatch()
    await waitUntilLive(watch)
    // The server forgets the stream; the connection stays open and silent.
    server.streams.clear()
    server.put('shop/d')
    server.remove('shop/a')
    await waitUntilLive(watch)
    expect(phaseSequence()).toEqual(['waiting', 'loading', 'live'])
  })
})
