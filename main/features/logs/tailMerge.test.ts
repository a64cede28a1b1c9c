import { Buffer } from 'node:buffer'
import { expect, it, vi } from 'vitest'
import { TimeSlicer } from '#main/cluster/watch/index.ts'
import { systemClock } from '#shared/async/index.ts'
import { type TailInput, TailMerge } from './tailMerge.ts'

const pushLine = (input: TailInput, second: number, lineBytes = 1): void =>
  input.push({
    bytes: Buffer.alloc(lineBytes),
    truncatedBytes: 0,
    time: { prefixLength: 0, second, nanosecond: 0 },
  })

/** Pushes lines until the input is full and returns their count. */
async function fill(input: TailInput, lineBytes: number): Promise<number> {
  for (let count = 1; count < 10_000; count++) {
    pushLine(input, count, lineBytes)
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
  const merge = new TailMerge(systemClock, new TimeSlicer(), (source, { time }) =>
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
])(
  'pauses an input of %d-byte lines at line %d (limits: 1 MiB or 2,000 lines)',
  async (lineBytes, capacity) => {
    const emit = vi.fn()
    const merge = new TailMerge(systemClock, new TimeSlicer(), emit)
    const [fullInput, idleInput] = [merge.add(0), merge.add(1)]
    const done = merge.run()
    expect(await fill(fullInput, lineBytes)).toBe(capacity)
    expect(emit).not.toHaveBeenCalled()
    const spaceAvailable = fullInput.waitForSpace()
    idleInput.end()
    // Resolves once all buffered lines have been emitted.
    await spaceAvailable
    expect(emit).toHaveBeenCalledTimes(capacity)
    fullInput.end()
    await done
  },
)
