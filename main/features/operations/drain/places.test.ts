import { expect, it } from 'vitest'
import { Places } from './places.ts'

const never = new AbortController().signal

it('limits concurrency and passes released permits to waiters', async () => {
  const places = new Places(2)
  let inside = 0
  let most = 0
  await Promise.all(
    Array.from({ length: 20 }, async () => {
      const leave = await places.take(never)
      most = Math.max(most, ++inside)
      await Promise.resolve()
      inside--
      leave()
      // Releasing twice has no effect.
      leave()
    }),
  )
  expect([most, inside]).toEqual([2, 0])
})

it('does not leak a permit when a waiter aborts', async () => {
  const places = new Places(1)
  const leave = await places.take(never)
  const impatient = new AbortController()
  const givenUp = places.take(impatient.signal)
  const patient = places.take(never)
  impatient.abort()
  await expect(givenUp).rejects.toThrow()
  leave()
  ;(await patient)()
  ;(await places.take(never))()
})
