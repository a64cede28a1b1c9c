import { expect, it, onTestFinished, vi } from 'vitest'
import { spawnWorker } from './spawn.ts'

it.each([
  [undefined, 3072, 3072],
  ['45.5.0', 3072, 1024],
  ['45.5.0', 256, 256],
])('with Electron %s, a requested heap of %i MB becomes %i MB', (electron, memoryMb, expected) => {
  Object.assign(process.versions, { electron })
  onTestFinished(() => void Reflect.deleteProperty(process.versions, 'electron'))
  const worker = spawnWorker({ url: new URL('data:text/javascript,'), memoryMb, data: null, onExit: vi.fn() })
  onTestFinished(async () => void (await worker.terminate()))
  expect(worker.resourceLimits?.maxOldGenerationSizeMb).toBe(expected)
})
