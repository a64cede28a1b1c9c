/** Operations on objects, such as scale, restart and delete. */
import { describeOnOneCluster } from './sharedCluster.ts'

describeOnOneCluster({
  operationsDeletion: () => import('./operationsDeletion.suite.ts'),
  consumers: () => import('./consumers.suite.ts'),
  operations: () => import('./operations.suite.ts'),
  retire: () => import('./retire/retire.suite.ts'),
  // Last, because it leaves its CRDs, policy and webhook.
  deliveries: () => import('./deliveries.suite.ts'),
})
