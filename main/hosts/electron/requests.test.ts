import { expect, it } from 'vitest'
import { RequestQueue } from './requests.ts'

const linkRequest = (route: string) => ({ type: 'link', route }) as const

it('keeps requests in order until they are acknowledged', () => {
  const queue = new RequestQueue()
  queue.add(linkRequest('#/c/a'))
  queue.add({ type: 'files', paths: ['/x'], contentType: 'objects' })
  const [first, second] = queue.pending.get()
  expect([first?.type, second?.type]).toEqual(['link', 'files'])
  queue.acknowledge(first?.id ?? 0)
  expect(queue.pending.get()).toEqual([second])
  queue.acknowledge(99)
  expect(queue.pending.get()).toEqual([second])
})

it('ignores a duplicate until the pending request is acknowledged', () => {
  const queue = new RequestQueue()
  queue.add(linkRequest('#/c/a'))
  queue.add(linkRequest('#/c/a'))
  expect(queue.pending.get()).toHaveLength(1)
  queue.acknowledge(queue.pending.get()[0]?.id ?? 0)
  queue.add(linkRequest('#/c/a'))
  expect(queue.pending.get()).toHaveLength(1)
})

it('caps the queue and assigns unique IDs', () => {
  const queue = new RequestQueue()
  for (let index = 0; index < 500; index++) queue.add(linkRequest(`#/c/${index}`))
  expect(queue.pending.get().length).toBeLessThanOrEqual(20)
  expect(new Set(queue.pending.get().map(({ id }) => id)).size).toBe(queue.pending.get().length)
})

it('drops pending commands but keeps pending links', () => {
  const queue = new RequestQueue()
  queue.add({ type: 'command', command: 'palette' })
  queue.add(linkRequest('#/c/a'))
  queue.dropCommands()
  expect(queue.pending.get()).toMatchObject([{ type: 'link' }])
})
