import { expect, test, vi } from 'vitest'
import { getRequestBudget } from '#main/cluster/api/index.ts'
import type { Clock } from '#shared/async/index.ts'
import type { AppErrorBody } from '#shared/errors/index.ts'
import { TestSession } from '#test/support/watch/index.ts'
import { Heartbeat, type MonitoredStream } from './heartbeat.ts'
import { PhaseTracker } from './phaseTracker.ts'

class ManualClock implements Clock {
  time = 1_000_000
  timers: { readonly due: number; readonly run: () => void }[] = []
  /** Offset of the wall clock from monotonic time. */
  wallClockOffsetMs = 0
  now = () => this.time + this.wallClockOffsetMs
  elapsed = () => this.time
  after(milliseconds: number, run: () => void) {
    const timer = { due: this.time + milliseconds, run }
    this.timers.push(timer)
    return {
      cancel: () => {
        this.timers = this.timers.filter(other => other !== timer)
      },
    }
  }
  async advance(milliseconds: number): Promise<void> {
    const end = this.time + milliseconds
    for (;;) {
      const next = this.timers.filter(({ due }) => due <= end).sort((a, b) => a.due - b.due)[0]
      if (next === undefined) break
      this.timers = this.timers.filter(timer => timer !== next)
      this.time = Math.max(this.time, next.due)
      next.run()
      for (let turn = 0; turn < 10; turn++) await Promise.resolve()
    }
    this.time = end
  }
}

class FakeStream implements MonitoredStream {
  lastByteAt: number
  isBackground = false
  isWatching = true
  readonly checkTimes: number[] = []
  result: 'alive' | 'unresponsive' = 'alive'
  lostAt: number | undefined
  stallError: AppErrorBody | null = null
  readonly #clock: Clock
  constructor(clock: Clock) {
    this.#clock = clock
    this.lastByteAt = clock.elapsed()
  }
  async check(): Promise<'alive' | 'unresponsive'> {
    this.checkTimes.push(this.#clock.elapsed())
    return this.result
  }
  onStall(error: AppErrorBody, lostAt?: number): void {
    this.lostAt = lostAt
    this.stallError = error
  }
}

function setUp(count: number) {
  const clock = new ManualClock()
  const session = new TestSession('http://127.0.0.1:1')
  const heartbeat = new Heartbeat(session, clock, () => 0.5)
  const streams = Array.from({ length: count }, () => new FakeStream(clock))
  for (const stream of streams) heartbeat.add(stream)
  const removeCallbacks = streams.map(stream => () => heartbeat.remove(stream))
  return { clock, session, streams, removeCallbacks }
}

test.each([1, 7, 50, 200])(
  'sends at most 12 requests per minute for four polls and %d silent watch(es)',
  async count => {
    const { clock, session, streams } = setUp(count)
    const startPolling = (intervalMs: number, requestCount: number, sendTimes: number[] = []): number[] => {
      getRequestBudget(session, clock).after(intervalMs, requestCount, () => {
        session.lastResponseAt = clock.elapsed()
        sendTimes.push(...Array<number>(requestCount).fill(clock.elapsed()))
        startPolling(intervalMs, requestCount, sendTimes)
      })
      return sendTimes
    }
    const pollTimes = [
      startPolling(15_000, 2),
      startPolling(30_000, 2),
      startPolling(60_000, 1),
      startPolling(120_000, 2),
    ]
    await clock.advance(1_800_000)
    const times = [...pollTimes.flat(), ...streams.flatMap(({ checkTimes }) => checkTimes)].sort(
      (a, b) => a - b,
    )
    const perMinute = times.map(start => times.filter(time => time >= start && time < start + 60_000).length)
    expect(Math.max(...perMinute)).toBeLessThanOrEqual(12)
    expect(Math.max(...times.slice(1).map((time, index) => time - times[index]!))).toBeLessThan(9000)
    expect(Math.min(...pollTimes.map(sendTimes => sendTimes.length))).toBeGreaterThan(10)
  },
)

test('runs a poll ahead of a backlog of rechecks', async () => {
  const { clock, session } = setUp(0)
  const budget = getRequestBudget(session, clock)
  const order: string[] = []
  for (let count = 0; count < 20; count++) budget.after(0, 3, () => order.push('recheck'), 'recheck')
  budget.after(1000, 1, () => order.push('poll'))
  await clock.advance(600_000)
  expect([order.indexOf('poll'), order.length]).toEqual([2, 21])
})

test('checks one silent watch among 50 busy ones within two minutes', async () => {
  const { clock, streams } = setUp(51)
  for (let second = 0; second < 115; second++) {
    for (const stream of streams.slice(0, 50)) stream.lastByteAt = clock.elapsed()
    await clock.advance(1000)
  }
  expect(streams.map(({ checkTimes }) => checkTimes.length)).toEqual([...Array(50).fill(0), 1])
})

test('does not check active streams', async () => {
  const { clock, streams } = setUp(1)
  for (let second = 0; second < 60; second++) {
    await clock.advance(1000 - 1)
    streams[0]!.lastByteAt = clock.elapsed()
    await clock.advance(1)
  }
  expect(streams[0]!.checkTimes).toEqual([])
})

test('stalls every watch and reports the session as unresponsive if the server is silent', async () => {
  const { clock, session, streams } = setUp(3)
  for (const stream of streams) stream.result = 'unresponsive'
  await clock.advance(9000)
  expect(streams.map(({ stallError }) => stallError?.kind)).toEqual(Array(3).fill('unreachable'))
  expect(session.unresponsiveReportCount).toBe(1)
})

test('marks the session and silent watches stale as of the last server response', async () => {
  const { clock, session, streams } = setUp(2)
  const reportSpy = vi.spyOn(session, 'reportUnresponsive')
  const phases = new PhaseTracker(clock)
  phases.setLive(undefined)
  await clock.advance(60_000)
  session.lastResponseAt = clock.elapsed()
  const lostAt = clock.now()
  for (const stream of streams) stream.result = 'unresponsive'
  await clock.advance(9000)
  expect(streams.map(stream => stream.lostAt)).toEqual([lostAt, lostAt])
  expect(reportSpy).toHaveBeenCalledWith(expect.anything(), lostAt)
  phases.setStalled({ kind: 'unreachable', message: '' }, lostAt)
  expect(phases.observable.get()).toMatchObject({ phase: 'stale', since: lostAt })
})

test.each([-3_600_000, -5000, 3000])('keeps checking after the wall clock jumps by %d ms', async jumpMs => {
  const { clock, session, streams } = setUp(2)
  await clock.advance(30_000)
  clock.wallClockOffsetMs += jumpMs
  const checkCounts = streams.map(({ checkTimes }) => checkTimes.length)
  await clock.advance(18_000)
  expect(streams.every(({ checkTimes }, index) => checkTimes.length > checkCounts[index]!)).toBe(true)
  for (const stream of streams) stream.result = 'unresponsive'
  await clock.advance(9000)
  expect(streams.map(({ stallError }) => stallError?.kind)).toEqual(['unreachable', 'unreachable'])
  expect(session.resumeCount.get()).toBe(0)
})

test('detects sleep when only the wall clock advances', async () => {
  const { clock, session } = setUp(1)
  clock.wallClockOffsetMs += 600_000
  await clock.advance(6000)
  expect(session.resumeCount.get()).toBe(1)
})

test('detects sleep from a late timer and wakes the session within a second', async () => {
  const { clock, session, streams } = setUp(1)
  clock.time += 600_000
  await clock.advance(0)
  expect(streams[0]!.checkTimes).toEqual([])
  await clock.advance(1000)
  expect(session.resumeCount.get()).toBe(1)
  await clock.advance(9000)
  expect(streams[0]!.checkTimes).toHaveLength(1)
})

test('stops its timer when the last stream is removed', async () => {
  const { clock, removeCallbacks } = setUp(2)
  removeCallbacks[0]!()
  expect(clock.timers).toHaveLength(1)
  removeCallbacks[1]!()
  expect(clock.timers).toHaveLength(0)
  await clock.advance(60_000)
})
