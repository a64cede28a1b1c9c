import { mkdtempSync, rmSync } from 'node:fs'
import type { ServerResponse } from 'node:http'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { createApi } from '#main/cluster/api/index.ts'
import { TimeSlicer } from '#main/cluster/watch/index.ts'
import { createSettings } from '#main/platform/settings/store.ts'
import { systemClock } from '#shared/async/index.ts'
import type { LogOptions } from '#shared/ipc/index.ts'
import type { KubeObject } from '#shared/kube/index.ts'
import { createTestContext, openTestSession, sendJson, TestServer } from '#test/support/session/index.ts'
import { LogSources } from './logSources.ts'
import { type PodRecord, toPodRecord } from './pods.ts'

const runningStatus = { state: { running: {} }, restartCount: 0 }

function pod(
  name: string,
  overrides: {
    readonly containers?: readonly string[]
    readonly spec?: object
    readonly status?: object
  } = {},
): KubeObject {
  const containers = overrides.containers ?? ['app']
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name, namespace: 'a', uid: `uid-${name}`, creationTimestamp: '2026-01-01T00:00:00Z' },
    spec: { containers: containers.map(container => ({ name: container })), ...overrides.spec },
    status: {
      phase: 'Running',
      containerStatuses: containers.map(container => ({ name: container, ...runningStatus })),
      ...overrides.status,
    },
  }
}

const defaultOptions: LogOptions = {
  containers: null,
  isAll: false,
  follow: true,
  tail: 10,
  sinceSeconds: null,
  previous: false,
}

let folder: string
let server: TestServer
let sources: LogSources
let closeAll: () => void
const lines: [number, string][] = []
const notices: string[] = []
/** Initial log content by Pod name. */
const logs = new Map<string, string>()
const openResponses = new Set<ServerResponse>()

beforeEach(async () => {
  folder = mkdtempSync(path.join(tmpdir(), 'sources-'))
  server = await new TestServer().listen()
  server.handler = ({ url }, response) => {
    const [, name] = /\/pods\/([^/]+)\/log\?/.exec(url) ?? []
    if (name === undefined) return false
    if (name === 'gone')
      return sendJson(response, 404, { kind: 'Status', message: 'pods "gone" not found', code: 404 })
    response.writeHead(200)
    response.flushHeaders()
    const since = new URL(url, 'http://x').searchParams.get('sinceTime') ?? ''
    // Timestamps in the same format sort lexicographically.
    for (const line of logs.get(name)?.match(/.+\n/g) ?? []) if (line >= since) response.write(line)
    if (!url.includes('follow=true')) response.end()
    else {
      openResponses.add(response)
      response.on('close', () => openResponses.delete(response))
    }
    return true
  }
  lines.length = 0
  notices.length = 0
  logs.clear()
})
afterEach(async () => {
  closeAll()
  await server.close()
  rmSync(folder, { recursive: true, force: true })
})

function createSources(overrides: Partial<LogOptions> = {}): void {
  const settings = createSettings(path.join(folder, 'settings.json'), { clock: systemClock })
  const session = openTestSession(createTestContext(`http://127.0.0.1:${server.port}`), { settings })
  const api = createApi(session, { clock: systemClock })
  const instance = new LogSources({
    api,
    // Makes the merge timeout ten times longer, in case the machine is busy.
    clock: { ...systemClock, elapsed: () => systemClock.elapsed() / 10 },
    random: () => 0,
    slicer: new TimeSlicer(),
    logOptions: { ...defaultOptions, ...overrides },
    onLine: (source, { bytes, time }) => lines.push([source, bytes.toString('utf8', time.prefixLength)]),
    onNotice: ({ text }) => notices.push(text),
    onChange: () => undefined,
    onInternalError: error => expect.unreachable(String(error)),
  })
  sources = instance
  closeAll = () => {
    instance.close()
    api.close()
    session.close()
  }
}

const syncPods = (...pods: readonly KubeObject[]): void => sources.sync(pods.map(toPodRecord))
const sourceNames = (): readonly string[] =>
  sources.list.map(({ pod: name, container }) => `${name}/${container}`)
const waitFor = (assertion: () => void): Promise<void> =>
  vi.waitFor(assertion, { timeout: 20_000, interval: 10 })
const lineAt = (second: number, text: string): string =>
  `2026-01-02T03:04:${String(second).padStart(2, '0')}.000000001Z ${text}\n`

describe('containers', () => {
  const multiContainerPod = pod('web', {
    containers: ['app', 'proxy'],
    spec: {
      initContainers: [{ name: 'prepare' }, { name: 'mesh', restartPolicy: 'Always' }],
      ephemeralContainers: [{ name: 'debug' }],
    },
    status: {
      initContainerStatuses: [
        { name: 'prepare', restartCount: 0, state: { terminated: { exitCode: 0 } } },
        { name: 'mesh', ...runningStatus },
      ],
      ephemeralContainerStatuses: [{ name: 'debug', ...runningStatus }],
    },
  })

  it.each<[string, Partial<LogOptions>, readonly string[]]>([
    ['follows regular containers and sidecars by default', {}, ['web/mesh', 'web/app', 'web/proxy']],
    [
      'follows all containers with isAll',
      { isAll: true },
      ['web/prepare', 'web/mesh', 'web/app', 'web/proxy', 'web/debug'],
    ],
    ['follows only the named containers', { containers: ['prepare', 'app'] }, ['web/prepare', 'web/app']],
  ])('%s', (_label, overrides, expected) => {
    createSources(overrides)
    syncPods(multiContainerPod)
    expect(sourceNames()).toEqual(expected)
  })
})

it('merges initial lines by timestamp and emits later lines as they arrive', async () => {
  logs.set('one', lineAt(1, 'a') + lineAt(4, 'd') + lineAt(5, 'e'))
  logs.set('two', lineAt(2, 'b') + lineAt(3, 'c') + lineAt(6, 'f'))
  logs.set('gone', '')
  createSources()
  syncPods(pod('one'), pod('two'), pod('gone'))
  await waitFor(() => expect(lines.map(([, text]) => text)).toEqual(['a', 'b', 'c', 'd', 'e', 'f']))
  await waitFor(() => expect(openResponses.size).toBe(2))
  const [first] = openResponses
  first?.write(lineAt(2, 'late'))
  await waitFor(() => expect(lines.at(-1)?.[1]).toBe('late'))
  expect(sources.list.map(({ pod: name, phase, lineCount: count }) => [name, phase, count])).toEqual([
    ['gone', 'failed', 0],
    ['one', 'live', expect.any(Number)],
    ['two', 'live', expect.any(Number)],
  ])
})

it('announces new and recreated Pods and reads them from the start', async () => {
  logs.set('one', lineAt(1, 'a'))
  createSources({ tail: 1 })
  syncPods(pod('one'))
  await waitFor(() => expect(lines).toHaveLength(1))
  syncPods(pod('one'), pod('two'))
  await waitFor(() => expect(openResponses.size).toBe(2))
  expect(notices).toEqual(['Now following Pod two.'])
  expect(server.requests.at(-1)?.url).not.toContain('tailLines')
  syncPods(pod('one'))
  for (const response of [...openResponses]) response.end()
  await waitFor(() => expect(sources.list.find(({ pod: name }) => name === 'two')?.phase).toBe('ended'))
  const recreated = pod('two')
  sources.sync([toPodRecord(pod('one')), { ...toPodRecord(recreated), uid: 'new-uid' } satisfies PodRecord])
  await waitFor(() => expect(sources.list.find(({ pod: name }) => name === 'two')?.phase).toBe('live'))
  expect(notices).toContain('Pod two was recreated.')
  expect(sources.list).toHaveLength(2)
})

it('follows at most 100 containers and adds the rest as slots become free', async () => {
  const pods = Array.from({ length: 130 }, (_, index) => pod(`p${String(index).padStart(3, '0')}`))
  createSources({ tail: 0 })
  syncPods(...pods)
  await waitFor(() => expect(openResponses.size).toBe(100))
  expect(sources.problems[0]?.message).toBe(
    'Showing logs from 100 containers; 30 more are not shown. Choose a Pod, a container or a narrower selector.',
  )
  syncPods(...pods.slice(40))
  for (const response of [...openResponses].slice(0, 40)) response.end()
  await waitFor(() => expect(sources.problems).toEqual([]))
  await waitFor(() => expect(openResponses.size).toBe(90))
})
