/**
 * Suites that need only a few objects. `timeline` is first, because it needs an idle cluster. `policyTemplates` is
 * last, because its policies affect later writes.
 */
import { describeOnOneCluster } from './sharedCluster.ts'

describeOnOneCluster({
  timeline: () => import('./timeline.suite.ts'),
  watchFallback: () => import('./watchFallback.suite.ts'),
  network: () => import('./network.suite.ts'),
  kinds: () => import('./kinds.suite.ts'),
  blockedIngress: () => import('./blockedIngress.suite.ts'),
  apis: () => import('./apis.suite.ts'),
  rollout: () => import('./rollout/rollout.suite.ts'),
  policyTemplates: () => import('./policyTemplates.suite.ts'),
})
