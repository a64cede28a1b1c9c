import { describe, expect, it } from 'vitest'
import type { SourcePhase, SourceStatus } from '#shared/ipc/index.ts'
import { formatProgress, getNotices, getWatchStatus } from './phase.ts'

const error = { kind: 'denied', message: 'User "dev" may not list pods in the cluster.' } as const
const source = (status: SourcePhase, namespace = '', context = 'c'): SourceStatus => ({
  context,
  namespace,
  status,
})

describe('getWatchStatus', () => {
  it.each([
    [[{ phase: 'live' }, { phase: 'live' }], 'live'],
    [[{ phase: 'live' }, { phase: 'loading', received: 1, total: null }], 'loading'],
    [[{ phase: 'waiting' }], 'waiting'],
    [[{ phase: 'live' }, { phase: 'stale', since: 5, reason: error, retryAt: null }], 'stale'],
    [[{ phase: 'relisting', since: 1, received: 0, total: null }, { phase: 'live' }], 'relisting'],
    [[{ phase: 'live' }, { phase: 'denied', error, readableNamespaces: [] }], 'partial'],
    [[{ phase: 'denied', error, readableNamespaces: [] }], 'absent'],
  ] as const)('summarizes %j as %s', (phases, state) => {
    expect(getWatchStatus(phases.map(phase => source(phase))).state).toBe(state)
  })

  it('uses the time of the oldest stale source', () => {
    const stale = (since: number) => source({ phase: 'stale', since, reason: error, retryAt: null })
    expect(getWatchStatus([stale(9), stale(3), stale(7)])).toMatchObject({ since: 3 })
  })

  it('reports the age of the oldest rows retained from unavailable sources', () => {
    const needsLogin = (since?: number) =>
      source({ phase: 'loginNeeded', error, ...(since === undefined ? {} : { since }) })
    expect(getWatchStatus([needsLogin(9), needsLogin(4)])).toEqual({ state: 'absent', since: 4 })
    expect(getWatchStatus([needsLogin()])).toEqual({ state: 'absent' })
    expect(getNotices([needsLogin(4)], 'pods')[0]?.detail).toBe(
      `${error.message} These rows may be out of date.`,
    )
    expect(getNotices([needsLogin()], 'pods')[0]?.detail).toBe(error.message)
  })

  it('sums progress, with a null total if any source has an unknown total', () => {
    const loading = (received: number, total: number | null) => source({ phase: 'loading', received, total })
    expect(getWatchStatus([loading(5, 10), loading(1, 2)])).toMatchObject({ received: 6, total: 12 })
    expect(getWatchStatus([loading(5, 10), loading(1, null)])).toMatchObject({ received: 6, total: null })
  })
})

it('formats progress with the total if it is known', () => {
  expect(formatProgress(4500, 10_231)).toMatch(/4.500 of 10.231/)
  expect(formatProgress(12, null)).toBe('12')
  expect(formatProgress(12, 10)).toBe('12 of 12')
})

describe('getNotices', () => {
  it('reports the forbidden kind and scope, and lists readable namespaces', () => {
    const [notice] = getNotices([source({ phase: 'denied', error, readableNamespaces: ['shop'] })], 'pods')
    expect(notice).toMatchObject({
      tone: 'unknown',
      title: 'No permission to list pods in all namespaces',
      detail: error.message,
      readableNamespaces: ['shop'],
    })
  })

  it('merges sources with the same error', () => {
    const failed = { phase: 'failed', error: { kind: 'serverFault', message: 'etcd is down' } } as const
    const notices = getNotices([source(failed, '', 'a'), source(failed, '', 'b')], 'pods')
    expect(notices).toHaveLength(1)
    expect(notices[0]?.sources.map(({ context }) => context)).toEqual(['a', 'b'])
  })

  it('returns no notices for live sources', () => {
    expect(getNotices([source({ phase: 'live' })], 'pods')).toEqual([])
  })
})
