import { describe, expect, it } from 'vitest'
import { targetFixture } from '#test/support/operations.ts'
import { type Judgement, judge } from './budgets.ts'

const ready = { conditions: [{ type: 'Ready', status: 'True' }] }
const pod = (status: object = ready, labels = { app: 'web' }) =>
  targetFixture('Pod', { status: { phase: 'Running', ...status } }, { labels })
const selector = { matchLabels: { app: 'web' } }

interface Given {
  readonly name?: string
  readonly spec?: object
  readonly status?: object
  readonly generation?: number
}

const budget = ({ name = 'b', spec = {}, status = {}, generation = 1 }: Given = {}) =>
  targetFixture(
    'PodDisruptionBudget',
    {
      spec: { minAvailable: 2, selector, ...spec },
      status: {
        observedGeneration: 1,
        disruptionsAllowed: 0,
        currentHealthy: 2,
        desiredHealthy: 2,
        expectedPods: 3,
        ...status,
      },
    },
    { name, generation },
  )
const judged = (one: ReturnType<typeof pod>, ...all: readonly ReturnType<typeof budget>[]): Judgement =>
  judge(one, { all, pending: [], unreadable: null })
const textOf = (judgement: Judgement): string => (judgement.type === 'free' ? '' : judgement.text)

describe('evaluateEviction', () => {
  it.each<[string, Judgement['type'], ReturnType<typeof pod>, ReturnType<typeof budget>[]]>([
    ['allows a Pod that no PDB selects', 'free', pod(ready, { app: 'other' }), [budget()]],
    [
      'an empty selector selects all',
      'waits',
      pod(ready, { app: 'other' }),
      [budget({ spec: { selector: {} } })],
    ],
    ['a null selector selects nothing', 'free', pod(), [budget({ spec: { selector: null } })]],
    [
      'allows eviction if disruptionsAllowed is positive',
      'free',
      pod(),
      [budget({ status: { disruptionsAllowed: 1 } })],
    ],
    ['waits if too few Pods are healthy', 'waits', pod(), [budget()]],
    [
      'waits if the PDB status is outdated',
      'waits',
      pod(),
      [budget({ generation: 2, status: { disruptionsAllowed: 1 } })],
    ],
    [
      'blocks if the PDB requires all Pods',
      'never',
      pod(),
      [budget({ status: { desiredHealthy: 3, currentHealthy: 3 } })],
    ],
    [
      'blocks if the PDB requires more Pods than exist',
      'never',
      pod(),
      [budget({ status: { desiredHealthy: 5 } })],
    ],
    [
      'blocks if maxUnavailable is 0',
      'never',
      pod(),
      [budget({ spec: { minAvailable: undefined, maxUnavailable: 0 }, status: { desiredHealthy: 3 } })],
    ],
    [
      'blocks a Pod that matches two PDBs',
      'never',
      pod(),
      [budget({ name: 'a' }), budget({ name: 'b', status: { disruptionsAllowed: 1 } })],
    ],
    ['allows a Pending Pod', 'free', pod({ phase: 'Pending' }), [budget()]],
    ['allows a finished Pod', 'free', pod({ phase: 'Succeeded' }), [budget(), budget()]],
    ['allows an unhealthy Pod if enough others are healthy', 'free', pod({}), [budget()]],
    [
      'delays an unhealthy Pod if too few others are healthy',
      'waits',
      pod({}),
      [budget({ status: { currentHealthy: 1 } })],
    ],
    [
      'allows an unhealthy Pod with AlwaysAllow',
      'free',
      pod({}),
      [budget({ spec: { unhealthyPodEvictionPolicy: 'AlwaysAllow' }, status: { currentHealthy: 1 } })],
    ],
    [
      'ignores AlwaysAllow for a healthy Pod',
      'waits',
      pod(),
      [budget({ spec: { unhealthyPodEvictionPolicy: 'AlwaysAllow' } })],
    ],
  ])('%s', (_rule, type, one, all) => {
    expect(judged(one, ...all).type).toBe(type)
  })

  it('reports the message of a PDB that failed to sync', () => {
    const conditions = [
      { type: 'DisruptionAllowed', status: 'False', reason: 'SyncFailed', message: 'found no controllers' },
    ]
    const judgement = judged(pod(), budget({ status: { conditions } }))
    expect(judgement.type).toBe('never')
    expect(textOf(judgement)).toContain('found no controllers')
  })

  it.each([
    [
      'web',
      '',
      { conditions: [{ type: 'PodScheduled', message: 'Insufficient cpu' }] },
      /Pod next is not scheduled \(Insufficient cpu\)/,
    ],
    [
      'web',
      'n',
      { containerStatuses: [{ state: { waiting: { reason: 'ErrImagePull' } } }] },
      /Pod next has not started \(ErrImagePull\)/,
    ],
    ['other', '', {}, /Currently healthy: 2 of 3\.$/],
  ])('describes only the pending Pods that the PDB selects: %s on "%s"', (app, nodeName, status, text) => {
    const pending = [targetFixture('Pod', { spec: { nodeName }, status }, { name: 'next', labels: { app } })]
    expect(textOf(judge(pod(), { all: [budget()], pending, unreadable: null }))).toMatch(text)
  })

  it("includes the PDB's name and counts in the message", () => {
    expect(textOf(judged(pod(), budget()))).toBe(
      'PodDisruptionBudget b (minAvailable: 2) requires 2 healthy Pods. Currently healthy: 2 of 3.',
    )
    const never = budget({
      spec: { minAvailable: undefined, maxUnavailable: '0%' },
      status: { desiredHealthy: 3 },
    })
    expect(textOf(judged(pod(), never))).toMatch(
      /^PodDisruptionBudget b \(maxUnavailable: 0%\) never allows eviction because it requires all 3 Pods/,
    )
  })
})
