import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { afterEach, beforeEach, expect, test } from 'vitest'
import type { Clock } from '#shared/async/index.ts'
import { FileTimeoutError, TimeoutFileSystem } from './fileSystem.ts'
import { KubeconfigReader } from './files.ts'

let folder: string
let lateCompletionCount = 0
let timers: (() => void)[] = []
const clock: Clock = {
  now: () => 0,
  elapsed: () => 0,
  after: (_delayMs, run) => {
    timers.push(run)
    return {
      cancel: () => {
        timers = timers.filter(other => other !== run)
      },
    }
  },
}
let fileSystem: TimeoutFileSystem

beforeEach(() => {
  folder = mkdtempSync(path.join(tmpdir(), 'disk-'))
  writeFileSync(path.join(folder, 'a'), 'contexts: [{name: x, context: {}}]')
  lateCompletionCount = 0
  timers = []
  fileSystem = new TimeoutFileSystem(clock, () => lateCompletionCount++)
})
afterEach(() => rmSync(folder, { recursive: true }))

/** Simulates an operation that times out. Returns a function that completes it. */
async function stall(file: string): Promise<(value: string) => void> {
  const { promise, resolve } = Promise.withResolvers<string>()
  const rejection = expect(fileSystem.withTimeout(file, () => promise)).rejects.toThrow(FileTimeoutError)
  for (const run of [...timers]) run()
  await rejection
  return resolve
}

test('fails fast on a path that timed out, but not on other paths', async () => {
  await stall('/mnt/a')
  await expect(fileSystem.stat('/mnt/a')).rejects.toThrow(FileTimeoutError)
  expect(await fileSystem.stat(folder)).not.toBeNull()
  expect(timers).toEqual([])
})

test('reports a late completion and unblocks the path', async () => {
  const complete = await stall('/mnt/a')
  expect(lateCompletionCount).toBe(0)
  complete('late result')
  await expect.poll(() => lateCompletionCount).toBe(1)
  expect(fileSystem.isStalled('/mnt/a')).toBe(false)
  expect(await fileSystem.stat(path.join(folder, 'missing'))).toBeNull()
})

test('limits stalled operations so that they cannot exhaust the thread pool', async () => {
  await stall('/mnt/a')
  expect(fileSystem.isStalled(folder)).toBe(false)
  const complete = await stall('/mnt/b')
  await expect(fileSystem.stat(folder)).rejects.toThrow(FileTimeoutError)
  complete('late result')
  await expect.poll(() => lateCompletionCount).toBe(1)
  expect(await fileSystem.stat(folder)).not.toBeNull()
})

test("keeps a file's cached contexts and reports the error on a timeout", async () => {
  const file = path.join(folder, 'a')
  const reader = new KubeconfigReader(fileSystem)
  expect((await reader.read(file)).problem).toBeUndefined()
  await stall(file)
  const { contexts, problem } = await reader.read(file)
  expect(contexts).toHaveLength(1)
  expect(problem?.message).toMatch(/Timed out/)
})
