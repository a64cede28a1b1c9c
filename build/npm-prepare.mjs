// npm's `prepare` script: builds dist/ for `npm pack` and for an install from a git URL.
import { existsSync, mkdirSync, realpathSync, unlinkSync } from 'node:fs'
import { basename, join } from 'node:path'
import { root } from './prepare.mjs'

/**
 * For `npm install -g <git URL>`, npm runs a nested install that inherits -g and replaces the target
 * folder with a link to its temporary clone. Without a real folder there, the package would be unpacked
 * into the clone and deleted with it.
 */
function restoreGlobalFolder() {
  const prefix = process.env.npm_config_global_prefix
  if (prefix === undefined || !basename(root).startsWith('git-clone')) return
  const target = join(prefix, process.platform === 'win32' ? '' : 'lib', 'node_modules', 'gatehouse')
  if (!existsSync(target) || realpathSync(target) !== realpathSync(root)) return
  unlinkSync(target)
  mkdirSync(target)
}

// npm runs this script again after the nested install, when it packs the clone.
const isNestedInstall = process.env._PACOTE_NO_PREPARE_ !== undefined && process.env.INIT_CWD === root

if (process.env.GATEHOUSE_SKIP_PREPARE === undefined && !isNestedInstall) {
  restoreGlobalFolder()
  process.argv.splice(2, Infinity, 'build', '--if-stale')
  await import('./run.mjs')
}
