// Installs the committed HEAD in every supported way, on every supported Node version.
import assert from 'node:assert/strict'
import { execFile } from 'node:child_process'
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { promisify } from 'node:util'
import { root } from '../../build/root.ts'
import packageFile from '../../package.json' with { type: 'json' }
import { startCluster } from '../cluster/harness/index.ts'
import { exerciseCli, pathWithNode } from '../support/exerciseCli.ts'

const folder = await mkdtemp(join(tmpdir(), 'gatehouse-install-'))
const clone = join(folder, 'fresh clone')
const repository = join(folder, 'gatehouse.git')
const tarball = join(clone, `gatehouse-${packageFile.version}.tgz`)
const cluster = await startCluster()

async function run(node: string, cwd: string, command: string, ...args: string[]): Promise<string> {
  const env = { ...process.env, PATH: pathWithNode(node), npm_config_audit: 'false' }
  return (await promisify(execFile)(command, args, { cwd, env })).stdout
}

async function checkInstall(node: string, source: string, isGlobal: boolean): Promise<void> {
  const prefix = await mkdtemp(join(folder, 'prefix-'))
  const name = `Node ${node}, ${source === tarball ? 'tarball' : 'git URL'}, ${isGlobal ? 'global' : 'local'}`
  try {
    await run(node, prefix, 'npm', 'install', source, ...(isGlobal ? ['-g', '--prefix', prefix] : []))
    await exerciseCli(
      join(prefix, isGlobal ? 'bin' : 'node_modules/.bin', 'gatehouse'),
      pathWithNode(node),
      cluster,
    )
    console.log(`ok     ${name}`)
  } catch (error) {
    console.log(`FAILED ${name}: ${String(error).slice(0, 3000)}`)
    process.exitCode = 1
  }
}

/** Builds in a fresh clone. On these Node versions, npm skips the native packages of the bundler. */
async function checkCheckout(node: string, setup: readonly string[]): Promise<void> {
  const checkout = await mkdtemp(join(folder, 'checkout-'))
  const name = `Node ${node}, checkout${setup.length > 0 ? ` after npm ${setup.join(' ')}` : ''}`
  try {
    await run(node, folder, 'git', 'clone', repository, checkout)
    if (setup.length > 0) await run(node, checkout, 'npm', ...setup)
    await run(node, checkout, 'npm', 'run', 'build')
    await exerciseCli(join(checkout, 'build/gatehouse.mjs'), pathWithNode(node), cluster)
    console.log(`ok     ${name}`)
  } catch (error) {
    console.log(`FAILED ${name}: ${String(error).slice(0, 3000)}`)
    process.exitCode = 1
  } finally {
    await rm(checkout, { recursive: true, force: true })
  }
}

try {
  const versions = ['20.20.2', '22.24.0', '24.22.3'] as const
  const [oldest] = versions
  await run(oldest, folder, 'git', 'clone', '--bare', root, repository)
  await run(oldest, folder, 'git', 'clone', repository, clone)
  await run(oldest, clone, 'npm', 'pack')
  assert.equal((await run(oldest, clone, 'npx', 'gatehouse', '--version')).trim(), packageFile.version)
  await checkCheckout('20.12.0', [])
  await checkCheckout('22.0.0', ['ci'])
  await checkCheckout('20.12.0', ['install', '--ignore-scripts'])
  for (const node of ['20.12.0', '22.0.0', '24.0.0']) await checkInstall(node, tarball, false)
  for (const node of versions)
    for (const source of [tarball, `git+${pathToFileURL(repository)}`])
      for (const isGlobal of [true, false]) await checkInstall(node, source, isGlobal)
} finally {
  await cluster.stop()
  await rm(folder, { recursive: true, force: true })
}
