import { expect, it } from 'vitest'
import {
  type CompareParams,
  defaultCompareParams,
  formatCompareParams,
  parseCompareParams,
} from './compareParams.ts'

const ref = (name: string) => ({
  resource: { group: 'apps', version: 'v1', resource: 'deployments' },
  namespace: 'a b',
  name,
})
const cases: readonly CompareParams[] = [
  defaultCompareParams,
  {
    ...defaultCompareParams,
    before: { context: '', ref: ref('system:node#1') },
    after: { context: 'x|y&z', ref: ref('w|eb') },
  },
  { ...defaultCompareParams, tab: 'kind', other: 'arn:aws:eks:eu:1:cluster/a', kind: '/v1/pods' },
  { ...defaultCompareParams, tab: 'manifests', path: '~/a b/ü?&' },
]

it.each(cases)('round-trips compare parameters (case %#)', params => {
  expect(parseCompareParams(new URLSearchParams(formatCompareParams(params).slice(1)))).toEqual(params)
})

it('ignores invalid object references and tabs', () => {
  expect(parseCompareParams(new URLSearchParams('before=a|b&after=|||&tab=invalid'))).toEqual(
    defaultCompareParams,
  )
})
