import { expect, it } from 'vitest'
import { targetFixture } from '#test/support/operations.ts'
import { whyStays } from './sorting.ts'

const wish = { deletesEmptyDir: false, deletesUnmanaged: false }
const owner = (kind: string) => ({
  ownerReferences: [{ apiVersion: 'apps/v1', kind, name: 'o', uid: 'o', controller: true }],
})
const running = { status: { phase: 'Running' } }
const withEmptyDir = { ...running, spec: { volumes: [{ name: 'v', emptyDir: {} }] } }

it.each([
  ['owned by a ReplicaSet', targetFixture('Pod', running, owner('ReplicaSet')), wish, null],
  ['owned by a DaemonSet', targetFixture('Pod', running, owner('DaemonSet')), wish, 'daemonSet'],
  [
    'that is finished and owned by a DaemonSet',
    targetFixture('Pod', { status: { phase: 'Failed' } }, owner('DaemonSet')),
    wish,
    null,
  ],
  [
    'that is static',
    targetFixture('Pod', running, { annotations: { 'kubernetes.io/config.mirror': 'x' } }),
    wish,
    'mirror',
  ],
  ['that is terminating', targetFixture('Pod', running, { deletionTimestamp: 'now' }), wish, null],
  ['without a controller', targetFixture('Pod', running), wish, 'unmanaged'],
  [
    'without a controller, if forced',
    targetFixture('Pod', running),
    { ...wish, deletesUnmanaged: true },
    null,
  ],
  [
    'that is finished and has no controller',
    targetFixture('Pod', { status: { phase: 'Succeeded' } }),
    wish,
    null,
  ],
  ['with an emptyDir', targetFixture('Pod', withEmptyDir, owner('ReplicaSet')), wish, 'emptyDir'],
  [
    'with an emptyDir, if forced',
    targetFixture('Pod', withEmptyDir, owner('ReplicaSet')),
    { ...wish, deletesEmptyDir: true },
    null,
  ],
] as const)('returns the skip reason for a Pod %s', (_name, pod, given, reason) => {
  expect(whyStays(pod, given)).toBe(reason)
})
