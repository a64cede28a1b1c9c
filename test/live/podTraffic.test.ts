/** Port forwarding and file copies. */
import { describeOnOneCluster } from './sharedCluster.ts'

describeOnOneCluster({
  forwards: () => import('./forwards.suite.ts'),
  transfers: () => import('./transfers.suite.ts'),
})
