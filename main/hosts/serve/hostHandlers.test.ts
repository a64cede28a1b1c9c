import { expect, it } from 'vitest'
import { isAppError } from '#shared/errors/index.ts'
import { createBrowserHostHandlers } from './hostHandlers.ts'

const signal = new AbortController().signal

it('emits a single empty list of host requests', async () => {
  let notifyCount = 0
  const handlers = createBrowserHostHandlers({ trigger: () => undefined })
  const stream = handlers['host.requests']({}, () => {
    notifyCount += 1
  })
  await Promise.resolve()
  expect(notifyCount).toBe(1)
  expect(stream.nextValue()).toEqual([])
  expect(stream.nextValue()).toBeUndefined()
})

it('rejects the native file picker with an explanation', async () => {
  const handlers = createBrowserHostHandlers({ trigger: () => undefined })
  const error = await handlers['host.pickPaths']({ title: 'x', mode: 'files' }, signal).catch(
    (caught: unknown) => caught,
  )
  expect(isAppError(error) && error.body).toMatchObject({
    kind: 'invalid',
    message: expect.stringContaining('browser'),
  })
})

it('triggers a wake-up event when the browser comes back online', async () => {
  let wakeCount = 0
  const handlers = createBrowserHostHandlers({
    trigger: () => {
      wakeCount += 1
    },
  })
  await handlers['host.online']({}, signal)
  expect(wakeCount).toBe(1)
})
