import { expect, test } from 'vitest'
import type { Clock } from '#shared/async/index.ts'
import type { AppErrorBody } from '#shared/errors/index.ts'
import type { SessionTrouble } from '#shared/ipc/index.ts'
import { Trouble } from './trouble.ts'

/** A manual clock whose wall time can be changed independently of its monotonic time. */
class HandClock implements Clock {
  time = 0
  date = 1_800_000_000_000
  timers = new Set<{ readonly at: number; readonly run: () => void }>()
  now = () => this.date
  elapsed = () => this.time
  after(milliseconds: number, run: () => void) {
    const timer = { at: this.time + milliseconds, run }
    this.timers.add(timer)
    return { cancel: () => void this.timers.delete(timer) }
  }
  pass(milliseconds: number): void {
    this.time += milliseconds
    this.date += milliseconds
    for (const timer of [...this.timers].filter(({ at }) => at <= this.time)) {
      this.timers.delete(timer)
      timer.run()
    }
  }
}

const failed: AppErrorBody = { kind: 'serverFault', status: 503, message: 'away' }
const corePath = '/api/v1/pods'
const groupPath = '/apis/metrics.k8s.io/v1beta1/pods'

function scene() {
  const clock = new HandClock()
  const shown: (SessionTrouble | null)[] = []
  const trouble = new Trouble(clock, each => shown.push(each))
  const fail = (path: string, times = 1): void => {
    for (let count = 0; count < times; count++) trouble.answered(failed, path)
  }
  return { clock, trouble, shown, fail }
}

test('recovers even if one API group keeps failing', () => {
  const { clock, trouble, fail } = scene()
  fail(corePath, 3)
  expect(trouble.present?.reason).toBe(failed)
  for (let count = 0; count < 12; count++) {
    clock.pass(5000)
    fail(groupPath)
  }
  expect(trouble.present).toBeNull()
})

test('stays degraded until 15 s after the last error', () => {
  const { clock, trouble, fail } = scene()
  const since = clock.date
  fail(corePath, 3)
  for (let count = 0; count < 12; count++) {
    clock.pass(9000)
    fail(corePath)
  }
  expect(trouble.present?.since).toBe(since)
  clock.pass(14_999)
  expect(trouble.present).not.toBeNull()
  clock.pass(1)
  expect(trouble.present).toBeNull()
})

test('expires errors after 30 s even if the wall clock moves back', () => {
  const { clock, trouble, fail } = scene()
  fail(corePath, 2)
  clock.date -= 3_600_000
  clock.pass(31_000)
  fail(corePath, 2)
  expect(trouble.present).toBeNull()
  fail(corePath)
  expect(trouble.present?.since).toBe(clock.date)
})

test('does not blame the API server for an unreachable kubelet', () => {
  const { shown, fail } = scene()
  fail('/api/v1/namespaces/shop/pods/web/log', 10)
  expect(shown).toEqual([])
})
