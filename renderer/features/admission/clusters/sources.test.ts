import { describe, expect, it } from 'vitest'
import type { SourceLoadState } from '#shared/kube/index.ts'
import type { ComparedCluster } from './matrix.ts'
import { describeMissingKinds, describeSkippedContexts, getStaleSince, isClusterLoading } from './sources.ts'

const kinds = [
  'ValidatingAdmissionPolicy',
  'ValidatingAdmissionPolicyBinding',
  'ValidatingWebhookConfiguration',
]
/** `states` overrides the load state of each of `kinds`, in order. A fourth entry applies to Namespace. */
const createCluster = (states: readonly Partial<SourceLoadState>[]): ComparedCluster => {
  const sources = states.map((overrides, index) => ({
    kind: kinds[index] ?? 'Namespace',
    state: 'live',
    ...overrides,
  }))
  return {
    context: 'c',
    policies: { sources: sources.slice(0, 2) },
    webhooks: { sources: sources.slice(2) },
  } as unknown as ComparedCluster
}
const forbidden = { state: 'unreadable', error: { kind: 'denied', message: 'forbidden' } } as const

describe('cluster source status', () => {
  it('is loading until every policy and webhook kind has loaded', () => {
    expect(isClusterLoading(createCluster([{}, {}, { state: 'loading' }]))).toBe(true)
    expect(isClusterLoading({ ...createCluster([]), webhooks: null })).toBe(true)
    expect(isClusterLoading(createCluster([{}, {}, {}, { state: 'loading' }]))).toBe(false)
  })

  it('reports the kinds that could not be listed', () => {
    expect(describeMissingKinds(createCluster([{}, forbidden, forbidden]))).toBe(
      'could not list ValidatingAdmissionPolicyBinding and ValidatingWebhookConfiguration objects. The missing objects are shown as unknown.',
    )
    expect(describeMissingKinds(createCluster([{}, {}, {}, forbidden]))).toBeNull()
  })

  it('reports the earliest time that a kind became stale', () => {
    expect(
      getStaleSince(createCluster([{ state: 'stale', since: 7 }, { state: 'stale', since: 5 }, {}])),
    ).toBe(5)
    expect(getStaleSince(createCluster([{}]))).toBeNull()
  })
})

it('does not count an unreachable context as closed', () => {
  const entries = ['a', 'b', 'c', 'd'].map(id => ({ id }))
  const sessions = [
    { context: 'a', phase: 'ready' },
    { context: 'b', phase: 'unreachable' },
  ] as const
  expect(describeSkippedContexts(entries, sessions)).toEqual(['1 unreachable context', '2 closed contexts'])
})
