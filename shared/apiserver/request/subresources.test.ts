import { expect, it } from 'vitest'
import { allowsCreateOnUpdate, subresourceKind, toScale } from './subresources.ts'

const deployment = { group: 'apps', version: 'v1', kind: 'Deployment' }

it.each([
  ['', deployment],
  ['Deployment', deployment],
  ['Scale', { group: 'autoscaling', version: 'v1', kind: 'Scale' }],
  ['UnknownKind', { group: 'apps', version: 'v1', kind: 'UnknownKind' }],
  ['__proto__', { group: 'apps', version: 'v1', kind: '__proto__' }],
])('resolves the group and version of subresource kind %j', (kind, expected) => {
  expect(subresourceKind(deployment, kind)).toEqual(expected)
})

it.each([
  ['', 'services', true],
  ['rbac.authorization.k8s.io', 'roles', true],
  ['', 'pods', false],
  ['apps', 'services', false],
])('createsOnUpdate for group %j and resource %j is %s', (group, resource, expected) => {
  expect(allowsCreateOnUpdate({ group, resource })).toBe(expected)
})

it.each([
  [
    { replicas: 3, selector: { matchLabels: { b: '2', a: '1' } } },
    { replicas: 2 },
    { spec: { replicas: 3 }, status: { replicas: 2, selector: 'a=1,b=2' } },
  ],
  [{ replicas: 'x', selector: 7 }, null, { spec: { replicas: 0 }, status: { replicas: 0 } }],
])('builds a Scale from %j', (spec, status, expected) => {
  const object = {
    ...deployment,
    apiVersion: 'apps/v1',
    metadata: { name: 'a', namespace: 'b' },
    spec,
    status,
  }
  expect(toScale(object as never)).toEqual({
    apiVersion: 'autoscaling/v1',
    kind: 'Scale',
    metadata: { name: 'a', namespace: 'b' },
    ...expected,
  })
})
