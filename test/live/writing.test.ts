/** Editing and applying objects. The last two suites add admission rules that match only their own objects. */
import { describeOnOneCluster } from './sharedCluster.ts'

describeOnOneCluster({
  applyRandom: () => import('./applyRandom.suite.ts'),
  writesRaces: () => import('./writesRaces.suite.ts'),
  writesKills: () => import('./writesKills.suite.ts'),
  writesLarge: () => import('./writesLarge.suite.ts'),
  writes: () => import('./writes.suite.ts'),
  writesRestarts: () => import('./writesRestarts.suite.ts'),
  writesEdits: () => import('./writesEdits.suite.ts'),
})
