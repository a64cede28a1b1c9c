import { expect, it } from 'vitest'
import { matchesClusterKinds } from './match.ts'

const rule = { apiGroups: ['example.com'], resources: ['tenants'], scope: '*' }

it.each([
  [[], false],
  [['example.com'], true],
])(
  'with failed discovery of %j, a rule for an unserved kind may match cluster-scoped objects: %s',
  (groups, expected) => {
    const servedApis = { resources: [], failedGroups: new Set(groups) }
    expect(matchesClusterKinds([rule] as never, servedApis as never)).toBe(expected)
  },
)
