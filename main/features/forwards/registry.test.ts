import { mkdtempSync, rmSync } from 'node:fs'
import { createServer } from 'node:net'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { createApi } from '#main/cluster/api/index.ts'
import type { OwnedSession } from '#main/cluster/session/index.ts'
import { createWatches } from '#main/cluster/watch/index.ts'
import { createSettings, type SettingsStore } from '#main/platform/settings/store.ts'
import { systemClock } from '#shared/async/index.ts'
import { defaultSettings, type Forward } from '#shared/ipc/index.ts'
import {
  createTestContext,
  openTestSession,
  sendJson,
  TestServer,
  waitForState,
} from '#test/support/session/index.ts'
import { ForwardRegistry } from './registry.ts'

const ref = { resource: { group: '', version: 'v1', resource: 'pods' }, namespace: 'a', name: 'web' }
// Local port 0 selects a free port.
const request = { ref, address: '127.0.0.1', ports: [{ requested: '80', local: 0 }] } as const
const pod = {
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: 'web', namespace: 'a', uid: '1', resourceVersion: '1' },
  spec: { containers: [{ name: 'main' }] },
  status: { phase: 'Running' },
}
const podResource = {
  name: 'pods',
  singularName: 'pod',
  namespaced: true,
  kind: 'Pod',
  verbs: ['get', 'list', 'watch'],
}
const pollOptions = { timeout: 10_000 }

let folder: string
let server: TestServer
let settings: SettingsStore
let session: OwnedSession
let registry: ForwardRegistry
/** Selects the requests that never get a response. Defaults to watches. */
let shouldHang: (url: string) => boolean
/** Opening the context blocks until this resolves. */
let contextOpened: Promise<void>
const unexpectedErrors: unknown[] = []

beforeEach(async () => {
  folder = mkdtempSync(path.join(tmpdir(), 'forwards-'))
  settings = createSettings(path.join(folder, 'settings.json'), { clock: systemClock })
  server = await new TestServer().listen()
  shouldHang = url => url.includes('watch=')
  contextOpened = Promise.resolve()
  server.handler = ({ url }, response) => {
    if (shouldHang(url)) return true
    if (url === '/api') return sendJson(response, 200, { kind: 'APIVersions', versions: ['v1'] })
    if (url === '/apis') return sendJson(response, 200, { kind: 'APIGroupList', groups: [] })
    if (url === '/api/v1') return sendJson(response, 200, { groupVersion: 'v1', resources: [podResource] })
    if (url.startsWith('/api/v1/namespaces/a/pods/web')) return sendJson(response, 200, pod)
    if (url.startsWith('/api/v1/namespaces/a/pods'))
      return sendJson(response, 200, {
        kind: 'PodList',
        apiVersion: 'v1',
        metadata: { resourceVersion: '1' },
        items: [pod],
      })
    return false
  }
  session = openTestSession(createTestContext(`http://127.0.0.1:${server.port}`), { settings })
  await waitForState(session, ({ userName }) => userName !== undefined)
  const api = createApi(session, { clock: systemClock })
  registry = new ForwardRegistry({
    contexts: {
      get: () => api,
      list: () => [api],
      open: async () => {
        await contextOpened
        return api
      },
    } as never,
    watches: createWatches({ clock: systemClock, random: () => 0.5, log: () => undefined }),
    settings,
    getContextEntry: () => null,
    clock: systemClock,
    onInternalError: error => unexpectedErrors.push(error),
  })
})
afterEach(async () => {
  registry.close()
  session.close()
  await server.close()
  rmSync(folder, { recursive: true, force: true })
  expect(unexpectedErrors.splice(0)).toEqual([])
})

const listForwards = (): readonly Forward[] => registry.list.get().forwards
const phases = (): readonly string[] => listForwards().map(({ phase }) => phase)
const portOf = ({ ports }: Forward): number => ports[0]?.local ?? 0

async function isPortFree(port: number): Promise<boolean> {
  const probe = createServer()
  const canListen = await new Promise<boolean>(resolve => {
    probe.once('error', () => resolve(false))
    probe.listen(port, '127.0.0.1', () => resolve(true))
  })
  await new Promise(resolve => probe.close(resolve))
  return canListen
}

async function createStoppedForward(): Promise<Forward> {
  const started = await registry.start(session.context, request)
  registry.stop(started.id)
  return started
}

it('writes and reads the requested port under the stored key "asked"', async () => {
  const local = portOf(await createStoppedForward())
  const [saved] = settings.value.get().forwards
  expect(saved?.ports).toEqual([{ asked: '80', local, remote: 80, scheme: expect.any(String) }])
  // A new ID has no state in memory, so the forward is read from the settings.
  settings.change({ forwards: [{ ...saved!, id: 'restored' }] })
  await expect
    .poll(listForwards, pollOptions)
    .toMatchObject([{ id: 'restored', ports: [{ requested: '80' }] }])
})

describe('a running forward', () => {
  it('stays listed and can be stopped after the settings are reset', async () => {
    const { id, ...started } = await registry.start(session.context, request)
    settings.change(defaultSettings)
    await expect.poll(() => listForwards().map(forward => forward.id), pollOptions).toEqual([id])
    registry.stop(id)
    expect(listForwards()).toEqual([])
    expect(settings.value.get().forwards).toEqual([])
    await expect.poll(() => isPortFree(portOf({ id, ...started })), pollOptions).toBe(true)
  })

  it('stays saved when the limit evicts the oldest stopped forward', async () => {
    const first = await registry.start(session.context, request)
    const [saved] = settings.value.get().forwards
    const others = Array.from({ length: 199 }, (_, index) => ({ ...saved!, id: `other-${index}` }))
    settings.change({ forwards: [saved!, ...others] })
    const last = await registry.start(session.context, request)
    const ids = settings.value.get().forwards.map(({ id }) => id)
    expect([ids.length, ids[0], ids[1], ids.at(-1)]).toEqual([200, first.id, 'other-1', last.id])
  })

  it('can be stopped while its Pods are still loading', async () => {
    const { id, phase, startedAt, ports } = await registry.start(session.context, request)
    expect([phase, startedAt > 0]).toEqual(['starting', true])
    expect(await isPortFree(ports[0]?.local ?? 0)).toBe(false)
    registry.stop(id)
    expect(phases()).toEqual(['stopped'])
    await expect.poll(() => isPortFree(ports[0]?.local ?? 0), pollOptions).toBe(true)
  })
})

describe('while a forward starts', () => {
  const cases = [
    ['stop', 'opens its context'],
    ['remove', 'opens its context'],
    ['stop', 'reads its target'],
    ['remove', 'reads its target'],
  ] as const

  it.each(cases)('%s() cancels a forward while it %s', async (method, stage) => {
    const { id, ...rest } = await createStoppedForward()
    const opened = Promise.withResolvers<void>()
    if (stage === 'opens its context') contextOpened = opened.promise
    else shouldHang = () => true
    const requestsBefore = server.requests.length
    const starting = registry.restart(id)
    expect(phases()).toEqual(['starting'])
    if (stage === 'reads its target')
      await expect.poll(() => server.requests.length, pollOptions).toBeGreaterThan(requestsBefore)
    registry[method](id)
    await expect(starting).rejects.toMatchObject({ body: { kind: 'cancelled' } })
    opened.resolve()
    expect(phases()).toEqual(method === 'stop' ? ['stopped'] : [])
    expect(await isPortFree(portOf({ id, ...rest }))).toBe(true)
    expect(settings.value.get().forwards).toHaveLength(method === 'stop' ? 1 : 0)
  })

  it('ignores a duplicate start, but starts again after a stop', async () => {
    const { id } = await createStoppedForward()
    const opened = Promise.withResolvers<void>()
    contextOpened = opened.promise
    const first = registry.restart(id)
    await registry.restart(id)
    registry.stop(id)
    const second = registry.restart(id)
    opened.resolve()
    await expect(first).rejects.toMatchObject({ body: { kind: 'cancelled' } })
    await second
    expect(await isPortFree(portOf(listForwards()[0]!))).toBe(false)
  })
})
