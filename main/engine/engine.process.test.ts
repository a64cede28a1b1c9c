import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { sampleEntry } from '#main/offline/snapshot/sampleEntry.ts'
import { createEngine, type Engine } from './engine.ts'

let folder: string
let engine: Engine

beforeEach(async () => {
  folder = mkdtempSync(join(tmpdir(), 'engine-'))
  engine = await createEngine({ host: 'serve', version: '0', env: { HOME: folder } })
})

afterEach(() => {
  vi.unstubAllEnvs()
  rmSync(folder, { recursive: true, force: true })
})

/** Makes the sample cluster fail to start, since its socket is in the temp directory (except on Windows). */
function stubMissingTempDir(): void {
  vi.stubEnv('TMPDIR', join(folder, 'nonexistent'))
}

test.skipIf(process.platform === 'win32')(
  'retries a failed sample cluster start on the next open',
  async () => {
    stubMissingTempDir()
    await expect(engine.contexts.open(sampleEntry.id)).rejects.toThrow(/nonexistent/)
    vi.unstubAllEnvs()
    const api = await engine.contexts.open(sampleEntry.id)
    await expect.poll(() => api.session.state.get().phase).toBe('ready')
    await engine.close()
  },
)

test.skipIf(process.platform === 'win32')(
  'closes cleanly after the sample cluster fails to start',
  async () => {
    stubMissingTempDir()
    const openFailure = expect(engine.contexts.open(sampleEntry.id)).rejects.toThrow(/nonexistent/)
    await expect(engine.close()).resolves.toBeUndefined()
    await openFailure
    await expect(engine.close()).resolves.toBeUndefined()
  },
)

test('reports a failed login shell with the context list', async () => {
  const desktopEngine = await createEngine({
    host: 'electron',
    version: '0',
    env: { HOME: folder },
    shellEnv: null,
  })
  expect(desktopEngine.kubeconfig.list.get().hasShellFailed).toBe(true)
  expect(engine.kubeconfig.list.get().hasShellFailed).toBeUndefined()
  await Promise.all([desktopEngine.close(), engine.close()])
})
