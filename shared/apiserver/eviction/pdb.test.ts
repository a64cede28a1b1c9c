import { describe, expect, it } from 'vitest'
import { targetFixture } from '#test/support/operations.ts'
import { type EvictionVerdict, evaluateEviction } from './pdb.ts'

const ready = { conditions: [{ type: 'Ready', status: 'True' }] }
const pod = (status: object = ready, labels = { app: 'web' }) =>
  targetFixture('Pod', { status: { phase: 'Running', ...status } }, { labels })
const selector = { matchLabels: { app: 'web' } }

interface PdbOverrides {
  readonly name?: string
  readonly spec?: object
  readonly status?: object
  readonly generation?: number
}

const pdb = ({ name = 'b', spec = {}, status = {}, generation = 1 }: PdbOverrides = {}) =>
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
const evaluate = (
  target: ReturnType<typeof pod>,
  ...pdbs: readonly ReturnType<typeof pdb>[]
): EvictionVerdict => evaluateEviction(target, { all: pdbs, pendingPods: [], listError: null })
const textOf = (verdict: EvictionVerdict): string => (verdict.type === 'allowed' ? '' : verdict.text)

describe('evaluateEviction', () => {
  it.each<[string, EvictionVerdict['type'], ReturnType<typeof pod>, ReturnType<typeof pdb>[]]>([
    ['allows a Pod that no PDB selects', 'allowed', pod(ready, { app: 'other' }), [pdb()]],
    [
      'applies a PDB with an empty selector to every Pod',
      'delayed',
      pod(ready, { app: 'other' }),
      [pdb({ spec: { selector: {} } })],
    ],
    ['ignores a PDB with a null selector', 'allowed', pod(), [pdb({ spec: { selector: null } })]],
    [
      'allows eviction if disruptionsAllowed is positive',
      'allowed',
      pod(),
      [pdb({ status: { disruptionsAllowed: 1 } })],
    ],
    ['delays eviction if too few Pods are healthy', 'delayed', pod(), [pdb()]],
    [
      'delays eviction if the PDB status is outdated',
      'delayed',
      pod(),
      [pdb({ generation: 2, status: { disruptionsAllowed: 1 } })],
    ],
    [
      'blocks if the PDB requires all Pods',
      'unsatisfiable',
      pod(),
      [pdb({ status: { desiredHealthy: 3, currentHealthy: 3 } })],
    ],
    [
      'blocks if the PDB requires more Pods than exist',
      'unsatisfiable',
      pod(),
      [pdb({ status: { desiredHealthy: 5 } })],
    ],
    [
      'blocks if maxUnavailable is 0',
      'unsatisfiable',
      pod(),
      [pdb({ spec: { minAvailable: undefined, maxUnavailable: 0 }, status: { desiredHealthy: 3 } })],
    ],
    [
      'blocks a Pod that matches two PDBs',
      'unsatisfiable',
      pod(),
      [pdb({ name: 'a' }), pdb({ name: 'b', status: { disruptionsAllowed: 1 } })],
    ],
    ['allows a Pending Pod', 'allowed', pod({ phase: 'Pending' }), [pdb()]],
    ['allows a finished Pod', 'allowed', pod({ phase: 'Succeeded' }), [pdb(), pdb()]],
    ['allows an unhealthy Pod if enough others are healthy', 'allowed', pod({}), [pdb()]],
    [
      'delays an unhealthy Pod if too few others are healthy',
      'delayed',
      pod({}),
      [pdb({ status: { currentHealthy: 1 } })],
    ],
    [
      'allows an unhealthy Pod with AlwaysAllow',
      'allowed',
      pod({}),
      [pdb({ spec: { unhealthyPodEvictionPolicy: 'AlwaysAllow' }, status: { currentHealthy: 1 } })],
    ],
    [
      'ignores AlwaysAllow for a healthy Pod',
      'delayed',
      pod(),
      [pdb({ spec: { unhealthyPodEvictionPolicy: 'AlwaysAllow' } })],
    ],
  ])('%s', (_name, expected, target, pdbs) => {
    expect(evaluate(target, ...pdbs).type).toBe(expected)
  })

  it('reports the message of a PDB that failed to sync', () => {
    const conditions = [
      { type: 'DisruptionAllowed', status: 'False', reason: 'SyncFailed', message: 'found no controllers' },
    ]
    const verdict = evaluate(pod(), pdb({ status: { conditions } }))
    expect(verdict.type).toBe('unsatisfiable')
    expect(textOf(verdict)).toContain('found no controllers')
  })

  it.each([
    [
      'mentions an unscheduled Pod that the PDB selects',
      'web',
      '',
      { conditions: [{ type: 'PodScheduled', message: 'Insufficient cpu' }] },
      /Pod web-2 is not scheduled \(Insufficient cpu\)/,
    ],
    [
      'mentions a selected Pod that has not started',
      'web',
      'node-1',
      { containerStatuses: [{ state: { waiting: { reason: 'ErrImagePull' } } }] },
      /Pod web-2 has not started \(ErrImagePull\)/,
    ],
    ['omits a pending Pod that the PDB does not select', 'other', '', {}, /Currently healthy: 2 of 3\.$/],
  ])('%s', (_name, app, nodeName, status, expectedText) => {
    const pendingPods = [
      targetFixture('Pod', { spec: { nodeName }, status }, { name: 'web-2', labels: { app } }),
    ]
    expect(textOf(evaluateEviction(pod(), { all: [pdb()], pendingPods, listError: null }))).toMatch(
      expectedText,
    )
  })

  it("includes the PDB's name and counts in the message", () => {
    expect(textOf(evaluate(pod(), pdb()))).toBe(
      'PodDisruptionBudget b (minAvailable: 2) requires 2 healthy Pods. Currently healthy: 2 of 3.',
    )
    const blockingPdb = pdb({
      spec: { minAvailable: undefined, maxUnavailable: '0%' },
      status: { desiredHealthy: 3 },
    })
    expect(textOf(evaluate(pod(), blockingPdb))).toMatch(
      /^PodDisruptionBudget b \(maxUnavailable: 0%\) never allows eviction because it requires all 3 Pods/,
    )
  })
})
