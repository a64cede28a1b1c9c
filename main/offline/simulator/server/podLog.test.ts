import { mkdtemp, rm } from 'node:fs/promises'
import { createServer, type Server } from 'node:http'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { sendRequest } from '#test/support/simulator/client.ts'
import { pod } from '#test/support/simulator/server.ts'
import { type LogRequest, type PodLogs, sendPodLog } from './podLog.ts'
import { sendStatus } from './respond.ts'
import { StatusError } from './status.ts'

const now = Date.parse('2026-01-02T03:04:05.678Z')
const web = pod(
  'web',
  'a',
  {
    spec: { containers: [{ name: 'app' }, { name: 'proxy' }], initContainers: [{ name: 'prepare' }] },
    status: {
      containerStatuses: [
        { name: 'app', state: { running: {} } },
        { name: 'proxy', state: { waiting: { reason: 'ImagePullBackOff' } } },
      ],
    },
  },
  {},
)
let folder: string
let server: Server
let lastRequest: LogRequest | null = null
const logs: PodLogs = {
  async *read(request) {
    lastRequest = request
    yield 'one\n'
    yield Buffer.from('two\n')
  },
}

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'gatehouse-log-'))
  server = createServer((request, response) => {
    const { searchParams } = new URL(request.url ?? '', 'http://x')
    sendPodLog(logs, web, searchParams, request, response, now).catch((error: unknown) => {
      if (error instanceof StatusError) sendStatus(response, error)
      else response.destroy()
    })
  })
  await new Promise<void>(resolve => server.listen(join(folder, 'sock'), resolve))
})
afterAll(async () => {
  server.close()
  await rm(folder, { recursive: true })
})

it.each([
  [
    '',
    400,
    'a container name must be specified for pod web, choose one of: [app proxy] or one of the init containers: [prepare]',
  ],
  ['container=missing', 400, 'container missing is not valid for pod web'],
  [
    'container=proxy',
    400,
    'container "proxy" in pod "web" is waiting to start: trying and failing to pull image',
  ],
  ['container=app&previous=true', 400, 'previous terminated container "app" in pod "web" not found'],
  ['container=app&tailLines=x', 400, 'strconv.ParseInt: parsing "x": invalid syntax'],
  [
    'container=app&limitBytes=0',
    422,
    'PodLogOptions.core "web" is invalid: limitBytes: Invalid value: 0: must be greater than 0',
  ],
  [
    'container=app&sinceSeconds=1&sinceTime=2026-01-01T00:00:00Z',
    422,
    'PodLogOptions.core "web" is invalid: <nil>: Forbidden: at most one of `sinceTime` or `sinceSeconds` may be specified',
  ],
])('rejects the query "%s" with %i: %s', async (query, code, message) => {
  const { status, text } = await sendRequest(join(folder, 'sock'), `/?${query}`)
  expect([status, (JSON.parse(text) as { message: string }).message]).toEqual([code, message])
})

it('passes the log options through and truncates sinceTime to seconds', async () => {
  const query = 'container=app&tailLines=7&timestamps=true&follow=1&sinceTime=2026-01-02T03:04:05.999Z'
  expect((await sendRequest(join(folder, 'sock'), `/?${query}`)).text).toBe('one\ntwo\n')
  expect(lastRequest).toMatchObject({
    container: 'app',
    tailLines: 7,
    timestamps: true,
    follow: true,
    isPrevious: false,
    since: Date.parse('2026-01-02T03:04:05Z'),
  })
  await sendRequest(join(folder, 'sock'), '/?container=app&sinceSeconds=60')
  expect(lastRequest).toMatchObject({ since: now - 60_000, tailLines: null })
})

it('stops after limitBytes', async () => {
  expect((await sendRequest(join(folder, 'sock'), '/?container=app&limitBytes=6')).text).toBe('one\ntw')
})
