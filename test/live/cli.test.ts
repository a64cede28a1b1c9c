/** Tests the CLI, both from the checkout and from the npm package. `mcp` is last, because it leaves policies. */
import { describeOnOneCluster } from './sharedCluster.ts'

describeOnOneCluster(
  {
    commands: () => import('./commands.suite.ts'),
    writesCommands: () => import('./writesCommands.suite.ts'),
    tarball: () => import('./tarball.suite.ts'),
    mcp: () => import('./mcp.suite.ts'),
  },
  { audit: true },
)
