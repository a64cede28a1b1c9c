import { expect, it } from 'vitest'
import { systemClock } from '#shared/async/index.ts'
import type { StreamSource, TerminalOutput } from '#shared/ipc/index.ts'
import { OutputRing } from './outputRing.ts'

const capacity = 256 * 1024
const testBytes = (from: number, length: number): Uint8Array =>
  Uint8Array.from({ length }, (_, index) => ((from + index) * 31) % 251)
const isSettled = async (promise: Promise<unknown>): Promise<boolean> =>
  Promise.race([promise.then(() => true), new Promise<boolean>(resolve => setImmediate(resolve, false))])

function createRing(): OutputRing {
  return new OutputRing(systemClock, capacity)
}

function drain(reader: StreamSource<unknown, TerminalOutput>): {
  bytes: Buffer
  from: number
  skipped: number
} {
  const parts: Uint8Array[] = []
  let [from, skipped] = [-1, 0]
  for (let value = reader.nextValue(); value !== undefined; value = reader.nextValue()) {
    if (from < 0) from = value.from
    skipped += value.skipped
    parts.push(value.bytes)
  }
  return { bytes: Buffer.concat(parts), from, skipped }
}

it.each([1, 1000, 65_535, 65_536, 65_537, 200_000, 262_143, 262_144, 262_145, 700_000])(
  'keeps the newest bytes at their original offsets after writing %d bytes',
  async total => {
    const ring = createRing()
    for (let offset = 0; offset < total; offset += 10_007)
      await ring.push(testBytes(offset, Math.min(10_007, total - offset)))
    expect(ring.end).toBe(total)
    const { bytes, from, skipped } = drain(ring.openReader(0, () => undefined))
    const retained = Math.min(total, capacity)
    expect([from, skipped, bytes.byteLength]).toEqual([total - retained, total - retained, retained])
    expect(bytes.equals(testBytes(from, retained))).toBe(true)
  },
)

it('returns at most 64 KB per read and notifies if more is available', async () => {
  const ring = createRing()
  await ring.push(testBytes(0, 100_000))
  let notifications = 0
  const reader = ring.openReader(0, () => notifications++)
  expect(reader.nextValue()?.bytes.byteLength).toBe(65_536)
  expect(notifications).toBe(1)
  expect(reader.nextValue()).toMatchObject({ from: 65_536, skipped: 0, isEnded: false })
  expect([notifications, reader.nextValue()]).toEqual([1, undefined])
})

it('starts at the requested offset, clamped to the end', async () => {
  const ring = createRing()
  await ring.push(testBytes(0, 1000))
  expect(drain(ring.openReader(900, () => undefined)).bytes.equals(testBytes(900, 100))).toBe(true)
  const pastEnd = ring.openReader(5000, () => undefined)
  expect(pastEnd.nextValue()).toBeUndefined()
  await ring.push(testBytes(1000, 10))
  expect(pastEnd.nextValue()).toMatchObject({ from: 1000, skipped: 0 })
})

it('blocks the writer until an active reader catches up', async () => {
  const ring = createRing()
  const reader = ring.openReader(0, () => undefined)
  await ring.push(testBytes(0, capacity))
  const pendingPush = ring.push(testBytes(capacity, 10_000))
  expect(await isSettled(pendingPush)).toBe(false)
  const first = reader.nextValue()
  expect(await isSettled(pendingPush)).toBe(true)
  const rest = drain(reader)
  const allBytes = Buffer.concat([first?.bytes ?? new Uint8Array(), rest.bytes])
  expect(rest.skipped).toBe(0)
  expect(allBytes.equals(testBytes(0, capacity + 10_000))).toBe(true)
})

it('wakes all blocked writers when a reader advances', async () => {
  const ring = createRing()
  const reader = ring.openReader(0, () => undefined)
  await ring.push(testBytes(0, capacity))
  const writers = [
    ring.push(testBytes(0, 1000)),
    ring.push(testBytes(0, 1000)),
    ring.push(testBytes(0, 1000)),
  ]
  for (const writer of writers) expect(await isSettled(writer)).toBe(false)
  reader.nextValue()
  for (const writer of writers) expect(await isSettled(writer)).toBe(true)
  expect(drain(reader).skipped).toBe(0)
})

it('stops waiting for an idle or closed reader', async () => {
  let now = 0
  const timers: (() => void)[] = []
  const clock = {
    now: () => now,
    elapsed: () => now,
    after: (_: number, run: () => void) => {
      timers.push(run)
      return { cancel: () => undefined }
    },
  }
  const ring = new OutputRing(clock, capacity)
  const idleReader = ring.openReader(0, () => undefined)
  await ring.push(testBytes(0, capacity))
  const first = ring.push(testBytes(0, 10))
  expect(await isSettled(first)).toBe(false)
  now += 5000
  for (const run of timers.splice(0)) run()
  expect(await isSettled(first)).toBe(true)
  expect(idleReader.nextValue()?.skipped).toBe(10)
  const second = ring.push(testBytes(0, capacity + 1))
  expect(await isSettled(second)).toBe(false)
  idleReader.close()
  expect(await isSettled(second)).toBe(true)
})

it('reports the end of output once and can resume afterward', async () => {
  const ring = createRing()
  const reader = ring.openReader(0, () => undefined)
  await ring.push(testBytes(0, 5))
  ring.setEnded(true)
  expect(reader.nextValue()).toMatchObject({ isEnded: true })
  expect(reader.nextValue()).toBeUndefined()
  ring.setEnded(false)
  expect(reader.nextValue()).toMatchObject({ from: 5, isEnded: false })
})
