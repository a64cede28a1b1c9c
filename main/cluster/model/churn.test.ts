import { expect, it } from 'vitest'
import { object } from '#test/support/platform/objects.ts'
import { detectChurn, RewriteTracker } from './churn.ts'

it.each([
  ['two managers of one field', { managerCount: 2, section: 'spec', intervalMs: 1000 }, 'rewrites'],
  ['an autoscaler', { managerCount: 1, section: 'spec', intervalMs: 1000 }, undefined],
  ['status updates', { managerCount: 2, section: 'status', intervalMs: 1000 }, undefined],
  ['occasional edits', { managerCount: 2, section: 'spec', intervalMs: 3_600_000 }, undefined],
])('judges the writes of %s', (_, { managerCount, section, intervalMs }, type) => {
  const tracker = new RewriteTracker()
  const results = Array.from({ length: 20 }, (_, generation) => {
    const managedFields = [
      { manager: `tool-${generation % managerCount}`, fieldsV1: { [`f:${section}`]: { 'f:replicas': {} } } },
    ]
    return tracker.observe(
      object('apps/v1', 'Deployment', 'shop/web', {}, { uid: 'a', generation, managedFields }),
      generation * intervalMs,
    )
  })
  expect(results.at(-1)?.type).toBe(type)
})

it.each([
  ['OutOfSync', 40, false, 'syncs'],
  ['OutOfSync', 1, false, undefined],
  ['OutOfSync', 40, true, undefined],
  ['Synced', 40, false, undefined],
])(
  'judges an Application that is %s after %d self-heals (requiresPruning: %s)',
  (status, autoHealAttemptsCount, requiresPruning, type) => {
    const application = object('argoproj.io/v1alpha1', 'Application', 'argocd/shop', {
      spec: { syncPolicy: { automated: { selfHeal: true } } },
      status: {
        sync: { status },
        resources: [{ kind: 'Service', name: 'web', status, requiresPruning }],
        operationState: { phase: 'Succeeded', operation: { sync: { autoHealAttemptsCount } } },
      },
    })
    expect(detectChurn({ group: 'argoproj.io', kind: 'Application' }, application)?.type).toBe(type)
  },
)
