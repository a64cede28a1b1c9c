import { existsSync, mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, afterEach, beforeAll, beforeEach, expect, it, vi } from 'vitest'
import { waitUntilReady } from '#main/cli/ready.ts'
import { waitForSettled } from '#main/cluster/live/index.ts'
import { type SampleServer, startSample } from '#main/offline/snapshot/start.ts'
import { settingsFolder } from '#main/platform/settings/folder.ts'
import { systemClock } from '#shared/async/index.ts'
import type { ClusterTimeline } from '#shared/ipc/index.ts'
import { type Fault, startProxy } from '#test/support/partialData/faults.ts'
import { isSoak } from '#test/support/soak.ts'
import { createEngine, type Engine } from './engine.ts'

const { signal } = new AbortController()
const roles = '/apis/rbac.authorization.k8s.io/v1/clusterroles'
const cleanups: (() => unknown)[] = []
let sample: SampleServer
let admin: Awaited<ReturnType<typeof startProxy>>
let home: string

beforeAll(async () => {
  sample = await startSample({ isStatic: true })
  admin = await startProxy(sample.socketPath)
})
afterAll(async () => {
  admin.close()
  await sample.stop()
})
beforeEach(() => {
  home = mkdtempSync(join(tmpdir(), 'timeline-'))
})
afterEach(async () => {
  vi.restoreAllMocks()
  for (const cleanup of cleanups.splice(0).reverse()) await cleanup()
  rmSync(home, { recursive: true, force: true })
})

const timelineFolder = (): string => join(settingsFolder({ HOME: home }, process.platform), 'timeline')

async function send(method: string, path: string, body?: object): Promise<void> {
  const headers = { 'content-type': 'application/json' }
  const response = await fetch(`${admin.url}${path}`, {
    method,
    headers,
    body: body ? JSON.stringify(body) : null,
  })
  expect(response.ok, await response.text()).toBe(true)
}

const createRole = (name: string): Promise<void> =>
  send('POST', roles, { apiVersion: 'rbac.authorization.k8s.io/v1', kind: 'ClusterRole', metadata: { name } })

async function open(fault?: Fault) {
  const proxy = await startProxy(sample.socketPath, fault)
  const kubeconfig = join(home, 'kubeconfig')
  const contexts = [{ name: 'a', context: { cluster: 'a' } }]
  writeFileSync(
    kubeconfig,
    JSON.stringify({ clusters: [{ name: 'a', cluster: { server: proxy.url } }], contexts }),
  )
  const engine: Engine = await createEngine({ host: 'serve', version: '0', env: { HOME: home }, kubeconfig })
  cleanups.push(proxy.close, () => engine.close())
  const api = await engine.contexts.open(
    engine.kubeconfig.list.get().contexts.find(({ name }) => name === 'a')?.id ?? '',
  )
  await waitUntilReady(api)
  const read = (isReady: (timeline: ClusterTimeline) => boolean = () => true): Promise<ClusterTimeline> =>
    waitForSettled(
      notify =>
        engine.handlers['timeline.changes'](
          { context: api.context, durationMs: 3_600_000, namespace: '' },
          notify,
        ),
      timeline => !timeline.isLoading && isReady(timeline),
      signal,
    )
  return { engine, api, read, proxy }
}

const recorded = ({ changes }: ClusterTimeline): readonly string[] =>
  changes.filter(({ source }) => source === 'recording').map(({ type, object }) => `${type} ${object.name}`)

it('records nothing while the setting is off', async () => {
  const { engine, read } = await open()
  await engine.handlers['settings.change']({ recordTimeline: false }, signal)
  const { from, to, gaps, incomplete } = await read()
  expect({ gaps, incomplete }).toEqual({ gaps: [{ from, to }], incomplete: [] })
  expect(existsSync(timelineFolder())).toBe(false)
})

it('shows a change once in two instances, and both start again after one clears the recording', async () => {
  const [first, second] = [await open(), await open()]
  await Promise.all([first.read(), second.read()])
  await createRole('shared')
  for (const { read } of [first, second])
    expect(recorded(await read(value => recorded(value).length > 0))).toEqual(['created shared'])
  await first.engine.handlers['settings.clear']({ category: 'timeline' }, signal)
  expect(recorded(await first.read())).toEqual([])
  await send('DELETE', `${roles}/shared`)
  expect(recorded(await second.read(value => recorded(value).length > 0))).toEqual(['deleted shared'])
})

it.runIf(isSoak)('does not record the objects of an unreadable kind as deleted', async () => {
  const first = await open()
  await first.read()
  await first.engine.close()
  for (const fault of [
    { type: 'outage', target: 'kyverno.io' },
    { type: 'forbid', target: 'clusterpolicies' },
  ] as const) {
    const { engine, read } = await open(fault)
    const timeline = await read()
    expect(recorded(timeline)).toEqual([])
    expect(timeline.incomplete.join()).toContain(fault.target)
    await engine.close()
  }
})

it('shows no changes when the context points to another cluster', async () => {
  await createRole('only-here')
  const first = await open({ type: 'forbid', target: 'namespaces' })
  await first.read()
  await first.engine.close()
  await send('DELETE', `${roles}/only-here`)
  expect(recorded(await (await open()).read())).toEqual([])
  expect(readdirSync(timelineFolder())).toHaveLength(2)
})

it.runIf(isSoak)('shows sleep and a lost connection as gaps', async () => {
  const { read, proxy } = await open()
  await read()
  // A difference of a minute would be corrected as clock skew.
  const [sleptAt, sleepMs] = [Date.now(), 40_000]
  vi.spyOn(systemClock, 'now').mockImplementation(() => Date.now() + sleepMs)
  const [sleep] = (await read(({ gaps }) => gaps.length === 2)).gaps
  expect(sleep?.from).toBeLessThanOrEqual(sleptAt)
  expect(sleep?.to).toBeGreaterThanOrEqual(sleptAt + sleepMs)
  await read(({ gaps, to }) => gaps[0]?.to !== to)
  proxy.close()
  const { gaps, to, incomplete } = await read(timeline => timeline.gaps[0]?.to === timeline.to)
  expect(gaps[0]?.to).toBe(to)
  expect(incomplete).not.toEqual([])
})

it("still lists the cluster's changes if the folder cannot be written, and records once it can", async () => {
  mkdirSync(join(timelineFolder(), '..'), { recursive: true })
  writeFileSync(timelineFolder(), '')
  const { read } = await open()
  const { changes, incomplete } = await read()
  expect(changes.map(({ object }) => object.name)).toContain('catalog')
  expect(incomplete).toEqual([expect.stringMatching(/^Could not record changes/)])
  rmSync(timelineFolder())
  expect((await read(timeline => timeline.incomplete.length === 0)).incomplete).toEqual([])
})
