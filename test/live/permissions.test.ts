/** The Access view and the RBAC model. */
import { describeOnOneCluster } from './sharedCluster.ts'

describeOnOneCluster(
  {
    access: () => import('./access.suite.ts'),
    accessModel: () => import('./accessModel.suite.ts'),
  },
  { nodes: 0 },
)
