/** Opening, comparing and combining contexts. */
import { describeOnOneCluster } from './sharedCluster.ts'

describeOnOneCluster({
  lazyConnections: () => import('./lazyConnections.suite.ts'),
  compare: () => import('./compare.suite.ts'),
  manyContexts: () => import('./manyContexts.suite.ts'),
  rbac: () => import('./rbac.suite.ts'),
})
