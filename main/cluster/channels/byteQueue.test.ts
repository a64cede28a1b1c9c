import { expect, it } from 'vitest'
import { ByteQueue } from './byteQueue.ts'

const bytes = (length: number, value = 0): Uint8Array => new Uint8Array(length).fill(value)
/** Creates a queue that drops old data, instead of blocking, until a reader attaches. */
const createLossyQueue = () => new ByteQueue(true)
const isSettled = async (promise: Promise<unknown>): Promise<boolean> =>
  Promise.race([promise.then(() => true), new Promise<boolean>(resolve => setImmediate(resolve, false))])

it('yields buffered chunks in order after end', async () => {
  const queue = new ByteQueue()
  for (let value = 0; value < 5; value++) void queue.push(bytes(1, value))
  queue.end()
  const received: number[] = []
  for await (const [value] of queue) received.push(value ?? -1)
  expect(received).toEqual([0, 1, 2, 3, 4])
})

it('blocks the writer until the reader catches up', async () => {
  const queue = new ByteQueue()
  expect(await isSettled(queue.push(bytes(200_000)))).toBe(true)
  const pendingPush = queue.push(bytes(200_000))
  expect(await isSettled(pendingPush)).toBe(false)
  await queue[Symbol.asyncIterator]().next()
  expect(await isSettled(pendingPush)).toBe(true)
})

it('a lossy queue without a reader never blocks and keeps only the last 64 KB', async () => {
  const queue = createLossyQueue()
  for (let value = 0; value < 100; value++)
    expect(await isSettled(queue.push(bytes(10_000, value)))).toBe(true)
  queue.end()
  const chunks: Uint8Array[] = []
  for await (const chunk of queue) chunks.push(chunk)
  const retained = Buffer.concat(chunks)
  expect(retained.byteLength).toBe(64 * 1024)
  expect([retained[0], retained.at(-1)]).toEqual([93, 99])
})

it('a lossy queue applies backpressure once a reader attaches', async () => {
  const queue = createLossyQueue()
  const pendingRead = queue[Symbol.asyncIterator]().next()
  void queue.push(bytes(1))
  await pendingRead
  expect(await isSettled(queue.push(bytes(300_000)))).toBe(false)
})

it('unblocks the reader and the writer on discard', async () => {
  const queue = new ByteQueue()
  const pendingPush = queue.push(bytes(300_000))
  queue.discard()
  await pendingPush
  expect((await queue[Symbol.asyncIterator]().next()).done).toBe(true)
})
