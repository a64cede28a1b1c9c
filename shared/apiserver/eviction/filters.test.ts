import { expect, it } from 'vitest'
import { targetFixture } from '#test/support/operations.ts'
import { getSkipReason } from './filters.ts'

const defaults = { deleteEmptyDir: false, deleteUnmanaged: false }
const ownedBy = (kind: string) => ({
  ownerReferences: [{ apiVersion: 'apps/v1', kind, name: 'o', uid: 'o', controller: true }],
})
const running = { status: { phase: 'Running' } }
const withEmptyDir = { ...running, spec: { volumes: [{ name: 'v', emptyDir: {} }] } }

it.each([
  [
    'drains a Pod owned by a ReplicaSet',
    targetFixture('Pod', running, ownedBy('ReplicaSet')),
    defaults,
    null,
  ],
  [
    'skips a Pod owned by a DaemonSet',
    targetFixture('Pod', running, ownedBy('DaemonSet')),
    defaults,
    'daemonSet',
  ],
  [
    'drains a finished Pod owned by a DaemonSet',
    targetFixture('Pod', { status: { phase: 'Failed' } }, ownedBy('DaemonSet')),
    defaults,
    null,
  ],
  [
    'skips a mirror Pod',
    targetFixture('Pod', running, { annotations: { 'kubernetes.io/config.mirror': 'x' } }),
    defaults,
    'mirror',
  ],
  [
    'does not skip a terminating Pod',
    targetFixture('Pod', running, { deletionTimestamp: 'now' }),
    defaults,
    null,
  ],
  ['skips a Pod without a controller', targetFixture('Pod', running), defaults, 'unmanaged'],
  [
    'drains a Pod without a controller if deleteUnmanaged is set',
    targetFixture('Pod', running),
    { ...defaults, deleteUnmanaged: true },
    null,
  ],
  [
    'drains a finished Pod without a controller',
    targetFixture('Pod', { status: { phase: 'Succeeded' } }),
    defaults,
    null,
  ],
  [
    'skips a Pod with an emptyDir',
    targetFixture('Pod', withEmptyDir, ownedBy('ReplicaSet')),
    defaults,
    'emptyDir',
  ],
  [
    'drains a Pod with an emptyDir if deleteEmptyDir is set',
    targetFixture('Pod', withEmptyDir, ownedBy('ReplicaSet')),
    { ...defaults, deleteEmptyDir: true },
    null,
  ],
] as const)('%s', (_name, pod, options, reason) => {
  expect(getSkipReason(pod, options)).toBe(reason)
})
