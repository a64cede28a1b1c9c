import { expect, it } from 'vitest'
import type { Clock } from '#shared/async/index.ts'
import { throttle } from './throttle.ts'

function fakeClock(): Clock & { advance(ms: number): void } {
  let now = 0
  let timers: { dueAt: number; run: () => void }[] = []
  return {
    now: () => now,
    elapsed: () => now,
    after: (ms, run) => {
      const timer = { dueAt: now + ms, run }
      timers.push(timer)
      return {
        cancel: () => {
          timers = timers.filter(other => other !== timer)
        },
      }
    },
    advance: ms => {
      now += ms
      const due = timers.filter(({ dueAt }) => dueAt <= now)
      timers = timers.filter(({ dueAt }) => dueAt > now)
      for (const { run } of due) run()
    },
  }
}

it('runs immediately, and coalesces later calls into one trailing call', () => {
  const clock = fakeClock()
  let runs = 0
  const throttled = throttle(
    () => {
      runs += 1
    },
    1000,
    clock,
  )
  throttled.trigger()
  expect(runs).toBe(1)
  for (let index = 0; index < 50; index++) throttled.trigger()
  expect(runs).toBe(1)
  clock.advance(1000)
  expect(runs).toBe(2)
  clock.advance(1000)
  expect(runs).toBe(2)
  throttled.trigger()
  expect(runs).toBe(3)
})

it('drops the pending call when canceled', () => {
  const clock = fakeClock()
  let runs = 0
  const throttled = throttle(
    () => {
      runs += 1
    },
    1000,
    clock,
  )
  throttled.trigger()
  throttled.trigger()
  throttled.cancel()
  clock.advance(5000)
  expect(runs).toBe(1)
})
