import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { createSettings } from '#main/platform/settings/store.ts'
import { systemClock } from '#shared/async/index.ts'
import { createKubeconfig } from './index.ts'

let home: string
beforeEach(() => {
  home = mkdtempSync(path.join(tmpdir(), 'kubeconfig-many-'))
})
afterEach(() => rmSync(home, { recursive: true }))

const certificateData = Buffer.alloc(1500, 9).toString('base64')

/** Writes a kubectl-style kubeconfig with 25 contexts and certificates. */
function writeKubeconfig(name: string): string {
  const repeat = (render: (index: number) => string) =>
    Array.from({ length: 25 }, (_, i) => render(i)).join('')
  const clusters = repeat(
    i =>
      `- cluster:\n    certificate-authority-data: ${certificateData}\n    server: https://10.0.0.${i}:6443\n  name: c${i}\n`,
  )
  const contexts = repeat(i => `- context:\n    cluster: c${i}\n    user: u${i}\n  name: x${i}\n`)
  const users = repeat(
    i =>
      `- name: u${i}\n  user:\n    client-certificate-data: ${certificateData}\n    client-key-data: ${certificateData}\n`,
  )
  const file = path.join(home, name)
  writeFileSync(
    file,
    `apiVersion: v1\nkind: Config\nclusters:\n${clusters}contexts:\n${contexts}users:\n${users}`,
  )
  return file
}

test('loads 500 contexts from 20 files without blocking the event loop', async () => {
  const files = Array.from({ length: 20 }, (_, index) => writeKubeconfig(String(index)))
  let ticks = 0
  const tick = (): void => {
    ticks++
    immediate = setImmediate(tick)
  }
  let immediate = setImmediate(tick)
  const kubeconfig = await createKubeconfig({
    settings: createSettings(path.join(home, 'settings.json'), { clock: systemClock }),
    clock: systemClock,
    env: { KUBECONFIG: files.join(path.delimiter) },
    home,
    dataFolder: path.join(home, 'data'),
  })
  clearImmediate(immediate)
  const { contexts } = kubeconfig.list.get()
  kubeconfig.close()
  expect(contexts).toHaveLength(500)
  expect(contexts.every(({ problem }) => problem === undefined)).toBe(true)
  // Loading must yield to the event loop at least once per file.
  expect(ticks).toBeGreaterThan(20)
})
