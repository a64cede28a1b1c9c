// Runs the CLI in a checkout: installs dependencies and rebuilds a stale bundle first.
import { join } from 'node:path'
import { passSignalsOn, run } from './child.mjs'
import { prepare, root } from './prepare.mjs'

const { node, env } = prepare()
passSignalsOn()
const quiet = ['--disable-warning=ExperimentalWarning']
const built = await run(node, [...quiet, join(root, 'build', 'tasks', 'build.ts'), '--if-stale'], {
  stdio: ['ignore', 2, 2],
  env,
  cwd: root,
})
if (built !== 0) process.exit(built)
const cli = join(root, 'dist', 'main', 'cli.js')
process.exit(await run(node, [...quiet, cli, ...process.argv.slice(2)], { stdio: 'inherit', env }))
