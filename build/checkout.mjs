// Runs the CLI in a checkout: installs dependencies and rebuilds a stale bundle first.
import { join } from 'node:path'
import { forwardSignals, run } from './child.mjs'
import { prepare, root } from './prepare.mjs'

const { node, env } = prepare()
forwardSignals()
const nodeFlags = ['--disable-warning=ExperimentalWarning']
const buildExitCode = await run(
  node,
  [...nodeFlags, join(root, 'build', 'tasks', 'build.ts'), '--if-stale'],
  {
    stdio: ['ignore', 2, 2],
    env,
    cwd: root,
  },
)
if (buildExitCode !== 0) process.exit(buildExitCode)
const cli = join(root, 'dist', 'main', 'cli.js')
process.exit(await run(node, [...nodeFlags, cli, ...process.argv.slice(2)], { stdio: 'inherit', env }))
