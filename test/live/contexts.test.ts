/** Opening, comparing and combining contexts. */
import { describeOnOneCluster } from './sharedCluster.ts'

describeOnOneCluster({
  contacts: () => import('./contacts.suite.ts'),
  compare: () => import('./compare.suite.ts'),
  many: () => import('./many.suite.ts'),
  rbac: () => import('./rbac.suite.ts'),
})
