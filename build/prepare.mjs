// Installs what a fresh clone needs: a current Node, then the packages of package-lock.json.
// Runs on Node 20, without packages.
import { spawnSync } from 'node:child_process'
import {
  closeSync,
  existsSync,
  lstatSync,
  mkdirSync,
  openSync,
  readFileSync,
  realpathSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs'
import { delimiter, dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { verifyNodeBinary } from './hashes.mjs'
import { missingPackages } from './installed.mjs'

export const root = join(dirname(fileURLToPath(import.meta.url)), '..')

/** The build needs type stripping (23.6); system CA certificates need 24.5. */
const minNodeVersion = [24, 5]

/** npm packages that contain only a Node binary and need no install script. */
const nodePackages = JSON.parse(readFileSync(join(root, 'build', 'nodePackages.json'), 'utf8'))

const currentRuntime = { node: process.execPath, env: process.env, arch: process.arch }
const lockFile = join(root, '.node', 'installing')
/** An older lock file is left over from an installation that was killed. */
const maxInstallMs = 15 * 60_000

/** Returns the path of a current Node, and an environment in which `node` is that Node. */
export function prepare() {
  // The order matters: npm chooses native packages for the Node that runs it.
  const runtime = ensureNode()
  ensureDependencies(runtime)
  return runtime
}

function ensureNode() {
  const [major, minor] = process.versions.node.split('.').map(Number)
  if (major > minNodeVersion[0] || (major === minNodeVersion[0] && minor >= minNodeVersion[1]))
    return currentRuntime
  const platform = `${process.platform}-${process.arch}`
  const packageSpec = nodePackages[platform]?.spec
  if (packageSpec === undefined)
    fail(
      `Cannot download Node for ${platform}. Install Node ${minNodeVersion.join('.')} or newer and try again.`,
    )
  const name = packageSpec.slice(0, packageSpec.lastIndexOf('@'))
  const arch = name.slice(name.lastIndexOf('-') + 1)
  const folder = join(root, '.node')
  const bin = join(folder, 'node_modules', name, 'bin')
  const node = join(bin, process.platform === 'win32' ? 'node.exe' : 'node')
  const stampFile = join(folder, 'installed')
  installUnless(
    () => existsSync(stampFile) && readFileSync(stampFile, 'utf8') === packageSpec,
    () => {
      console.error(
        `Node ${process.versions.node} is too old to build Gatehouse. Downloading ${packageSpec} into .node …`,
      )
      writeFileSync(join(folder, 'package.json'), '{"private":true}')
      // Windows on Arm emulates the x64 build, which npm installs only with --force.
      const force = arch === process.arch ? [] : ['--force']
      npm(currentRuntime, [
        'install',
        '--prefix',
        '.node',
        '--no-save',
        '--ignore-scripts',
        ...force,
        packageSpec,
      ])
      verifyNodeBinary(node, nodePackages[platform])
      writeFileSync(stampFile, packageSpec)
    },
  )
  return { node, env: { ...process.env, PATH: `${bin}${delimiter}${process.env.PATH ?? ''}` }, arch }
}

function ensureDependencies(runtime) {
  const findMissing = () => missingPackages(root, process.platform, runtime.arch)
  installUnless(
    () => findMissing().length === 0,
    () => {
      if (lstatSync(join(root, 'node_modules'), { throwIfNoEntry: false })?.isSymbolicLink())
        fail(
          'Cannot install the missing packages, because node_modules is a link and npm would empty its target. Remove the link and try again.',
        )
      console.error('Installing the packages of package-lock.json …')
      npm(runtime, ['ci', '--prefix', '.', '--include=optional'])
      const skipped = findMissing()
      if (skipped.length > 0)
        fail(
          `npm did not install ${skipped.join(', ')}. Check your network and npm registry, then try again.`,
        )
    },
  )
}

function npm({ node, env }, args) {
  // An outer `npm install -g` or `npm pack --dry-run` passes its flags down through the environment.
  const localFlags = ['--global=false', '--location=project', '--no-dry-run', '--include=dev']
  const npmArgs = [...args, ...localFlags, '--no-audit', '--no-fund', '--loglevel=error']
  const options = { cwd: root, env: { ...env, GATEHOUSE_SKIP_PREPARE: '1' }, stdio: ['ignore', 2, 2] }
  const script = findNpmScript()
  // npm is a batch file on Windows and needs a shell. All arguments are constants without spaces.
  const { status, error } =
    script === undefined
      ? spawnSync(['npm', ...npmArgs].join(' '), { ...options, shell: true })
      : spawnSync(node, [script, ...npmArgs], options)
  if (status !== 0) fail(`npm ${args.join(' ')} failed. ${error?.message ?? 'See the output above.'}`)
}

/** npm's entry point. The `npm` command can ignore PATH and start the Node that it was installed with. */
function findNpmScript() {
  const folders = [dirname(process.execPath), ...(process.env.PATH ?? '').split(delimiter)]
  return [
    process.env.npm_execpath ?? '',
    ...folders.flatMap(folder => [join(folder, 'npm'), join(folder, 'node_modules/npm/bin/npm-cli.js')]),
  ]
    .filter(path => existsSync(path))
    .map(path => realpathSync(path))
    .find(path => path.endsWith('npm-cli.js'))
}

/** Installs under a lock, because two installations at once would delete each other's files. */
function installUnless(isInstalled, install) {
  if (isInstalled()) return
  mkdirSync(dirname(lockFile), { recursive: true })
  for (let hasWaited = false; ; hasWaited = true) {
    try {
      closeSync(openSync(lockFile, 'wx'))
      break
    } catch (error) {
      if (error.code !== 'EEXIST') throw error
      const lockedAt = statSync(lockFile, { throwIfNoEntry: false })?.mtimeMs ?? 0
      if (Date.now() - lockedAt > maxInstallMs) releaseLock()
      else if (!hasWaited)
        console.error(`Waiting for another installation. If none is running, delete ${lockFile}.`)
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 500)
    }
  }
  // `fail` ends the process.
  process.once('exit', releaseLock)
  if (!isInstalled()) install()
  process.off('exit', releaseLock)
  releaseLock()
}

function releaseLock() {
  rmSync(lockFile, { force: true })
}

function fail(message) {
  console.error(message)
  process.exit(1)
}
