import { expect, test } from 'vitest'
import { withApiServiceDetails } from './apiServices.ts'

const apiService = (
  conditions: unknown,
  backend: unknown = { namespace: 'kube-system', name: 'metrics' },
) => ({
  spec: { group: 'metrics.k8s.io', version: 'v1beta1', service: backend },
  status: { conditions },
})
const unavailableCondition = {
  type: 'Available',
  status: 'False',
  reason: 'MissingEndpoints',
  message: 'no endpoints',
}
const failure = {
  groupVersion: 'metrics.k8s.io/v1beta1',
  error: { kind: 'serverFault', message: 'stale' },
} as const
const messageFor = (...items: unknown[]) => withApiServiceDetails([failure], { items })[0]?.error.message

test.each([
  [
    'includes the Service and the condition message',
    apiService([unavailableCondition]),
    /Service kube-system\/metrics.*: no endpoints/,
  ],
  ['falls back to the reason', apiService([{ ...unavailableCondition, message: '' }]), /MissingEndpoints/],
  [
    'handles a condition without a reason or message',
    apiService([{ type: 'Available', status: 'False' }]),
    /no reason/,
  ],
  [
    'handles an APIService without a Service',
    apiService([unavailableCondition], null),
    /an extension API server/,
  ],
  ['ignores an available APIService', apiService([{ ...unavailableCondition, status: 'True' }]), /^stale$/],
  ['ignores other conditions', apiService([{ ...unavailableCondition, type: 'Other' }]), /^stale$/],
  ['ignores malformed conditions', apiService('none'), /^stale$/],
  ['ignores malformed items', null, /^stale$/],
] as const)('%s', (_name, item, expected) => {
  expect(messageFor(item)).toMatch(expected)
})

test('leaves unrelated failures unchanged', () => {
  const other = { ...failure, groupVersion: 'a/v1' }
  expect(withApiServiceDetails([other], { items: [apiService([unavailableCondition])] })).toEqual([other])
  expect(withApiServiceDetails([failure], 'nonsense')).toEqual([failure])
})
