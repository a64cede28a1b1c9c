import { expect, it } from 'vitest'
import { targetFixture } from '#test/support/operations.ts'
import { getSkipReason } from './filters.ts'

const defaults = { deleteEmptyDir: false, deleteUnmanaged: false }
const owner = (kind: string) => ({
  ownerReferences: [{ apiVersion: 'apps/v1', kind, name: 'o', uid: 'o', controller: true }],
})
const running = { status: { phase: 'Running' } }
const withEmptyDir = { ...running, spec: { volumes: [{ name: 'v', emptyDir: {} }] } }

it.each([
  ['owned by a ReplicaSet', targetFixture('Pod', running, owner('ReplicaSet')), defaults, null],
  ['owned by a DaemonSet', targetFixture('Pod', running, owner('DaemonSet')), defaults, 'daemonSet'],
  [
    'that is finished and owned by a DaemonSet',
    targetFixture('Pod', { status: { phase: 'Failed' } }, owner('DaemonSet')),
    defaults,
    null,
  ],
  [
    'that is static',
    targetFixture('Pod', running, { annotations: { 'kubernetes.io/config.mirror': 'x' } }),
    defaults,
    'mirror',
  ],
  ['that is terminating', targetFixture('Pod', running, { deletionTimestamp: 'now' }), defaults, null],
  ['without a controller', targetFixture('Pod', running), defaults, 'unmanaged'],
  [
    'without a controller, if forced',
    targetFixture('Pod', running),
    { ...defaults, deleteUnmanaged: true },
    null,
  ],
  [
    'that is finished and has no controller',
    targetFixture('Pod', { status: { phase: 'Succeeded' } }),
    defaults,
    null,
  ],
  ['with an emptyDir', targetFixture('Pod', withEmptyDir, owner('ReplicaSet')), defaults, 'emptyDir'],
  [
    'with an emptyDir, if forced',
    targetFixture('Pod', withEmptyDir, owner('ReplicaSet')),
    { ...defaults, deleteEmptyDir: true },
    null,
  ],
] as const)('returns the skip reason for a Pod %s', (_name, pod, options, reason) => {
  expect(getSkipReason(pod, options)).toBe(reason)
})
