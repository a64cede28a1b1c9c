import { afterEach, expect, it, vi } from 'vitest'
import { startProgress } from './progress.ts'

afterEach(() => vi.useRealTimers())

it.each([
  [true, ['\r\u001b[KTracing 2/3', '\r\u001b[K']],
  [false, []],
])('shows and erases progress only on a terminal (isTTY: %s)', (isTTY, expected) => {
  vi.useFakeTimers({ toFake: ['performance'] })
  const written: string[] = []
  const stream = { isTTY, write: (chunk: Buffer) => written.push(chunk.toString()) }
  const progress = startProgress('Tracing', 3, stream as unknown as NodeJS.WriteStream)
  progress.update(1)
  vi.advanceTimersByTime(1000)
  progress.update(2)
  progress.end()
  expect(written).toEqual(expected)
})
