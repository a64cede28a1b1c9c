import { mkdtempSync, rmSync } from 'node:fs'
import type { ServerResponse } from 'node:http'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import type { OwnedSession } from '#main/cluster/session/index.ts'
import { TimeSlicer } from '#main/cluster/watch/index.ts'
import { createSettings } from '#main/platform/settings/store.ts'
import { systemClock } from '#shared/async/index.ts'
import type { LogOptions, LogSource } from '#shared/ipc/index.ts'
import { createTestContext, openTestSession, sendJson, TestServer } from '#test/support/session/index.ts'
import { Follower } from './follower.ts'
import type { ContainerRecord } from './pods.ts'

/** Serves one container's log like a kubelet. */
class FakeKubeletLog {
  lines: { readonly time: number; readonly text: string }[] = []
  previousLines: readonly string[] | null = null
  /** Overrides the responses to the next requests. */
  readonly queuedResponses: ((response: ServerResponse) => void)[] = []
  readonly queries: URLSearchParams[] = []
  readonly #openResponses = new Set<ServerResponse>()
  #lastTime = 0

  serve(url: string, response: ServerResponse): boolean {
    const { pathname, searchParams } = new URL(url, 'http://x')
    if (pathname !== '/api/v1/namespaces/a/pods/web/log') return false
    this.queries.push(searchParams)
    const respond = this.queuedResponses.shift()
    if (respond !== undefined) respond(response)
    else if (searchParams.get('previous') === 'true') response.end(this.previousLines?.join('') ?? '')
    else this.#send(searchParams, response)
    return true
  }

  write(...texts: readonly string[]): void {
    for (const text of texts) {
      // Keep timestamps unique, like a node's nanosecond timestamps.
      this.#lastTime = Math.max(Date.now(), this.#lastTime + 1)
      const line = { time: this.#lastTime, text: withTimestamp(this.#lastTime, text) }
      this.lines.push(line)
      for (const response of this.#openResponses) response.write(line.text)
    }
  }

  /** Ends all streams normally, as when the container exits. */
  end(): void {
    for (const response of this.#openResponses) response.end()
    this.#openResponses.clear()
  }

  disconnect(): void {
    for (const response of this.#openResponses) response.destroy()
  }

  get openStreamCount(): number {
    return this.#openResponses.size
  }

  #send(query: URLSearchParams, response: ServerResponse): void {
    const since = Math.floor(Date.parse(query.get('sinceTime') ?? '1970-01-01T00:00:00Z') / 1000) * 1000
    const tail = query.get('tailLines')
    const selected =
      tail === null ? this.lines : this.lines.slice(Math.max(0, this.lines.length - Number(tail)))
    response.writeHead(200, { 'content-type': 'text/plain' })
    response.flushHeaders()
    for (const { time, text } of selected) if (time >= since) response.write(text)
    if (query.get('follow') !== 'true') {
      response.end()
      return
    }
    this.#openResponses.add(response)
    response.on('close', () => this.#openResponses.delete(response))
  }
}

const withTimestamp = (time: number, text: string): string =>
  `${new Date(time).toISOString().slice(0, -1)}000000Z ${text}\n`

const runningContainer: ContainerRecord = {
  name: 'app',
  kind: 'container',
  restartCount: 0,
  isRunning: true,
  willRestart: true,
  termination: null,
  waitingReason: '',
}
const defaultOptions: LogOptions = {
  containers: null,
  isAll: false,
  follow: true,
  tail: null,
  sinceSeconds: null,
  previous: false,
}

let folder: string
let server: TestServer
let session: OwnedSession
let log: FakeKubeletLog
let follower: Follower | null = null
let followerDone: Promise<void> = Promise.resolve()
const lines: string[] = []
const notices: string[] = []
let phase: LogSource['phase'] | null = null
let errorMessage = ''

beforeEach(async () => {
  folder = mkdtempSync(path.join(tmpdir(), 'logs-'))
  server = await new TestServer().listen()
  log = new FakeKubeletLog()
  server.handler = ({ url }, response) => log.serve(url, response)
  const settings = createSettings(path.join(folder, 'settings.json'), { clock: systemClock })
  session = openTestSession(createTestContext(`http://127.0.0.1:${server.port}`), { settings })
  lines.length = 0
  notices.length = 0
  phase = null
})
afterEach(async () => {
  follower?.close()
  await followerDone
  session.close()
  await server.close()
  rmSync(folder, { recursive: true, force: true })
})

function follow(record = runningContainer, options: Partial<LogOptions> = {}): Follower {
  follower = new Follower(record, 'uid-1', {
    session,
    clock: systemClock,
    random: () => 0,
    slicer: new TimeSlicer(),
    source: { namespace: 'a', pod: 'web', container: 'app' },
    logOptions: { ...defaultOptions, ...options },
    isNewPod: false,
    tail: null,
    sink: {
      onLine: (bytes, time) => lines.push(bytes.toString('utf8', time.prefixLength)),
      onNotice: text => notices.push(text),
      onPhase: (next, error) => {
        phase = next
        errorMessage = error?.message ?? ''
      },
    },
  })
  followerDone = follower.run()
  return follower
}

const statusResponse =
  (code: number, message: string, headers = {}) =>
  (response: ServerResponse) =>
    void sendJson(response, code, { kind: 'Status', message, code }, headers)

const waitFor = (assertion: () => void): Promise<void> =>
  vi.waitFor(assertion, { timeout: 20_000, interval: 5 })
const waitForLines = (...expected: readonly string[]) => waitFor(() => expect(lines).toEqual(expected))
const waitForConnection = () => waitFor(() => expect(log.openStreamCount).toBe(1))

describe('after a disconnect', () => {
  it('resumes without duplicates, but keeps identical lines', async () => {
    log.write('a', 'b', 'b')
    follow()
    await waitForLines('a', 'b', 'b')
    log.disconnect()
    log.write('b', 'c')
    await waitForLines('a', 'b', 'b', 'b', 'c')
    expect(log.queries.at(-1)?.get('sinceTime')).toMatch(/^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\dZ$/)
    expect(notices).toEqual([])
  })

  it('emits a partially received line once, in full', async () => {
    const time = Date.now()
    const fullLine = withTimestamp(time, 'a long line')
    log.queuedResponses.push(response => {
      response.writeHead(200)
      response.write(withTimestamp(time, 'first') + fullLine.slice(0, 35))
      setTimeout(() => response.destroy(), 30)
    })
    log.lines = [
      { time, text: withTimestamp(time, 'first') },
      { time, text: fullLine },
    ]
    follow()
    await waitForLines('first', 'a long line')
    expect(notices).toEqual([])
  })

  it('marks a possible gap if the log was rotated', async () => {
    log.write('a')
    follow()
    await waitForLines('a')
    log.disconnect()
    log.lines = []
    log.write('after the rotation')
    await waitForLines('a', 'after the rotation')
    expect(notices).toHaveLength(1)
    expect(notices[0]).toContain('Log lines may be missing')
  })

  it('misses no lines if none had been received yet', async () => {
    follow(runningContainer, { tail: 0 })
    await waitForConnection()
    log.disconnect()
    log.write('while disconnected')
    await waitForLines('while disconnected')
  })

  it('does not emit lines older than the requested tail', async () => {
    log.write('1', '2', '3', '4')
    follow(runningContainer, { tail: 1 })
    await waitForLines('4')
    log.disconnect()
    log.write('5')
    await waitForLines('4', '5')
    expect(notices).toEqual([])
  })
})

describe('when a container exits', () => {
  it('reads the old log to the end, then reads the new log from the start', async () => {
    log.write('run 0')
    const activeFollower = follow()
    await waitForLines('run 0')
    log.write('final line')
    log.end()
    activeFollower.update(
      {
        ...runningContainer,
        isRunning: false,
        termination: { exitCode: 2, reason: 'Error' },
        waitingReason: 'CrashLoopBackOff',
      },
      'uid-1',
    )
    await waitFor(() =>
      expect([phase, errorMessage]).toEqual([
        'waiting',
        'Container app of Pod web has not started: CrashLoopBackOff.',
      ]),
    )
    log.lines = []
    log.write('run 1')
    activeFollower.update(
      { ...runningContainer, restartCount: 1, termination: { exitCode: 2, reason: 'Error' } },
      'uid-1',
    )
    await waitForLines('run 0', 'final line', 'run 1')
    expect(notices).toEqual(['Container app exited with code 2 and restarted.'])
  })

  it('recovers missed lines from the previous log', async () => {
    log.write('run 0')
    const [first] = log.lines
    const activeFollower = follow()
    await waitForLines('run 0')
    log.queuedResponses.push(response => response.destroy())
    log.disconnect()
    log.previousLines = [first?.text ?? '', withTimestamp(Date.now(), 'missed line')]
    log.lines = []
    log.write('run 1')
    activeFollower.update(
      { ...runningContainer, restartCount: 1, termination: { exitCode: 137, reason: 'OOMKilled' } },
      'uid-1',
    )
    await waitForLines('run 0', 'missed line', 'run 1')
    expect(notices).toEqual(['Container app exited with code 137 (OOMKilled) and restarted.'])
  })

  it('reports container instances that were missed entirely', async () => {
    log.write('run 0')
    const activeFollower = follow()
    await waitForLines('run 0')
    log.queuedResponses.push(response => response.destroy())
    log.disconnect()
    log.lines = []
    log.write('run 3')
    activeFollower.update(
      { ...runningContainer, restartCount: 3, termination: { exitCode: 1, reason: 'Error' } },
      'uid-1',
    )
    await waitForLines('run 0', 'run 3')
    expect(notices.join(' ')).toContain('Logs from 2 intermediate container instances are missing')
    expect(notices.join(' ')).toContain('may be missing')
  })

  it('stops if the container will not restart', async () => {
    log.write('a')
    const activeFollower = follow()
    await waitForLines('a')
    log.write('b')
    activeFollower.update(
      {
        ...runningContainer,
        isRunning: false,
        willRestart: false,
        termination: { exitCode: 0, reason: 'Completed' },
      },
      'uid-1',
    )
    log.end()
    await followerDone
    expect([lines, notices, phase]).toEqual([['a', 'b'], [], 'ended'])
  })

  it('stops if the Pod was deleted', async () => {
    log.write('a')
    const activeFollower = follow()
    await waitForLines('a')
    activeFollower.update(null, 'uid-1')
    log.end()
    await followerDone
    expect([notices, phase]).toEqual([[], 'ended'])
  })

  it('ends when a 404 arrives before the watch reports the deleted Pod', async () => {
    log.write('a')
    const activeFollower = follow()
    await waitForLines('a')
    log.queuedResponses.push(...Array(5).fill(statusResponse(404, 'pods "web" not found')))
    log.disconnect()
    await waitFor(() => expect(errorMessage).toContain('not found'))
    activeFollower.update(null, 'uid-1')
    await followerDone
    expect(phase).toBe('ended')
  })

  it('follows a recreated Pod after a 404', async () => {
    log.write('a')
    const activeFollower = follow()
    await waitForLines('a')
    log.queuedResponses.push(statusResponse(404, 'pods "web" not found'))
    log.disconnect()
    await waitFor(() => expect(errorMessage).toContain('not found'))
    log.lines = []
    log.write('b')
    activeFollower.update(runningContainer, 'uid-2')
    await waitForLines('a', 'b')
    await waitFor(() => expect(notices).toContain('Pod web was recreated.'))
  })

  it('reconnects if only the stream ended', async () => {
    log.write('a')
    follow()
    await waitForLines('a')
    log.end()
    log.write('b')
    await waitForLines('a', 'b')
    expect(notices).toEqual([])
  })
})

describe('error responses', () => {
  it('honors Retry-After on a 429', async () => {
    log.write('a')
    log.queuedResponses.push(statusResponse(429, 'too many requests', { 'retry-after': '1' }))
    const startedAt = performance.now()
    follow()
    await waitFor(() => expect(phase).toBe('retrying'))
    await waitForLines('a')
    expect(performance.now() - startedAt).toBeGreaterThan(990)
    expect(log.queries).toHaveLength(2)
  })

  it('waits for a container to start', async () => {
    log.queuedResponses.push(
      statusResponse(400, 'container "app" in pod "web" is waiting to start: ContainerCreating'),
    )
    follow()
    await waitFor(() =>
      expect([phase, errorMessage]).toEqual([
        'waiting',
        'Container app of Pod web has not started: ContainerCreating.',
      ]),
    )
    log.write('started')
    await waitForLines('started')
  })

  it('reports an unreachable kubelet and retries', async () => {
    log.queuedResponses.push(
      statusResponse(
        500,
        'Get "https://10.0.0.7:10250/containerLogs/a/web/app?follow=true": dial tcp 10.0.0.7:10250: i/o timeout',
      ),
    )
    follow()
    await waitFor(() => expect(errorMessage).toContain('cannot reach the kubelet on the node of Pod web'))
    log.write('reconnected')
    await waitForLines('reconnected')
  })

  it("fails with the server's message on a 403", async () => {
    log.queuedResponses.push(
      statusResponse(403, 'pods "web" is forbidden: User "jane" cannot get resource "pods/log"'),
    )
    follow()
    await followerDone
    expect(phase).toBe('failed')
    expect(errorMessage).toContain('cannot get resource "pods/log"')
  })

  it('shows a runtime error as a notice instead of a line', async () => {
    log.queuedResponses.push(response => {
      response.writeHead(200)
      response.end('unable to retrieve container logs for containerd://1234')
    })
    follow({
      ...runningContainer,
      isRunning: false,
      willRestart: false,
      termination: { exitCode: 0, reason: '' },
    })
    await followerDone
    expect(lines).toEqual([])
    expect(notices).toEqual([
      'The log of container app in Pod web was removed or rotated on the node. Kubelet message: unable to retrieve container logs for containerd://1234',
    ])
  })

  it('resumes after expired credentials are renewed', async () => {
    log.write('a')
    follow()
    await waitForLines('a')
    server.handler = (_, response) =>
      sendJson(response, 401, { kind: 'Status', message: 'Unauthorized', code: 401 })
    log.disconnect()
    await waitFor(() => expect([phase, session.state.get().phase]).toEqual(['retrying', 'loginNeeded']))
    log.write('b')
    server.handler = ({ url }, response) => log.serve(url, response)
    session.retry()
    await waitForLines('a', 'b')
    expect(notices).toEqual([])
  })
})

it('does not leak listeners while a waiting container receives updates', async () => {
  const addListener = vi.spyOn(EventTarget.prototype, 'addEventListener')
  const removeListener = vi.spyOn(EventTarget.prototype, 'removeEventListener')
  const waiting = {
    ...runningContainer,
    restartCount: null,
    isRunning: false,
    waitingReason: 'CrashLoopBackOff',
  }
  const activeFollower = follow(waiting)
  for (let update = 0; update < 500; update++) {
    activeFollower.update(waiting, 'uid-1')
    await new Promise(setImmediate)
    expect(session.resumeCount.listenerCount).toBeLessThanOrEqual(1)
  }
  activeFollower.close()
  await followerDone
  const leakedCount = addListener.mock.calls.length - removeListener.mock.calls.length
  vi.restoreAllMocks()
  // The server's sockets add a few listeners.
  expect(leakedCount).toBeLessThan(100)
})

it('closes the connection and cancels waits on close', async () => {
  log.write('a')
  const activeFollower = follow()
  await waitForConnection()
  activeFollower.close()
  await followerDone
  await waitFor(() => expect(log.openStreamCount).toBe(0))
  expect(session.resumeCount.listenerCount).toBe(0)
})
