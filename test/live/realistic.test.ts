/** Order matters: `health` and `problems` need a healthy cluster, and `helm` corrupts releases. */
import { beforeAll, describe } from 'vitest'
import { hasHelm, installRealistic } from '../support/realistic/index.ts'
import { isSoak } from '../support/soak.ts'
import { describeOnOneCluster, sharedCluster } from './sharedCluster.ts'

describe.skipIf(!hasHelm)('realistic cluster', () => {
  describeOnOneCluster({
    health: () => import('./health.suite.ts'),
    problems: () => import('./problems.suite.ts'),
    suggestions: () => import('./suggestions.suite.ts'),
    helm: () => import('./helm.suite.ts'),
    // Tests the `why` command. It runs last because it leaves some APIs unavailable.
    why: () => import('./why.suite.ts'),
  })
  beforeAll(() => installRealistic(sharedCluster(), isSoak ? 'full' : 'small'))
})
