/**
 * Tests that need every alpha and beta API. The `snapshot` suite compares API discovery results, so it must
 * run before the `resources` suite adds a CRD.
 */
import { describeOnOneCluster } from './sharedCluster.ts'

describeOnOneCluster(
  {
    snapshot: () => import('./snapshot.suite.ts'),
    sampleWrites: () => import('./sampleWrites.suite.ts'),
    resources: () => import('./resources.suite.ts'),
  },
  { profile: 'all' },
)
