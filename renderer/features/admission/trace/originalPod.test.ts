import { expect, it } from 'vitest'
import type { KubeObject } from '#shared/kube/index.ts'
import { getOriginalPod } from './originalPod.ts'

const applied = {
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: 'a' },
  spec: { containers: [{ name: 'app' }] },
}

const storedPod = (lastApplied: string | null): KubeObject => ({
  ...applied,
  metadata: {
    name: 'a',
    namespace: 'mesh',
    annotations:
      lastApplied === null ? {} : { 'kubectl.kubernetes.io/last-applied-configuration': lastApplied },
  },
  spec: { containers: [{ name: 'app' }, { name: 'mesh-proxy' }] },
})

it('returns the applied manifest, without the sidecar and with a generated name', () => {
  expect(getOriginalPod(storedPod(JSON.stringify(applied)))).toEqual({
    ...applied,
    metadata: { generateName: 'a-', namespace: 'mesh' },
  })
})

it.each([
  ['missing', null],
  ['malformed', '{'],
  ['of another kind', JSON.stringify({ ...applied, kind: 'Deployment' })],
  ['partial', JSON.stringify({ ...applied, spec: {} })],
  ['a copy of a stored Pod', JSON.stringify({ ...applied, metadata: { name: 'a', uid: 'u' } })],
])('returns null if the annotation is %s', (_label, lastApplied) => {
  expect(getOriginalPod(storedPod(lastApplied))).toBeNull()
})
