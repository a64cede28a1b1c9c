import { setImmediate as tick } from 'node:timers/promises'
import { expect, it } from 'vitest'
import { FrameDecoder, type Reply } from '#shared/ipc/index.ts'
import { Outbox } from './outbox.ts'

const longText = 'x'.repeat(2_000_000)

function setup() {
  const frames: string[] = []
  return { frames, outbox: new Outbox(frame => frames.push(frame)) }
}

function decodeReplies(frames: readonly string[]): readonly string[] {
  const decoder = new FrameDecoder()
  return frames
    .map(frame => decoder.push(frame) as Reply | null)
    .flatMap(reply => (reply === null ? [] : [`${reply.type} ${reply.id}`]))
}

const result = (id: number, value: unknown): Reply => ({ type: 'result', id, value })

it('sends a short reply immediately', () => {
  const { frames, outbox } = setup()
  outbox.enqueue(result(1, 'short'))
  expect(frames).toHaveLength(1)
})

it('lets a short reply overtake long replies to other calls', async () => {
  const { frames, outbox } = setup()
  outbox.enqueue(result(1, longText))
  outbox.enqueue(result(2, { list: [longText] }))
  outbox.enqueue(result(3, 'short'))
  expect(frames.length).toBeLessThan(20)
  for (let i = 0; i < 300; i++) await tick()
  expect(decodeReplies(frames)[0]).toBe('result 3')
  expect([...decodeReplies(frames)].sort()).toEqual(['result 1', 'result 2', 'result 3'])
})

it('keeps the replies of one stream in order', async () => {
  const { frames, outbox } = setup()
  outbox.enqueue({ type: 'next', id: 1, seq: 0, revision: 1, value: [longText] })
  outbox.enqueue({ type: 'end', id: 1 })
  for (let i = 0; i < 300; i++) await tick()
  expect(decodeReplies(frames)).toEqual(['next 1', 'end 1'])
})

it('sends nothing after close', async () => {
  const { frames, outbox } = setup()
  outbox.enqueue(result(1, longText))
  const sentCount = frames.length
  outbox.close()
  for (let i = 0; i < 10; i++) await tick()
  expect(frames).toHaveLength(sentCount)
})
