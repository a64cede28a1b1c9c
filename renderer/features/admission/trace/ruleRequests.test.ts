import { expect, it } from 'vitest'
import type { Discovery } from '#shared/ipc/index.ts'
import { getExampleRequests } from './ruleRequests.ts'

const discovery = {
  resources: [
    { group: '', version: 'v1', resource: 'pods', preferred: true },
    { group: 'apps', version: 'v1', resource: 'deployments', preferred: true },
    { group: 'autoscaling', version: 'v1', resource: 'horizontalpodautoscalers', preferred: false },
    { group: 'autoscaling', version: 'v2', resource: 'horizontalpodautoscalers', preferred: true },
  ],
} as unknown as Discovery
const rule = (resources: readonly string[], operations = ['*'], apiGroups = ['*'], apiVersions = ['*']) => ({
  resources,
  operations,
  apiGroups,
  apiVersions,
})

it.each([
  ['includes each named kind', [rule(['pods', 'deployments'])], ['CREATE v1/pods', 'CREATE v1/deployments']],
  ['prefers UPDATE over DELETE', [rule(['pods'], ['DELETE', 'UPDATE'])], ['UPDATE v1/pods']],
  ['includes subresources', [rule(['pods/exec'], ['CONNECT'])], ['CONNECT v1/pods/exec']],
  [
    'uses the preferred version',
    [rule(['horizontalpodautoscalers'])],
    ['CREATE v2/horizontalpodautoscalers'],
  ],
  [
    'uses the version in the rule',
    [rule(['horizontalpodautoscalers'], ['*'], ['autoscaling'], ['v1'])],
    ['CREATE v1/horizontalpodautoscalers'],
  ],
  ['skips wildcards', [rule(['*', '*/*', 'pods/*'])], []],
  ['skips unserved resources', [rule(['jobs']), rule(['pods'], ['*'], ['apps'])], []],
  [
    'stops at the limit of 2 requests',
    [rule(['pods', 'deployments', 'horizontalpodautoscalers'])],
    ['CREATE v1/pods', 'CREATE v1/deployments'],
  ],
])('derives requests from rules: %s', (_, rules, expected) => {
  const texts = getExampleRequests(rules, discovery, 2).map(
    ({ operation, info, subresource }) =>
      `${operation} ${[info.version, info.resource, subresource].filter(part => part !== '').join('/')}`,
  )
  expect(texts).toEqual(expected)
})
