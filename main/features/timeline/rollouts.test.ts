import { expect, it } from 'vitest'
import { object } from '#test/support/platform/objects.ts'
import { describeRollouts, digestRevision } from './rollouts.ts'

function rollout(revision: number, container: object, spec = {}) {
  const template = {
    metadata: { labels: { 'pod-template-hash': `h${revision}` } },
    spec: { containers: [{ image: 'web:1', ...container }], ...spec },
  }
  const annotations = { 'deployment.kubernetes.io/revision': String(revision) }
  return {
    ...({ time: revision, type: 'updated', source: 'rollout', manager: '', summary: 'Images' } as const),
    object: { kind: 'Deployment', namespace: 'shop', name: 'web', ref: null },
    digest: digestRevision(
      object('apps/v1', 'ReplicaSet', 'shop/web', { spec: { template } }, { annotations }),
    ),
  }
}

it.each([
  ['Started a rollout that changes command', rollout(2, { command: ['run'] })],
  ['Started a rollout that changes volumes', rollout(2, {}, { volumes: [{ name: 'data' }] })],
  ['Images. Also changed args', rollout(2, { image: 'web:2', args: ['-v'] })],
  ['Images', rollout(2, { image: 'web:2' })],
  // The revision before it is gone.
  ['Images', rollout(3, { command: ['run'] })],
])('describes a rollout as “%s”', (summary, latest) => {
  expect(describeRollouts([latest], [rollout(1, {}), latest])).toMatchObject([{ summary }])
})
