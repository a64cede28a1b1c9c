import { expect, it } from 'vitest'
import { InputQueue } from './inputQueue.ts'

function createQueue(send: (bytes: Uint8Array) => Promise<unknown>) {
  const failures: unknown[] = []
  const progress: { sent: number; total: number }[] = []
  const queue = new InputQueue({
    send,
    onError: error => failures.push(error),
    onProgress: update => progress.push(update),
  })
  return { queue, failures, progress }
}

it('sends input in order, one bounded chunk at a time', async () => {
  const sent: Uint8Array[] = []
  const resolvers: (() => void)[] = []
  const { queue } = createQueue(bytes => {
    sent.push(bytes)
    return new Promise<void>(resolve => resolvers.push(resolve))
  })
  queue.push('a')
  queue.push('b')
  queue.push('c'.repeat(40_000))
  expect(sent.length).toBe(1)
  for (let round = 0; round < 10; round++) {
    resolvers.shift()?.()
    await Promise.resolve()
    await Promise.resolve()
  }
  const text = sent.map(bytes => new TextDecoder().decode(bytes))
  expect(text[0]).toBe('a')
  expect(text.join('')).toBe(`ab${'c'.repeat(40_000)}`)
  expect(Math.max(...sent.map(bytes => bytes.length))).toBeLessThanOrEqual(16 * 1024)
})

it('discards cleared input and sends later input', async () => {
  const sent: string[] = []
  const resolvers: (() => void)[] = []
  const { queue, progress } = createQueue(bytes => {
    sent.push(new TextDecoder().decode(bytes))
    return new Promise<void>(resolve => resolvers.push(resolve))
  })
  queue.push('x'.repeat(100_000))
  queue.clear()
  queue.push('after')
  for (let round = 0; round < 5; round++) {
    resolvers.shift()?.()
    await Promise.resolve()
    await Promise.resolve()
  }
  expect(sent.join('')).toBe(`${'x'.repeat(16 * 1024)}after`)
  expect(progress.at(-1)).toEqual({ sent: 0, total: 0 })
})

it('reports a failure once and discards pending input', async () => {
  let sendCount = 0
  const { queue, failures } = createQueue(() => {
    sendCount++
    return Promise.reject(new Error('connection closed'))
  })
  queue.push('x'.repeat(100_000))
  await new Promise(resolve => setTimeout(resolve))
  expect(sendCount).toBe(1)
  expect(failures).toHaveLength(1)
})
