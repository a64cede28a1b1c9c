import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { afterEach, beforeEach, expect, it } from 'vitest'
import { createApi } from '#main/cluster/api/index.ts'
import type { OwnedSession } from '#main/cluster/session/index.ts'
import { createSettings } from '#main/platform/settings/store.ts'
import { systemClock } from '#shared/async/index.ts'
import { isAppError } from '#shared/errors/index.ts'
import type { DebugTarget, TerminalList } from '#shared/ipc/index.ts'
import {
  createTestContext,
  openTestSession,
  sendJson,
  TestServer,
  waitForState,
} from '#test/support/session/index.ts'
import { createTerminals, type Terminals } from '../index.ts'

const size = { columns: 80, rows: 24 }
const target: DebugTarget = {
  kind: 'node',
  namespace: 'a',
  node: 'node-1',
  image: 'busybox',
  profile: 'general',
  command: ['sh'],
}
const signal = new AbortController().signal

let folder: string
let server: TestServer
let session: OwnedSession
let terminals: Terminals
/** Handles the request that creates the Pod. Not called for the dry run. */
let onCreate: (respond: (uid: string) => void, disconnect: () => void) => void
/** Whether GET and DELETE requests find the Pod. */
let podExists: boolean

beforeEach(async () => {
  folder = mkdtempSync(path.join(tmpdir(), 'debug-'))
  const settings = createSettings(path.join(folder, 'settings.json'), { clock: systemClock })
  server = await new TestServer().listen()
  podExists = true
  server.handler = ({ method, url }, response) => {
    const pod = (uid: string) => ({ kind: 'Pod', metadata: { name: 'x', namespace: 'a', uid }, spec: {} })
    if (method === 'POST' && url.startsWith('/api/v1/namespaces/a/pods')) {
      if (url.includes('dryRun=All')) return sendJson(response, 201, pod('dry-run-uid'))
      onCreate(
        uid => sendJson(response, 201, pod(uid)),
        () => response.socket?.destroy(),
      )
      return true
    }
    if (!url.startsWith('/api/v1/namespaces/a/pods/') || !podExists) return false
    return sendJson(response, 200, pod('existing-uid'))
  }
  session = openTestSession(createTestContext(`http://127.0.0.1:${server.port}`), { settings })
  await waitForState(session, ({ userName }) => userName !== undefined)
  const api = createApi(session, { clock: systemClock })
  terminals = createTerminals({
    contexts: { get: () => api, list: () => [api] } as never,
    clock: systemClock,
    onInternalError: error => {
      throw error
    },
  })
})
afterEach(async () => {
  terminals.close()
  session.close()
  await server.close()
  rmSync(folder, { recursive: true, force: true })
})

function listTerminals(): TerminalList {
  const stream = terminals.handlers['terminals.list']({}, () => undefined)
  const value = stream.nextValue()
  stream.close()
  return value as TerminalList
}

async function openDebug(): Promise<string> {
  const { handlers } = terminals
  const { id: plan } = await handlers['terminals.planDebug']({ context: session.context, target }, signal)
  return (await handlers['terminals.openDebug']({ plan, ...size }, signal)).id
}

const removeLeftover = (id: string) => terminals.handlers['terminals.removeLeftoverPod']({ id }, signal)
const deleteBodies = () => server.requests.filter(({ method }) => method === 'DELETE').map(({ body }) => body)

it.each([true, false])(
  'tracks and deletes a Pod whose create response was lost (exists: %s)',
  async exists => {
    podExists = exists
    onCreate = (_respond, disconnect) => disconnect()
    const error: unknown = await openDebug().catch((reason: unknown) => reason)
    expect(isAppError(error) && error.body.message).toMatch(
      /Pod a\/node-debugger-node-1-\w+ may have been created/,
    )
    const { terminals: openTerminals, leftoverPods } = listTerminals()
    expect(openTerminals).toEqual([])
    expect(leftoverPods).toMatchObject([{ node: 'node-1', namespace: 'a', isConfirmed: false }])
    await removeLeftover(leftoverPods[0]?.id ?? '')
    expect(deleteBodies()).toEqual(exists ? ['{"preconditions":{"uid":"existing-uid"}}'] : [])
    expect(listTerminals().leftoverPods).toEqual([])
  },
)

it('tracks nothing if the create is forbidden', async () => {
  onCreate = () => undefined
  const { handlers } = terminals
  const { id: plan } = await handlers['terminals.planDebug']({ context: session.context, target }, signal)
  server.handler = (_request, response) =>
    sendJson(response, 403, { kind: 'Status', message: 'forbidden', code: 403 })
  await expect(handlers['terminals.openDebug']({ plan, ...size }, signal)).rejects.toMatchObject({
    body: { kind: 'denied' },
  })
  expect(listTerminals().leftoverPods).toEqual([])
})

it('reserves a terminal slot while the Pod is being created', async () => {
  const createReceived = Promise.withResolvers<(uid: string) => void>()
  onCreate = createReceived.resolve
  const opening = openDebug()
  const respond = await createReceived.promise
  const shell = { kind: 'shell', namespace: 'a', pod: 'x', container: '', command: ['sh'] } as const
  const openShell = () =>
    terminals.handlers['terminals.open'](
      { context: session.context, target: { ...shell, command: ['sh'] }, isTty: true, ...size },
      signal,
    )
  // The pending debug terminal holds one of the 50 slots.
  for (let count = 0; count < 49; count++) await openShell()
  await expect(openShell()).rejects.toMatchObject({ body: { reason: 'TooManyTerminals' } })
  respond('created-uid')
  const id = await opening
  expect(listTerminals().terminals.map(terminal => terminal.id)).toContain(id)
  await terminals.handlers['terminals.close']({ id }, signal)
  expect(listTerminals().leftoverPods).toMatchObject([{ id, isConfirmed: true }])
  await removeLeftover(id)
  expect(deleteBodies()).toEqual(['{"preconditions":{"uid":"created-uid"}}'])
})
