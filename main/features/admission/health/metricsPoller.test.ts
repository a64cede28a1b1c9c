import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { afterAll, afterEach, beforeAll, expect, it } from 'vitest'
import type { ClusterSession } from '#main/cluster/session/index.ts'
import { createSettings } from '#main/platform/settings/store.ts'
import { getCallVerdict } from '#shared/admission/health/verdict.ts'
import { systemClock } from '#shared/async/index.ts'
import { createTestContext, openTestSession, sendJson, TestServer } from '#test/support/session/index.ts'
import { fetchAdmissionMetrics, MetricsPoller } from './metricsPoller.ts'

let folder: string
let server: TestServer
let session: ClusterSession

beforeAll(async () => {
  folder = mkdtempSync(path.join(tmpdir(), 'metrics-'))
  server = await new TestServer().listen()
  const settings = createSettings(path.join(folder, 'settings.json'), { clock: systemClock })
  session = openTestSession(createTestContext(`http://127.0.0.1:${server.port}`), { settings })
})
afterAll(async () => {
  session.close()
  await server.close()
  rmSync(folder, { recursive: true, force: true })
})
afterEach(() => {
  server.handler = () => false
})

const failOpenLine = (value: number) =>
  `apiserver_admission_webhook_fail_open_count{name="a.b.c",type="admit"} ${value}\n`

function respondWith(...chunks: readonly string[]): void {
  server.handler = ({ url }, response) => {
    if (url !== '/metrics') return false
    response.writeHead(200, { 'content-type': 'text/plain' })
    for (const chunk of chunks) response.write(chunk)
    response.end()
    return true
  }
}

it('parses lines split across chunks and a final line without a newline', async () => {
  const text = `# HELP x\n${failOpenLine(3)}other_metric 1\n${failOpenLine(4).trim()}`
  respondWith(text.slice(0, 30), text.slice(30, 61), text.slice(61))
  const metrics = await fetchAdmissionMetrics(session, new AbortController().signal)
  expect(metrics.series.get('mutating/a.b.c')?.failed).toBe(7)
})

it('continues parsing after an overlong line', async () => {
  respondWith('x'.repeat(300_000), 'y'.repeat(300_000), `\n${failOpenLine(1)}`)
  const metrics = await fetchAdmissionMetrics(session, new AbortController().signal)
  expect(metrics.series.get('mutating/a.b.c')?.failed).toBe(1)
})

it('reports forbidden metrics without retrying', async () => {
  server.handler = ({ url }, response) =>
    url === '/metrics' &&
    sendJson(response, 403, { kind: 'Status', code: 403, reason: 'Forbidden', message: 'Forbidden' })
  const requestsBefore = server.requestsTo('/metrics').length
  const changed = Promise.withResolvers<void>()
  const poller = new MetricsPoller(session, systemClock, changed.resolve)
  expect(poller.status.state).toBe('notRead')
  await changed.promise
  expect(poller.status).toMatchObject({ state: 'unreadable', error: { kind: 'denied' } })
  expect(poller.metrics).toBeNull()
  poller.close()
  expect(server.requestsTo('/metrics').length - requestsBefore).toBe(1)
})

it('diffs only scrapes of the same process, and omits intervals without calls', async () => {
  const serveCallCount = (processStartTime: number, calls: number): void =>
    respondWith(
      `apiserver_admission_webhook_admission_duration_seconds_count{name="a",type="admit"} ${calls}\n`,
      `process_start_time_seconds ${processStartTime}\n`,
    )
  serveCallCount(1, 10)
  const poller = new MetricsPoller(session, systemClock, () => undefined)
  for (const [processStartTime, calls] of [
    [1, 10],
    [2, 500],
    [1, 13],
    [1, 13],
    [2, 501],
  ] as const) {
    serveCallCount(processStartTime, calls)
    await poller.scrape()
  }
  poller.close()
  // `totals` is the first scrape of a process, and `metrics` is the increase since its previous scrape.
  expect(
    poller.observations.get('mutating/a')?.map(({ source, counts }) => `${source} ${counts.calls}`),
  ).toEqual(['totals 10', 'totals 500', 'metrics 3', 'metrics 1'])
})

it('rejects a response that is too large to read completely', async () => {
  respondWith(...Array<string>(129).fill(`${'#'.repeat(2 ** 20)}\n`), failOpenLine(1))
  await expect(fetchAdmissionMetrics(session, new AbortController().signal)).rejects.toThrow('128 MiB')
})

it.each([
  ['an older replica', () => 1],
  ['a restarted process', () => Date.now() / 1000],
])('reports the failures of %s after the successes of another process', async (_, getStartTime) => {
  const serve = (startTime: number, calls: number, failed: number): void =>
    respondWith(
      `apiserver_admission_webhook_admission_duration_seconds_count{name="a.b.c",type="admit"} ${calls}\n`,
      failOpenLine(failed),
      `process_start_time_seconds ${startTime}\n`,
    )
  serve(2, 10, 0)
  let now = Date.now()
  const poller = new MetricsPoller(session, { ...systemClock, now: () => ++now }, () => undefined)
  await poller.scrape()
  serve(2, 110, 0)
  await poller.scrape()
  serve(getStartTime(), 40, 40)
  await poller.scrape()
  poller.close()
  const observations = poller.observations.get('mutating/a.b.c') ?? []
  expect(getCallVerdict({ observations, changedAt: 0, isChangeObserved: false }, 10, now)).toMatchObject({
    status: 'failing',
    reason: '40 of 40 calls failed since the API server started',
  })
})
