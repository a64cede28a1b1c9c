/** Terminals and logs. */
import { describeOnOneCluster } from './sharedCluster.ts'

describeOnOneCluster({
  terminals: () => import('./terminals.suite.ts'),
  logs: () => import('./logs.suite.ts'),
})
