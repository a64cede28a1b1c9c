import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { afterEach, beforeEach, expect, test } from 'vitest'
import type { OwnedSession } from '#main/cluster/session/index.ts'
import { createLog } from '#main/platform/diagnostics/log.ts'
import { createSettings } from '#main/platform/settings/store.ts'
import { systemClock } from '#shared/async/index.ts'
import {
  createTestContext,
  openTestSession,
  sendJson,
  TestServer,
  waitForState,
} from '#test/support/session/index.ts'
import { pods, TestApi } from '#test/support/watch/index.ts'
import { createWatches, type ObjectWatch } from './index.ts'

// A captive portal responds to every request with 200 and a login page. The session and the watch must detect
// it and must not trigger each other's retries in a loop.

const target = { resource: pods, namespace: '', labelSelector: '', fieldSelector: '' }

let folder: string
let server: TestServer
let session: OwnedSession
let watch: ObjectWatch
let logLines: string[]

beforeEach(async () => {
  folder = mkdtempSync(path.join(tmpdir(), 'portal-'))
  server = await new TestServer().listen()
  logLines = []
})

afterEach(async () => {
  watch.release()
  session.close()
  await server.close()
  rmSync(folder, { recursive: true, force: true })
})

function openSessionAndWatch(): void {
  const settings = createSettings(path.join(folder, 'settings.json'), { clock: systemClock })
  const log = createLog({ write: line => void logLines.push(line) })
  session = openTestSession(createTestContext(`http://127.0.0.1:${server.port}`), { settings, log })
  const watches = createWatches({
    clock: systemClock,
    random: () => 0.5,
    log: (level, message) => log[level](message),
  })
  watch = watches.objects(new TestApi(session), target, 'objects')
}

const waitThreeSeconds = () => new Promise(resolve => setTimeout(resolve, 3000))

test.each([
  ['as HTML', 'text/html; charset=utf-8', '<!DOCTYPE html>\n<html>\n<p>Log in</p>\n</html>\n'],
  ['as single-line HTML', 'text/html', '<html><p>Log in</p></html>'],
  ['as plain text', 'text/plain', 'Log in\nhere\n'],
  ['without a content type', '', '<html>\n<p>Log in</p>\n</html>\n'],
  ['as a single line without a content type', '', '<html><p>Log in</p></html>'],
  ['with a JSON content type', 'application/json', '<html><p>Log in</p></html>'],
])(
  'reports a login page served %s, backs off and limits logging',
  async (_label, contentType, page) => {
    server.handler = (_request, response) =>
      Boolean(response.writeHead(200, contentType === '' ? {} : { 'content-type': contentType }).end(page))
    openSessionAndWatch()
    await waitThreeSeconds()
    expect(server.requests.length).toBeGreaterThan(3)
    expect(server.requests.length).toBeLessThan(20)
    const state = session.state.get()
    expect(['unreachable', 'connecting']).toContain(state.phase)
    expect(state.reason).toMatchObject({ kind: 'serverFault' })
    const phase = watch.phase.get()
    expect(phase).toMatchObject({ phase: 'failed', error: { kind: 'serverFault' } })
    expect(logLines.length).toBeLessThan(6)
    expect(logLines.join()).not.toContain('Log in')
    if (page.startsWith('<')) expect(state.reason?.message).toMatch(/^Received a web page instead of/)
  },
  10_000,
)

test('fails the watch but not the session if only /api paths return a web page', async () => {
  server.handler = ({ url }, response) =>
    url.startsWith('/api/') && Boolean(response.writeHead(200, { 'content-type': 'text/html' }).end('<p>x'))
  openSessionAndWatch()
  await waitThreeSeconds()
  expect(session.state.get().phase).toBe('ready')
  expect(watch.phase.get()).toMatchObject({ phase: 'failed', error: { reason: 'WebPage' } })
  expect(server.requestsTo('/api/v1/pods').length).toBeLessThan(12)
})

test('detects a portal that appears later and backs off', async () => {
  let isPortalActive = false
  server.handler = (_request, response) =>
    isPortalActive && Boolean(response.writeHead(200, { 'content-type': 'text/html' }).end('<p>x'))
  openSessionAndWatch()
  await waitForState(session, ({ phase }) => phase === 'ready')
  isPortalActive = true
  session.wake()
  const initialRequestCount = server.requests.length
  await waitThreeSeconds()
  expect(session.state.get()).toMatchObject({ reason: { reason: 'WebPage' } })
  expect(server.requests.length - initialRequestCount).toBeLessThan(20)
})

test('rechecks the connection when a request returns a web page', async () => {
  let isPortalActive = false
  server.handler = (_request, response) =>
    isPortalActive && Boolean(response.writeHead(200, { 'content-type': 'text/html' }).end('<p>x'))
  openSessionAndWatch()
  await waitForState(session, ({ phase }) => phase === 'ready')
  isPortalActive = true
  await expect(session.request({ method: 'GET', path: '/x', purpose: 'read x' })).rejects.toThrow(/web page/)
  expect(await waitForState(session, ({ phase }) => phase === 'unreachable')).toMatchObject({
    reason: { reason: 'WebPage' },
  })
})

test('recovers once the portal is gone', async () => {
  let isPortalActive = true
  server.handler = ({ url }, response) => {
    if (isPortalActive) return Boolean(response.writeHead(200, { 'content-type': 'text/html' }).end('<p>x'))
    if (!url.startsWith('/api/v1/pods')) return false
    if (url.includes('watch='))
      return sendJson(response, 400, { kind: 'Status', message: 'watch is not supported' })
    return sendJson(response, 200, { kind: 'PodList', metadata: { resourceVersion: '1' }, items: [] })
  }
  openSessionAndWatch()
  await waitForState(session, ({ phase }) => phase === 'unreachable')
  isPortalActive = false
  await waitForState(session, ({ phase }) => phase === 'ready')
  await expect.poll(() => watch.isSynced).toBe(true)
})
