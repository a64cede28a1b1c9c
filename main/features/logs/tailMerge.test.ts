import { Buffer } from 'node:buffer'
import { expect, it, vi } from 'vitest'
import { Slicer } from '#main/cluster/watch/index.ts'
import { systemClock } from '#shared/async/index.ts'
import { type TailInput, TailMerge } from './tailMerge.ts'

const pushLine = (input: TailInput, time: number, length = 1): void =>
  input.push({
    bytes: Buffer.alloc(length),
    truncatedBytes: 0,
    time: { prefixLength: 0, second: time, nanosecond: 0 },
  })

/** Pushes lines until the input is full and returns their count. */
async function fill(input: TailInput, length: number): Promise<number> {
  for (let count = 1; count < 10_000; count++) {
    pushLine(input, count, length)
    const hasSpace = await Promise.race([
      input.waitForSpace().then(() => true),
      Promise.resolve().then(() => false),
    ])
    if (!hasSpace) return count
  }
  return Number.POSITIVE_INFINITY
}

it('merges lines in timestamp order', async () => {
  const emitted: [number, number][] = []
  const merge = new TailMerge(systemClock, new Slicer(), (source, { time }) =>
    emitted.push([source, time.second]),
  )
  const [a, b] = [merge.add(0), merge.add(1)]
  const done = merge.run()
  for (const time of [1, 4, 5]) pushLine(a, time)
  for (const time of [2, 3, 6]) pushLine(b, time)
  a.end()
  b.end()
  await done
  expect(emitted).toEqual([
    [0, 1],
    [1, 2],
    [1, 3],
    [0, 4],
    [0, 5],
    [1, 6],
  ])
})

it.each([
  [1, 2000],
  [1024, 1024],
  [100_000, 11],
  [1024 * 1024, 1],
])('pauses an input of %d-byte lines at line %d (limits: 1 MiB or 2,000 lines)', async (length, capacity) => {
  const emit = vi.fn()
  const merge = new TailMerge(systemClock, new Slicer(), emit)
  const [fullInput, idleInput] = [merge.add(0), merge.add(1)]
  const done = merge.run()
  expect(await fill(fullInput, length)).toBe(capacity)
  expect(emit).not.toHaveBeenCalled()
  const spaceAvailable = fullInput.waitForSpace()
  idleInput.end()
  // Resolves once all buffered lines have been emitted.
  await spaceAvailable
  expect(emit).toHaveBeenCalledTimes(capacity)
  fullInput.end()
  await done
})
