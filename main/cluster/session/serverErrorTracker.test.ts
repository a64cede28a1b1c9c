import { expect, test } from 'vitest'
import type { Clock } from '#shared/async/index.ts'
import type { AppErrorBody } from '#shared/errors/index.ts'
import type { SessionDegradation } from '#shared/ipc/index.ts'
import { ServerErrorTracker } from './serverErrorTracker.ts'

/** A manual clock whose wall time can be changed independently of its monotonic time. */
class ManualClock implements Clock {
  monotonicMs = 0
  wallMs = 1_800_000_000_000
  timers = new Set<{ readonly at: number; readonly run: () => void }>()
  now = () => this.wallMs
  elapsed = () => this.monotonicMs
  after(ms: number, run: () => void) {
    const timer = { at: this.monotonicMs + ms, run }
    this.timers.add(timer)
    return { cancel: () => void this.timers.delete(timer) }
  }
  advance(ms: number): void {
    this.monotonicMs += ms
    this.wallMs += ms
    for (const timer of [...this.timers].filter(({ at }) => at <= this.monotonicMs)) {
      this.timers.delete(timer)
      timer.run()
    }
  }
}

const serverError: AppErrorBody = { kind: 'serverFault', status: 503, message: 'Service Unavailable' }
const corePath = '/api/v1/pods'
const groupPath = '/apis/metrics.k8s.io/v1beta1/pods'

function setup() {
  const clock = new ManualClock()
  const changes: (SessionDegradation | null)[] = []
  const tracker = new ServerErrorTracker(clock, change => changes.push(change))
  const recordErrors = (path: string, times = 1): void => {
    for (let count = 0; count < times; count++) tracker.recordError(serverError, path)
  }
  return { clock, tracker, changes, recordErrors }
}

test('recovers even if one API group keeps failing', () => {
  const { clock, tracker, recordErrors } = setup()
  recordErrors(corePath, 3)
  expect(tracker.current?.reason).toBe(serverError)
  for (let count = 0; count < 12; count++) {
    clock.advance(5000)
    recordErrors(groupPath)
  }
  expect(tracker.current).toBeNull()
})

test('stays degraded until 15 s after the last error', () => {
  const { clock, tracker, recordErrors } = setup()
  const since = clock.wallMs
  recordErrors(corePath, 3)
  for (let count = 0; count < 12; count++) {
    clock.advance(9000)
    recordErrors(corePath)
  }
  expect(tracker.current?.since).toBe(since)
  clock.advance(14_999)
  expect(tracker.current).not.toBeNull()
  clock.advance(1)
  expect(tracker.current).toBeNull()
})

test('expires errors after 30 s even if the wall clock moves back', () => {
  const { clock, tracker, recordErrors } = setup()
  recordErrors(corePath, 2)
  clock.wallMs -= 3_600_000
  clock.advance(31_000)
  recordErrors(corePath, 2)
  expect(tracker.current).toBeNull()
  recordErrors(corePath)
  expect(tracker.current?.since).toBe(clock.wallMs)
})

test('ignores errors from Pod log requests, which the kubelet serves', () => {
  const { changes, recordErrors } = setup()
  recordErrors('/api/v1/namespaces/shop/pods/web/log', 10)
  expect(changes).toEqual([])
})
