import { expect, it, vi } from 'vitest'
import { serveStaticFile } from './staticFiles.ts'

vi.mock('node:path', async importOriginal => ({
  ...(await importOriginal<typeof import('node:path')>()).win32,
}))
// Each file contains its own path.
vi.mock('node:fs/promises', () => ({ readFile: async (path: string) => Buffer.from(path) }))

it.each(['/', '/index.html', '/INDEX.html', '/assets/../index.html', '/../../index.html'])(
  'serves %s with a content security policy on Windows',
  async path => {
    const { status, headers, body } = await serveStaticFile('C:\\app', path, [])
    expect([status, body.toString().toLowerCase()]).toEqual([200, 'c:\\app\\index.html'])
    expect(headers['content-security-policy']).toContain('default-src')
    expect(headers['cache-control']).toBe('no-store')
  },
)

it.each(['../secret.json', '/..%5Csecret.json', '/D:/secret.json'])('rejects %s on Windows', async path => {
  expect((await serveStaticFile('C:\\app', path, [])).status).toBe(404)
})
