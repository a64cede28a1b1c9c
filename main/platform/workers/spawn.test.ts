import { expect, it, onTestFinished, vi } from 'vitest'
import { spawnWorker } from './spawn.ts'

it.each([
  ['Node.js', 3072, 3072, undefined],
  ['Electron', 3072, 1024, '45.5.0'],
  ['Electron', 256, 256, '45.5.0'],
])('in %s, requesting %i MB gives a heap limit of %i MB', (_runtime, memoryMb, expected, electron) => {
  Object.assign(process.versions, { electron })
  onTestFinished(() => void Reflect.deleteProperty(process.versions, 'electron'))
  const worker = spawnWorker({ url: new URL('data:text/javascript,'), memoryMb, data: null, onExit: vi.fn() })
  onTestFinished(async () => void (await worker.terminate()))
  expect(worker.resourceLimits?.maxOldGenerationSizeMb).toBe(expected)
})
