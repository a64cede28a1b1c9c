import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { afterEach, beforeEach, expect, it } from 'vitest'
import type { WebSocket } from 'ws'
import type { OwnedSession } from '#main/cluster/session/index.ts'
import { createSettings } from '#main/platform/settings/store.ts'
import { systemClock } from '#shared/async/index.ts'
import { type AppErrorBody, isAppError } from '#shared/errors/index.ts'
import {
  createTestContext,
  openTestSession,
  sendJson,
  TestServer,
  waitForState,
} from '#test/support/session/index.ts'
import { attach, exec } from './exec.ts'

let folder: string
let server: TestServer
let session: OwnedSession
/** Client messages as `channel:text`. Channels: 0 stdin, 1 stdout, 2 stderr, 3 status, 4 resize, 255 close. */
let received: string[]
let protocol: string

beforeEach(async () => {
  folder = mkdtempSync(path.join(tmpdir(), 'channels-'))
  received = []
  server = await new TestServer().listen()
  session = openTestSession(createTestContext(`http://127.0.0.1:${server.port}`), {
    settings: createSettings(path.join(folder, 'settings.json'), { clock: systemClock }),
  })
  await waitForState(session, ({ userName }) => userName !== undefined)
})
afterEach(async () => {
  session.close()
  await server.close()
  rmSync(folder, { recursive: true, force: true })
})

const execRequest = {
  namespace: 'n',
  pod: 'p',
  container: 'main',
  command: ['cat'],
  hasInput: true,
  isTty: false,
}
const successStatus = JSON.stringify({ metadata: {}, status: 'Success' })

/** Sets the fake kubelet's handler for new connections. */
function setKubeletHandler(
  onConnect: (send: (channel: number, text: string | Buffer) => void, socket: WebSocket) => void,
): void {
  server.onChannel = socket => {
    protocol = socket.protocol
    socket.on('message', data => {
      const bytes = data as Buffer
      received.push(`${bytes[0]}:${bytes.subarray(1).toString('latin1')}`)
    })
    onConnect((channel, text) => socket.send(Buffer.concat([Buffer.of(channel), Buffer.from(text)])), socket)
  }
}

const captureError = (promise: Promise<unknown>): Promise<AppErrorBody> =>
  promise.then(
    () => Promise.reject(new Error('expected the promise to reject')),
    (error: unknown) => (isAppError(error) ? error.body : Promise.reject(error)),
  )

async function readAll(stream: AsyncIterable<Uint8Array>): Promise<string> {
  const chunks: Uint8Array[] = []
  for await (const chunk of stream) chunks.push(chunk)
  return Buffer.concat(chunks).toString()
}

it('multiplexes stdio, resizes and the exit code over channels', async () => {
  setKubeletHandler((send, socket) => {
    send(1, 'out')
    send(2, 'err')
    send(1, 'put')
    socket.on('message', data => {
      if ((data as Buffer)[0] !== 255) return
      send(3, successStatus)
      socket.close(1000)
    })
  })
  const process = await exec(session, { ...execRequest, size: { columns: 80, rows: 24 } })
  expect(protocol).toBe('v5.channel.k8s.io')
  await process.write(Buffer.from('a'))
  process.resize(100, 30)
  await process.write(Buffer.alloc(70_000, 'b'))
  await process.endInput()
  expect([await readAll(process.output), await readAll(process.errors)]).toEqual(['output', 'err'])
  expect(await process.exit).toEqual({ code: 0 })
  const sizes = ['4:{"Width":80,"Height":24}', '4:{"Width":100,"Height":30}']
  expect(received.slice(0, 3)).toEqual([sizes[0], '0:a', sizes[1]])
  expect(received.slice(3, -1).join('').replaceAll('0:', '')).toBe('b'.repeat(70_000))
  expect(received.at(-1)).toBe('255:\u0000')
  expect((await captureError(process.write(Buffer.from('c')))).reason).toBe('NoInput')
})

it('encodes the options in the URL', async () => {
  setKubeletHandler(() => undefined)
  const shell = await exec(session, { ...execRequest, command: ['sh', '-c', 'a b'], isTty: true })
  const process = await attach(session, { ...execRequest, hasInput: false })
  const podPath = '/api/v1/namespaces/n/pods/p'
  expect(server.requests.slice(-2).map(({ url }) => url)).toEqual([
    `${podPath}/exec?container=main&stdin=true&stdout=true&stderr=false&tty=true&command=sh&command=-c&command=a+b`,
    `${podPath}/attach?container=main&stdin=false&stdout=true&stderr=true&tty=false`,
  ])
  expect((await captureError(process.write(Buffer.from('x')))).reason).toBe('NoInput')
  shell.close()
  process.close()
})

it('supports v4, except for closing stdin', async () => {
  server.handler = incoming => {
    incoming.headers['sec-websocket-protocol'] = 'v4.channel.k8s.io'
    return false
  }
  setKubeletHandler(send => send(1, 'x'))
  const process = await exec(session, execRequest)
  expect(protocol).toBe('v4.channel.k8s.io')
  await process.write(Buffer.from('a'))
  expect(await captureError(process.endInput())).toMatchObject({ kind: 'invalid', reason: 'NoHalfClose' })
  await process.write(Buffer.from('b'))
  await expect.poll(() => received).toEqual(['0:a', '0:b'])
  process.close()
})

it('reports an unknown outcome if the connection closes without a status', async () => {
  setKubeletHandler((send, socket) => {
    send(1, 'partial output')
    socket.terminate()
  })
  const terminatedProcess = await exec(session, execRequest)
  await readAll(terminatedProcess.output)
  expect(await captureError(terminatedProcess.exit)).toMatchObject({
    kind: 'unreachable',
    reason: 'OutcomeUnknown',
  })
  setKubeletHandler((_send, socket) => socket.close(1000))
  const closedProcess = await exec(session, execRequest)
  expect(await captureError(closedProcess.exit)).toMatchObject({ reason: 'OutcomeUnknown' })
  expect(await captureError(closedProcess.write(Buffer.from('x')))).toMatchObject({ reason: 'NoInput' })
})

it('rejects the exit promise if the command cannot start', async () => {
  const message = 'error executing command: exec: "cat": executable file not found in $PATH'
  setKubeletHandler((send, socket) => {
    send(3, JSON.stringify({ status: 'Failure', reason: 'InternalError', message }))
    socket.close(1000)
  })
  const process = await exec(session, execRequest)
  expect(await captureError(process.exit)).toMatchObject({ kind: 'gone', reason: 'CommandNotFound' })
})

it('reports an HTTP 400 for an unknown container as ContainerNotFound', async () => {
  server.handler = (incoming, response) =>
    incoming.url.includes('/exec') &&
    sendJson(response, 400, {
      kind: 'Status',
      reason: 'BadRequest',
      message: 'container main is not valid for pod p',
    })
  expect(await captureError(exec(session, execRequest))).toMatchObject({
    kind: 'gone',
    reason: 'ContainerNotFound',
    message: 'Pod p has no container main.',
  })
})

it('does not block stdout when stderr is unread', async () => {
  setKubeletHandler((send, socket) => {
    for (let part = 0; part < 100; part++) {
      send(2, Buffer.alloc(30_000))
      send(1, 'a')
    }
    send(3, successStatus)
    socket.close(1000)
  })
  const process = await exec(session, execRequest)
  expect(await readAll(process.output)).toBe('a'.repeat(100))
  expect((await readAll(process.errors)).length).toBe(64 * 1024)
})

it('closes the connection when the signal aborts', async () => {
  const initialSocketCount = server.openSockets
  setKubeletHandler(send => send(1, 'a'))
  const controller = new AbortController()
  const process = await exec(session, execRequest, controller.signal)
  const output = readAll(process.output)
  controller.abort()
  expect(await output).toMatch(/^a?$/)
  expect(await captureError(process.exit)).toMatchObject({ kind: 'cancelled' })
  await expect.poll(() => server.openSockets).toBe(initialSocketCount)
})
