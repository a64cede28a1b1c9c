// Builds the unpacked app in release/, and with `--installers` also this platform's installers. With
// `--dummy`, or if Electron is unavailable, it uses a dummy runtime: the contents can be tested, but the app
// does not run.
import { mkdir, rm } from 'node:fs/promises'
import { join } from 'node:path'
import { bundle } from '../bundle.ts'
import { electronPackage, ensureElectron } from '../electron.ts'
import { writeLinuxScripts } from '../package/cli.ts'
import { writeConfiguration } from '../package/configuration.ts'
import { findExecutables, isDummyExecutable, validateFuses } from '../package/fuses.ts'
import { emptySigningVariables, releaseConfiguration } from '../package/release.ts'
import { stage } from '../package/stage.ts'
import { packWithDummyRuntime } from '../package/unpacked.ts'
import { root } from '../root.ts'
import { runPackage } from '../run-tool.ts'

const releaseDir = join(root, 'release')
const taskFlags = new Set(['--installers', '--dummy'])
const wantsInstallers = process.argv.includes('--installers')
/** Remaining arguments are passed to electron-builder, e.g. `--arm64`. */
const builderArgs = process.argv.slice(2).filter(arg => !taskFlags.has(arg))

if (wantsInstallers && process.platform === 'linux' && !process.env.GATEHOUSE_HOMEPAGE) {
  console.error(
    'Cannot build deb and rpm packages without a homepage. Set GATEHOUSE_HOMEPAGE to the URL of your repository.',
  )
  process.exit(2)
}
for (const name of emptySigningVariables(process.env)) delete process.env[name]
const overrides = releaseConfiguration(process.platform, process.env, console.error)

/** Uses the local Electron, except for installers: electron-builder downloads one for each architecture. */
async function packWithElectron(runtime: string): Promise<number> {
  await stage(join(releaseDir, 'app'))
  const config = join(releaseDir, 'builder.json')
  await writeConfiguration(config, {
    ...overrides,
    ...(await writeLinuxScripts(releaseDir)),
    ...(wantsInstallers ? {} : { electronDist: runtime }),
  })
  const targetArgs = wantsInstallers ? [] : ['--dir']
  const args = ['--publish', 'never', '--config', config, ...targetArgs, ...builderArgs]
  return (await runPackage('electron-builder', args)).code
}

async function pack(): Promise<number> {
  const runtime = process.argv.includes('--dummy') ? null : await ensureElectron()
  if (runtime !== null) return packWithElectron(join(electronPackage, 'dist'))
  console.error('Electron is not available.')
  if (wantsInstallers) {
    console.error('Cannot build installers without Electron.')
    return 1
  }
  console.error('Packaging with a dummy runtime. The app will not run.')
  return (await packWithDummyRuntime(releaseDir, { overrides })).code
}

/** Returns the number of executables with incorrect fuses. */
async function checkFuses(): Promise<number> {
  let failures = 0
  for (const executable of await findExecutables(releaseDir)) {
    if (await isDummyExecutable(executable)) {
      console.error(`Skipping the fuse check: ${executable} is a dummy executable.`)
      continue
    }
    const errors = await validateFuses(executable, overrides)
    for (const error of errors) console.error(error)
    if (errors.length === 0) console.error(`Fuses of ${executable} match electron-builder.yml.`)
    else failures += 1
  }
  return failures
}

await bundle()
await rm(releaseDir, { recursive: true, force: true })
await mkdir(releaseDir)
const code = await pack()
if (code !== 0) console.error('Packaging failed. See the output above.')
process.exit(code === 0 && (await checkFuses()) === 0 ? 0 : 1)
