import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { request } from 'node:http'
import { connect } from 'node:net'
import { tmpdir } from 'node:os'
import { join, relative } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { WebSocket } from 'ws'
import type { Handlers } from '#shared/ipc/index.ts'
import { type ServeHost, serve } from './serve.ts'

let rendererDir: string
let host: ServeHost
const html = '<!doctype html><meta name="csp-nonce" content=""><title>page</title>'

beforeAll(async () => {
  rendererDir = await mkdtemp(join(tmpdir(), 'page-'))
  await writeFile(join(rendererDir, 'index.html'), html)
  await writeFile(join(rendererDir, 'app.js'), 'export {}')
  await writeFile(join(rendererDir, 'secret.key'), 'unsupported file type')
  host = await startHost()
})
afterAll(async () => {
  await host.close()
  await rm(rendererDir, { recursive: true })
})

const startHost = (): Promise<ServeHost> =>
  serve({ handlers: {} as Handlers, rendererDir, port: 0, log: { error: () => undefined } })

interface HttpResponse {
  readonly status: number
  readonly headers: Record<string, unknown>
  readonly body: string
}

const sendRequest = (
  path: string,
  headers: Record<string, string> = {},
  method = 'GET',
): Promise<HttpResponse> =>
  new Promise((resolve, reject) => {
    request({ host: '127.0.0.1', port: host.port, path, method, headers }, response => {
      let body = ''
      response.on('data', chunk => {
        body += String(chunk)
      })
      response.on('end', () => resolve({ status: response.statusCode ?? 0, headers: response.headers, body }))
    })
      .on('error', reject)
      .end()
  })

/** Connects and sends `message`. Resolves with the first reply, the close code or the error message. */
const connectAndSend = (
  server: ServeHost,
  message: object | null,
  options: { origin?: string; host?: string; path?: string } = {},
) =>
  new Promise<string>(resolve => {
    const origin = options.origin ?? `http://127.0.0.1:${server.port}`
    const headers = options.host === undefined ? {} : { host: options.host }
    const socket = new WebSocket(`ws://127.0.0.1:${server.port}${options.path ?? '/ws'}`, { origin, headers })
    socket.on('open', () => message !== null && socket.send(JSON.stringify(message)))
    socket.on('message', data => {
      resolve(data.toString())
      socket.close()
    })
    socket.on('close', code => resolve(`closed ${code}`))
    socket.on('error', error => resolve(error.message))
  })

const tokenOf = (server: ServeHost): string => new URL(server.address).hash.replace('#token=', '')

describe('static files', () => {
  it('serves the page uncached, with a CSP and a fresh nonce', async () => {
    const [first, second] = [await sendRequest('/'), await sendRequest('/index.html')]
    const policy = String(first.headers['content-security-policy'])
    expect(policy).toContain("default-src 'none'")
    expect(policy).not.toMatch(/unsafe|\*/)
    expect(policy).toContain(`connect-src ws://127.0.0.1:${host.port};`)
    const nonce = /content="([^"]+)"/.exec(first.body)?.[1]
    expect(policy).toContain(`'nonce-${nonce}'`)
    expect(second.body).not.toContain(String(nonce))
    expect(first.headers['cache-control']).toBe('no-store')
  })

  it.each([
    '/../package.json',
    '/%2e%2e/%2e%2e/etc/passwd',
    '/..%2f..%2fetc/passwd',
    '/a%00.js',
    '/%',
    '/secret.key',
    '/missing.js',
    '/..\\x.js',
  ])('returns 404 for %s', async path => {
    expect((await sendRequest(path)).status).toBe(404)
  })

  it('rejects an unknown Host and unsupported methods', async () => {
    expect((await sendRequest('/', { host: 'evil.example' })).status).toBe(403)
    expect((await sendRequest('/', { host: `evil.example:${host.port}` })).status).toBe(403)
    expect((await sendRequest('/', {}, 'POST')).status).toBe(405)
  })
})

/** Sends a raw HTTP request that a client library would reject, and returns the whole response. */
const sendRaw = (lines: readonly string[]): Promise<string> =>
  new Promise((resolve, reject) => {
    const socket = connect(host.port, '127.0.0.1', () => socket.write(`${lines.join('\r\n')}\r\n\r\n`))
    let text = ''
    socket.on('data', chunk => {
      text += String(chunk)
    })
    socket.on('close', () => resolve(text))
    socket.on('error', reject)
  })

describe('raw requests', () => {
  it.each([
    ['no Host', ['GET / HTTP/1.0']],
    ['an empty Host', ['GET / HTTP/1.1', 'Host:', 'Connection: close']],
    ['a Host with a different port', ['GET / HTTP/1.1', 'Host: 127.0.0.1:1', 'Connection: close']],
    ['a DNS-rebound hostname', ['GET / HTTP/1.1', 'Host: rebound.example', 'Connection: close']],
    ['the wildcard address', ['GET / HTTP/1.1', 'Host: 0.0.0.0', 'Connection: close']],
  ])('rejects a request with %s', async (_name, lines) => {
    const response = await sendRaw(lines)
    expect(response).toMatch(/^HTTP\/1\.1 40[03]/)
    expect(response).not.toContain('<title>')
  })

  it.each([
    '/../serve.ts',
    '//etc/passwd',
    '/./../../etc/passwd',
    '/assets/../../x.js',
    'http://evil.example/',
  ])('returns 404 for the path %s', async path => {
    const response = await sendRaw([
      `GET ${path} HTTP/1.1`,
      `Host: 127.0.0.1:${host.port}`,
      'Connection: close',
    ])
    expect(response).toMatch(/^HTTP\/1\.1 404/)
  })

  it('does not serve a file outside the renderer folder', async () => {
    const outside = await mkdtemp(join(tmpdir(), 'outside-'))
    await writeFile(join(outside, 'x.js'), 'secret')
    expect((await sendRequest(`/${relative(rendererDir, join(outside, 'x.js'))}`)).status).toBe(404)
    await rm(outside, { recursive: true })
  })

  it('sets security headers and no CORS headers or cookies', async () => {
    const { headers } = await sendRequest('/', { origin: 'http://evil.example' })
    expect(headers['access-control-allow-origin']).toBeUndefined()
    expect(headers['set-cookie']).toBeUndefined()
    expect(headers['x-content-type-options']).toBe('nosniff')
    expect(headers['referrer-policy']).toBe('no-referrer')
    expect(headers['cross-origin-resource-policy']).toBe('same-origin')
    expect(String(headers['content-security-policy'])).toContain("frame-ancestors 'none'")
  })
})

describe('WebSocket', () => {
  it('accepts the token once, and the session key afterwards', async () => {
    const freshHost = await startHost()
    const first = await connectAndSend(freshHost, { token: tokenOf(freshHost) })
    const { session } = JSON.parse(first) as { session: string }
    expect(await connectAndSend(freshHost, { token: tokenOf(freshHost) })).toBe('closed 4401')
    expect(JSON.parse(await connectAndSend(freshHost, { session }))).toEqual({ session })
    await freshHost.close()
  })

  it.each([
    ['a wrong token', { token: 'x' }],
    ['an empty token', { token: '' }],
    ['an unknown session', { session: 'x' }],
    ['missing credentials', {}],
    ['a non-string token', { token: ['x'] }],
    ['a session key of __proto__', { session: '__proto__' }],
    ['a protocol message before authentication', { type: 'cancel', id: 1 }],
  ])('closes with code 4401 on %s', async (_name, message) => {
    expect(await connectAndSend(host, message)).toBe('closed 4401')
  })

  it('closes if the first message is oversized or malformed', async () => {
    expect(await connectAndSend(host, { token: 'x'.repeat(2 * 1024 * 1024) })).toMatch(/closed (1009|1006)/)
    expect(await connectAndSend(host, { token: 'x'.repeat(100_000) })).toBe('closed 4401')
    expect(await connectAndSend(host, 'token' as unknown as object)).toBe('closed 4401')
  })

  it('ignores a valid token sent after an invalid one', async () => {
    const freshHost = await startHost()
    const replies = await new Promise<readonly string[]>(resolve => {
      const received: string[] = []
      const socket = new WebSocket(`ws://127.0.0.1:${freshHost.port}/ws`, {
        origin: `http://127.0.0.1:${freshHost.port}`,
      })
      socket.on('open', () => {
        socket.send(JSON.stringify({ token: 'wrong' }))
        socket.send(JSON.stringify({ token: tokenOf(freshHost) }))
      })
      socket.on('message', data => received.push(String(data)))
      socket.on('close', () => resolve(received))
    })
    expect(replies).toEqual([])
    expect(JSON.parse(await connectAndSend(freshHost, { token: tokenOf(freshHost) }))).toHaveProperty(
      'session',
    )
    await freshHost.close()
  })

  it.each([
    'http://127.0.0.1',
    'https://127.0.0.1:PORT',
    'http://127.0.0.1:PORT.evil.example',
    'null',
    'file://',
  ])('rejects the origin %s', async origin => {
    expect(await connectAndSend(host, null, { origin: origin.replace('PORT', String(host.port)) })).toContain(
      '403',
    )
  })

  it('rejects an unknown Origin, Host or path', async () => {
    expect(await connectAndSend(host, null, { origin: 'http://evil.example' })).toContain('403')
    expect(
      await connectAndSend(host, null, { host: 'evil.example', origin: 'http://evil.example' }),
    ).toContain('403')
    expect(await connectAndSend(host, null, { path: '/other' })).toContain('404')
  })
})

describe('socket resets', () => {
  const upgradeRequest = (origin: string, version: number): string =>
    [
      'GET /ws HTTP/1.1',
      `Host: 127.0.0.1:${host.port}`,
      `Origin: ${origin}`,
      'Upgrade: websocket',
      'Connection: Upgrade',
      `Sec-WebSocket-Version: ${version}`,
      'Sec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==',
      '\r\n',
    ].join('\r\n')

  it.each([
    ['an upgrade with a bad origin', () => upgradeRequest('http://evil.example', 13)],
    ['an upgrade with a bad version', () => upgradeRequest(`http://127.0.0.1:${host.port}`, 99)],
    ['an accepted upgrade', () => upgradeRequest(`http://127.0.0.1:${host.port}`, 13)],
    ['a plain request', () => `GET / HTTP/1.1\r\nHost: 127.0.0.1:${host.port}\r\n\r\n`],
  ])('survives a reset during %s', async (_name, buildRequest) => {
    const uncaught: unknown[] = []
    const onUncaught = (error: unknown): unknown => uncaught.push(error)
    process.on('uncaughtException', onUncaught)
    for (let attempt = 0; attempt < 300; attempt++) {
      await new Promise<void>(resolve => {
        const socket = connect(host.port, '127.0.0.1', () => {
          socket.write(buildRequest(), () => setTimeout(() => socket.resetAndDestroy(), attempt % 3))
        })
        socket.on('error', () => undefined)
        socket.on('close', () => resolve())
      })
    }
    process.off('uncaughtException', onUncaught)
    expect(uncaught).toEqual([])
    expect((await sendRequest('/')).status).toBe(200)
  })
})

it('includes the port in the error if the port is in use', async () => {
  await expect(
    serve({ handlers: {} as Handlers, rendererDir, port: host.port, log: { error: () => undefined } }),
  ).rejects.toThrow(String(host.port))
})
