import { expect, test } from 'vitest'
import { findLastDeployed, findUpgradeBlocker } from './failure.ts'

test.each([
  [['deployed', 'failed', 'pending-upgrade'], 'to revision 1.'],
  [['deployed', 'superseded', 'failed', 'pending-rollback'], 'to revision 1.'],
  [['superseded', 'superseded', 'failed', 'pending-upgrade'], 'to revision 2.'],
  [['failed', 'pending-upgrade'], 'No deployed revision was found'],
])('chooses the revision to roll back to after %j', (statuses, expected) => {
  const history = statuses.map((status, index) => ({ status, revision: index + 1 })).reverse()
  const release = {
    namespace: 'shop',
    name: 'web',
    description: '',
    apis: [],
    status: statuses.at(-1) ?? '',
    lastDeployed: findLastDeployed(history),
  }
  expect(findUpgradeBlocker(release, null, null)).toContain(expected)
})
