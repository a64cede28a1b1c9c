/** Opening, comparing and combining contexts. */
import { describeOnOneCluster } from './sharedCluster.ts'

describeOnOneCluster({
  contacts: () => import('./lazyConnections.suite.ts'),
  compare: () => import('./compare.suite.ts'),
  many: () => import('./manyContexts.suite.ts'),
  rbac: () => import('./rbac.suite.ts'),
})
