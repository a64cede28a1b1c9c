/** Tests that need every alpha and beta API. `snapshot` compares discovery, so it runs before `resources` adds a CRD. */
import { describeOnOneCluster } from './sharedCluster.ts'

describeOnOneCluster(
  {
    snapshot: () => import('./snapshot.suite.ts'),
    sampleWrites: () => import('./sampleWrites.suite.ts'),
    resources: () => import('./resources.suite.ts'),
  },
  { profile: 'all' },
)
