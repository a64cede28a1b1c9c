import { expect, test } from 'vitest'
import { systemClock } from '#shared/async/index.ts'
import { KnownSecrets } from './knownSecrets.ts'
import { LogBuffer } from './logBuffer.ts'
import { describeOperation, formatRequestPath } from './operation.ts'
import { RequestRecorder } from './requestRecorder.ts'
import { quantile } from './summary.ts'

const createRequest = (path: string, query: Record<string, string | number> = {}, method = 'GET') => ({
  method,
  path,
  query,
})

test.each([
  [createRequest('/api/v1/pods'), 'list pods'],
  [createRequest('/api/v1/namespaces/shop/pods', { watch: 1 }), 'watch pods'],
  [createRequest('/api/v1/namespaces/shop'), 'get namespaces'],
  [createRequest('/api/v1/namespaces/shop/pods/web/log'), 'get pods/log'],
  [createRequest('/apis/apps/v1/namespaces/shop/deployments/web'), 'get deployments.apps'],
  [
    createRequest('/apis/authorization.k8s.io/v1/selfsubjectaccessreviews', {}, 'POST'),
    'create selfsubjectaccessreviews.authorization.k8s.io',
  ],
  [createRequest('/version'), 'GET /version'],
  [createRequest('/openapi/v3/apis/apps/v1'), 'GET /openapi'],
])('describes %j as %s', (request, operation) => {
  expect(describeOperation(request)).toBe(operation)
})

test('formats a path without continue tokens or credentials', () => {
  expect(formatRequestPath('/api/v1/pods', { limit: 500, continue: 'abc', labelSelector: '' })).toBe(
    '/api/v1/pods?limit=500&continue=…',
  )
  expect(formatRequestPath('/x', { token: 'abcdefghijklmnop' })).not.toContain('abcdefghijklmnop')
})

test('keeps recent requests, newest first, and all open streams', () => {
  const recorder = new RequestRecorder(systemClock, new KnownSecrets())
  const begin = (path: string, isStream = false) =>
    recorder.begin({ context: 'a', method: 'GET', path, query: isStream ? { watch: 1 } : {}, isStream })
  const stream = begin('/api/v1/pods', true)
  stream.onResponse(200, {})
  stream.onData(10)
  for (let index = 0; index < 500; index++) {
    const request = begin(`/api/v1/nodes/n${index}`)
    if (index % 2 === 0) request.onRetry()
    request.onResponse(200, { warning: ['299 - "a"', '299 - "b"'], 'audit-id': 'x1' })
    request.onData(100)
    request.onEnd(index === 499 ? 'serverFault' : null)
    request.onEnd(null)
  }
  const timings = recorder.getTimings('a', true)
  expect(timings).toMatchObject({ total: 501, failed: 1 })
  expect(timings.requests).toHaveLength(200)
  expect(timings.requests[0]).toMatchObject({
    path: '/api/v1/nodes/n499',
    failure: 'serverFault',
    warnings: 2,
    auditId: 'x1',
  })
  expect(timings.streams).toMatchObject([{ operation: 'watch pods', bytes: 10, totalMs: null }])
  expect(timings.operations).toMatchObject([{ operation: 'get nodes', count: 200, failed: 1, bytes: 20_000 }])
  stream.onEnd('cancelled')
  expect(recorder.getTotals('a')).toEqual({ total: 501, failed: 1, streamCount: 0 })
})

test('keeps at most 60 contexts, including the most recent one', () => {
  const recorder = new RequestRecorder(systemClock, new KnownSecrets())
  for (let index = 0; index < 100; index++)
    recorder
      .begin({ context: `c${index}`, method: 'GET', path: '/version', query: {}, isStream: false })
      .onEnd(null)
  expect(recorder.contexts).toHaveLength(60)
  expect(recorder.contexts.at(-1)).toBe('c99')
})

test('computes nearest-rank quantiles', () => {
  expect([
    quantile([], 0.5),
    quantile([1], 0.95),
    quantile([1, 2, 3, 4], 0.5),
    quantile([1, 2, 3, 4], 0.95),
  ]).toEqual([0, 1, 2, 4])
})

test('returns buffered log lines after an ID and counts dropped ones', () => {
  const buffer = new LogBuffer()
  const write = (count: number) => {
    for (let index = 0; index < count; index++)
      buffer.write(
        `${JSON.stringify({ level: 40, time: '2026-01-01T00:00:00.000Z', context: 'c', n: 1, msg: 'x' })}\n`,
      )
  }
  write(3)
  const first = buffer.since(0)
  expect(first.lines).toHaveLength(3)
  expect(first.lines[0]).toEqual({
    id: 1,
    time: Date.parse('2026-01-01'),
    level: 'warn',
    message: 'x',
    context: 'c',
    fields: '{"n":1}',
  })
  expect(buffer.since(first.lastId).lines).toEqual([])
  write(2)
  expect(buffer.since(first.lastId).lines.map(({ id }) => id)).toEqual([4, 5])
  write(5000)
  const later = buffer.since(5)
  expect(later.lines).toHaveLength(2000)
  expect(later.lines.length + later.missedCount).toBe(5000)
  expect(later.lines.at(-1)?.id).toBe(5005)
})

test.each([
  ['inside base64 text', (secret: string) => Buffer.from(`user:${secret}`).toString('base64')],
  ['in double-encoded JSON', (secret: string) => JSON.stringify(JSON.stringify({ a: secret }))],
  ['in a URL', (secret: string) => `x=${encodeURIComponent(secret)}`],
  ['in hexadecimal', (secret: string) => Buffer.from(secret).toString('hex')],
  ['that is truncated', (secret: string) => `${secret.slice(0, 25)}…`],
])('masks a known secret %s', (_name, encode) => {
  const secrets = new KnownSecrets()
  const secret = 'k9"+/ü value-of-a-long-secret-0123456789'
  secrets.add(secret)
  const masked = secrets.mask(`a ${encode(secret)} b`)
  expect(masked).toContain('[redacted]')
  expect(masked).not.toContain('value-of-a-long')
  expect(masked).not.toContain(Buffer.from('long-secret').toString('hex'))
})

test('ignores empty and short secrets', () => {
  const secrets = new KnownSecrets()
  secrets.add('', '   ', 'admin')
  expect(secrets.size).toBe(0)
  expect(secrets.mask('admin of a cluster')).toBe('admin of a cluster')
})
