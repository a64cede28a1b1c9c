import { describeOnOneCluster } from '../sharedCluster.ts'

describeOnOneCluster(
  { upstream: () => import('./upstream.suite.ts'), random: () => import('./random.suite.ts') },
  // Each CRD update would rebuild the watch cache, and lists fail until it is ready.
  { nodes: 0, apiServerFlags: ['--watch-cache=false'] },
)
