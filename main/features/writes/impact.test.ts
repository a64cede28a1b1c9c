import { expect, test, vi } from 'vitest'
import type { SnapshotChecks } from '#main/cluster/live/index.ts'
import type { Impact } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import { createImpactHandlers } from './impact.ts'
import { noImpact } from './predictor.ts'

const liveCluster: SnapshotChecks = { isSnapshot: () => false, sourcesFor: (_context, sources) => sources }
const writes = {
  getChanges: () => ({
    context: 'a' as ContextId,
    changes: [],
    unpreviewed: [],
    rejections: [],
    caveats: [],
  }),
}

test('closes the open streams if opening another stream throws', () => {
  const close = vi.fn()
  const handlers = createImpactHandlers(liveCluster, writes, [
    () => ({ nextValue: () => undefined, update: () => undefined, close }),
    () => null,
    () => {
      throw new Error('The context is closed.')
    },
  ])
  expect(() => handlers['impact.ofPlan']({ plan: 'p', steps: [0] }, () => undefined)).toThrow(
    'context is closed',
  )
  expect(close).toHaveBeenCalledOnce()
})

test.each<[Impact['state'][], Impact['state']]>([
  [['pending', 'none'], 'pending'],
  [['pending', 'done'], 'running'],
  [['none', 'done'], 'done'],
])('combines the states %j into %s', (states, expected) => {
  const handlers = createImpactHandlers(
    liveCluster,
    writes,
    states.map(state => () => ({
      nextValue: () => ({ ...noImpact, state }),
      update: () => undefined,
      close: () => undefined,
    })),
  )
  expect(handlers['impact.ofPlan']({ plan: 'p', steps: [0] }, () => undefined).nextValue()?.state).toBe(
    expected,
  )
})
