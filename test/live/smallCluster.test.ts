/** Suites that need only a few objects. `policyTemplates` is last, because its policies affect later writes. */
import { describeOnOneCluster } from './sharedCluster.ts'

describeOnOneCluster({
  watchFallback: () => import('./watchFallback.suite.ts'),
  network: () => import('./network.suite.ts'),
  kinds: () => import('./kinds.suite.ts'),
  blockedIngress: () => import('./blockedIngress.suite.ts'),
  apis: () => import('./apis.suite.ts'),
  policyTemplates: () => import('./policyTemplates.suite.ts'),
})
