import { expect, it } from 'vitest'
import { getDeployedRevision } from './deployedRevision.ts'

const commit = '9be01d3'.padEnd(40, '0')

it.each([
  ['kustomize.toolkit.fluxcd.io', { lastAppliedRevision: `main@sha1:${commit}` }, '9be01d3'],
  ['helm.toolkit.fluxcd.io', { history: [{ chartVersion: '2.0.0' }, { chartVersion: '1.0.0' }] }, '2.0.0'],
  ['argoproj.io', { sync: { status: 'Synced', revision: commit } }, '9be01d3'],
  ['argoproj.io', { sync: { status: 'OutOfSync', revision: commit }, history: [{ revision: '1.0' }] }, '1.0'],
  ['example.com', { lastAppliedRevision: commit }, ''],
])('reads the applied revision of %s from %j', (group, status, revision) => {
  expect(
    getDeployedRevision(group, { apiVersion: `${group}/v1`, kind: 'Any', metadata: { name: 'a' }, status }),
  ).toBe(revision)
})
