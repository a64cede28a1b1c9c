// Builds the unpacked app in release/, and with `--installers` also this platform's installers. With
// `--dummy`, or if Electron is unavailable, it uses a dummy runtime: the contents can be tested, but the app
// does not run.
import { mkdir, rm } from 'node:fs/promises'
import { join } from 'node:path'
import { bundle } from '../bundle.ts'
import { electronPackage, ensureElectron } from '../electron.ts'
import { writeLinuxScripts } from '../package/cli.ts'
import { writeConfiguration } from '../package/configuration.ts'
import { isDummy, packedPrograms, wrongFuses } from '../package/fuses.ts'
import { emptySigningVariables, releaseConfiguration } from '../package/release.ts'
import { stage } from '../package/stage.ts'
import { packOnDummy } from '../package/unpacked.ts'
import { root } from '../root.ts'
import { runPackage } from '../run-tool.ts'

const release = join(root, 'release')
const own = new Set(['--installers', '--dummy'])
const wantsInstallers = process.argv.includes('--installers')
/** Remaining arguments are passed to electron-builder, e.g. `--arm64`. */
const others = process.argv.slice(2).filter(arg => !own.has(arg))

if (wantsInstallers && process.platform === 'linux' && !process.env.GATEHOUSE_HOMEPAGE) {
  console.error(
    'Cannot build deb and rpm packages without a homepage. Set GATEHOUSE_HOMEPAGE to the URL of your repository.',
  )
  process.exit(2)
}
for (const name of emptySigningVariables(process.env)) delete process.env[name]
const changes = releaseConfiguration(process.platform, process.env, console.error)

/** Uses the local Electron, except for installers: electron-builder downloads one for each architecture. */
async function packOn(runtime: string): Promise<number> {
  await stage(join(release, 'app'))
  const config = join(release, 'builder.json')
  await writeConfiguration(config, {
    ...changes,
    ...(await writeLinuxScripts(release)),
    ...(wantsInstallers ? {} : { electronDist: runtime }),
  })
  const kind = wantsInstallers ? [] : ['--dir']
  const args = ['--publish', 'never', '--config', config, ...kind, ...others]
  return (await runPackage('electron-builder', args)).code
}

async function pack(): Promise<number> {
  const runtime = process.argv.includes('--dummy') ? null : await ensureElectron()
  if (runtime !== null) return packOn(join(electronPackage, 'dist'))
  console.error('Electron is not available.')
  if (wantsInstallers) {
    console.error('Cannot build installers without Electron.')
    return 1
  }
  console.error('Packaging with a dummy runtime. The app will not run.')
  return (await packOnDummy(release, { changes })).code
}

/** Returns the number of executables with incorrect fuses. */
async function checkFuses(): Promise<number> {
  let wrong = 0
  for (const program of await packedPrograms(release)) {
    if (await isDummy(program)) {
      console.error(`Skipping the fuse check: ${program} is a dummy executable.`)
      continue
    }
    const faults = await wrongFuses(program, changes)
    for (const fault of faults) console.error(fault)
    if (faults.length === 0) console.error(`Fuses of ${program} match electron-builder.yml.`)
    else wrong += 1
  }
  return wrong
}

await bundle()
await rm(release, { recursive: true, force: true })
await mkdir(release)
const code = await pack()
if (code !== 0) console.error('Packaging failed. See the output above.')
process.exit(code === 0 && (await checkFuses()) === 0 ? 0 : 1)
