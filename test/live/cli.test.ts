/** Tests the CLI, both from the checkout and from the npm package. */
import { describeOnOneCluster } from './sharedCluster.ts'

describeOnOneCluster({
  commands: () => import('./commands.suite.ts'),
  writesCommands: () => import('./writesCommands.suite.ts'),
  tarball: () => import('./tarball.suite.ts'),
})
