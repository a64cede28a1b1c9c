import { expect, test } from 'vitest'
import { Observable, observeState } from './index.ts'

test('returns the current value first, then coalesces changes', async () => {
  const source = new Observable(1)
  let notifyCount = 0
  const state = observeState(source, () => {
    notifyCount++
  })
  expect(notifyCount).toBe(0)
  await Promise.resolve()
  expect(notifyCount).toBe(1)
  expect(state.nextValue()).toBe(1)
  expect(state.nextValue()).toBeUndefined()
  source.set(2)
  source.set(3)
  expect(notifyCount).toBe(3)
  expect(state.nextValue()).toBe(3)
  expect(state.nextValue()).toBeUndefined()
})

test('unsubscribes and stops notifying on close', async () => {
  const source = new Observable(1)
  let notifyCount = 0
  const state = observeState(source, () => {
    notifyCount++
  })
  state.close()
  await Promise.resolve()
  source.set(2)
  expect([notifyCount, source.listenerCount]).toEqual([0, 0])
})
