/** Needs its own control plane, because it checks the request metrics for beta APIs. */
import { describeOnOneCluster } from './sharedCluster.ts'

describeOnOneCluster({ checkUpgrade: () => import('./checkUpgrade.suite.ts') }, { profile: 'all' })
