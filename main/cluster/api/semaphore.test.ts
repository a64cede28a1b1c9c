import { expect, it } from 'vitest'
import { Semaphore } from './semaphore.ts'

const signal = new AbortController().signal

it('limits concurrency and passes released permits to waiters', async () => {
  const semaphore = new Semaphore(2)
  let active = 0
  let maxActive = 0
  await Promise.all(
    Array.from({ length: 20 }, async () => {
      const release = await semaphore.acquire(signal)
      maxActive = Math.max(maxActive, ++active)
      await Promise.resolve()
      active--
      release()
      // Releasing twice has no effect.
      release()
    }),
  )
  expect([maxActive, active]).toEqual([2, 0])
})

it('does not leak a permit when a waiter aborts', async () => {
  const semaphore = new Semaphore(1)
  const release = await semaphore.acquire(signal)
  const controller = new AbortController()
  const abortedWaiter = semaphore.acquire(controller.signal)
  const nextWaiter = semaphore.acquire(signal)
  controller.abort()
  await expect(abortedWaiter).rejects.toThrow()
  release()
  const releaseNext = await nextWaiter
  releaseNext()
  // This would hang if the aborted waiter had kept the permit.
  const releaseLast = await semaphore.acquire(signal)
  releaseLast()
})
