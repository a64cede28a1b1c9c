import { expect, it } from 'vitest'
import type { Clock } from '#shared/async/index.ts'
import { AppError } from '#shared/errors/index.ts'
import { Loader } from './loader.ts'

function setUp() {
  const timers: (() => void)[] = []
  const clock: Clock = {
    now: () => 0,
    elapsed: () => 0,
    after: (_, run) => {
      timers.push(run)
      return { cancel: () => undefined }
    },
  }
  const loader = new Loader<string>(clock, () => undefined)
  return { loader, timers }
}

it('runs four loads at a time, and starts none after close', async () => {
  const { loader } = setUp()
  const resolvers: ((value: string) => void)[] = []
  for (const key of 'abcdefgh') loader.read(key, '1', () => new Promise(resolve => resolvers.push(resolve)))
  expect(resolvers).toHaveLength(4)
  resolvers[0]?.('a')
  await expect.poll(() => resolvers).toHaveLength(5)
  loader.close()
  resolvers[1]?.('b')
  await new Promise(setImmediate)
  expect(resolvers).toHaveLength(5)
})

it('retries after a network error', async () => {
  const { loader, timers } = setUp()
  loader.read('a', '1', () => Promise.reject(new AppError({ kind: 'unreachable', message: 'timeout' })))
  await expect.poll(() => timers).toHaveLength(1)
  timers[0]?.()
  await expect.poll(() => loader.read('a', '1', async () => 'loaded')).toEqual({ value: 'loaded' })
})
