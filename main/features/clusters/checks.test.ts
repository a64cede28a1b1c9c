import { expect, it } from 'vitest'
import type { ApiClient } from '#main/cluster/api/index.ts'
import { streamTask } from '#main/cluster/live/index.ts'
import { TestClock } from '#test/support/session/clock.ts'
import { ClusterChecks } from './checks.ts'

const { signal } = new AbortController()

const createApi = (context: string): ApiClient =>
  ({
    session: { state: { get: () => ({ context, phase: 'ready', serverVersion: 'v1.33.2' }) } },
  }) as ApiClient

function createChecks() {
  const clock = new TestClock()
  const started: string[] = []
  const release = Promise.withResolvers<void>()
  const checks = new ClusterChecks(
    {
      'apis.scan': (_, notify) =>
        streamTask(notify, async () => ({
          findings: [],
          notes: [],
          pendingCount: 0,
          usage: [],
          chartCrds: [],
        })),
      'upgrade.kubernetes': ({ context, to }, notify) =>
        streamTask(notify, async () => {
          started.push(`${context} ${to}`)
          await release.promise
          return { isDone: true, tone: 'good', headline: '', from: 33, to: 34, issues: [], incomplete: [] }
        }),
    },
    clock,
  )
  return { checks, clock, started, release: release.resolve }
}

it('checks two clusters at a time, and skips one that is no longer shown', async () => {
  const { checks, started, release } = createChecks()
  const hidden = new AbortController()
  const results = Promise.allSettled(
    ['a', 'b', 'c', 'd'].map(id => checks.get(createApi(id), 0, id === 'c' ? hidden.signal : signal)),
  )
  await expect.poll(() => started).toEqual(['a 1.34', 'b 1.34'])
  hidden.abort()
  release()
  await results
  expect(started).toEqual(['a 1.34', 'b 1.34', 'd 1.34'])
})

it('reuses a result until it is old or the user checks again', async () => {
  const { checks, clock, started, release } = createChecks()
  const api = createApi('a')
  const getRunCount = async (checkedAfter: number): Promise<number> => {
    await checks.get(api, checkedAfter, signal)
    return started.length
  }
  release()
  expect(await getRunCount(0)).toBe(1)
  clock.dateOffset += 60_000
  expect(await getRunCount(0)).toBe(1)
  expect(await getRunCount(clock.now())).toBe(2)
  clock.dateOffset += 3_600_000
  expect(await getRunCount(0)).toBe(3)
})
