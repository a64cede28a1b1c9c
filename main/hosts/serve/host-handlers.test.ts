import { expect, it } from 'vitest'
import { isAppError } from '#shared/errors/index.ts'
import { browserHostHandlers } from './host-handlers.ts'

const signal = new AbortController().signal

it('emits a single empty list of host requests', async () => {
  let notified = 0
  const handlers = browserHostHandlers({ ask: () => undefined })
  const state = handlers['host.requests']({}, () => {
    notified += 1
  })
  await Promise.resolve()
  expect(notified).toBe(1)
  expect(state.take()).toEqual([])
  expect(state.take()).toBeUndefined()
})

it('rejects the native file picker with an explanation', async () => {
  const handlers = browserHostHandlers({ ask: () => undefined })
  const error = await handlers['host.pickPaths']({ title: 'x', what: 'files' }, signal).catch(
    (problem: unknown) => problem,
  )
  expect(isAppError(error) && error.body).toMatchObject({
    kind: 'invalid',
    message: expect.stringContaining('browser'),
  })
})

it('wakes the engine when the browser comes back online', async () => {
  let asked = 0
  const handlers = browserHostHandlers({
    ask: () => {
      asked += 1
    },
  })
  await handlers['host.online']({}, signal)
  expect(asked).toBe(1)
})
