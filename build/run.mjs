// Entry point of every npm script. Installs missing dependencies, then runs the task on a recent Node.
// Written in plain JavaScript so that it starts on Node 20.
import { spawnSync } from 'node:child_process'
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { prepare, root } from './prepare.mjs'

const [task = '', ...args] = process.argv.slice(2)
const file = join(root, 'build', 'tasks', `${task}.ts`)
if (!existsSync(file)) {
  console.error(`There is no task “${task}”. See the scripts in package.json.`)
  process.exit(2)
}
const { node, env } = prepare()
const result = spawnSync(node, ['--disable-warning=ExperimentalWarning', file, ...args], {
  stdio: 'inherit',
  env,
  cwd: root,
})
if (result.error) {
  console.error(`${node} could not be started: ${result.error.message}`)
  process.exit(1)
}
process.exit(result.status ?? 1)
