import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { afterEach, beforeEach, expect, test } from 'vitest'
import type { Clock } from '#shared/async/index.ts'
import { FileTimeoutError, TimeoutFileSystem } from './fileSystem.ts'
import { FileReader } from './files.ts'

let folder: string
let recoveries = 0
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
let disk: TimeoutFileSystem

beforeEach(() => {
  folder = mkdtempSync(path.join(tmpdir(), 'disk-'))
  writeFileSync(path.join(folder, 'a'), 'contexts: [{name: x, context: {}}]')
  recoveries = 0
  timers = []
  disk = new TimeoutFileSystem(clock, () => recoveries++)
})
afterEach(() => rmSync(folder, { recursive: true }))

/** Simulates an operation that times out. Returns a function that completes it. */
async function stall(file: string): Promise<(value: string) => void> {
  const { promise, resolve } = Promise.withResolvers<string>()
  const rejection = expect(disk.withTimeout(file, () => promise)).rejects.toThrow(FileTimeoutError)
  for (const run of [...timers]) run()
  await rejection
  return resolve
}

test('fails fast on a path that timed out, but not on other paths', async () => {
  await stall('/mnt/a')
  await expect(disk.stat('/mnt/a')).rejects.toThrow(FileTimeoutError)
  expect(await disk.stat(folder)).not.toBeNull()
  expect(timers).toEqual([])
})

test('reports a late completion and unblocks the path', async () => {
  const complete = await stall('/mnt/a')
  expect(recoveries).toBe(0)
  complete('late result')
  await expect.poll(() => recoveries).toBe(1)
  expect(disk.isBlocked('/mnt/a')).toBe(false)
  expect(await disk.stat(path.join(folder, 'missing'))).toBeNull()
})

test('limits stalled operations so that they cannot exhaust the thread pool', async () => {
  await stall('/mnt/a')
  expect(disk.isBlocked(folder)).toBe(false)
  const complete = await stall('/mnt/b')
  await expect(disk.stat(folder)).rejects.toThrow(FileTimeoutError)
  complete('late result')
  await expect.poll(() => recoveries).toBe(1)
  expect(await disk.stat(folder)).not.toBeNull()
})

test("keeps a file's cached contexts and reports the error on a timeout", async () => {
  const file = path.join(folder, 'a')
  const reader = new FileReader(disk)
  expect((await reader.read(file)).problem).toBeUndefined()
  await stall(file)
  const { contexts, problem } = await reader.read(file)
  expect(contexts).toHaveLength(1)
  expect(problem?.message).toMatch(/Timed out/)
})
