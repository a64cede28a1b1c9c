import { exec } from 'node:child_process'
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'

export interface Installation {
  /** The project that the package was installed into. */
  readonly folder: string
  /** The installed `gatehouse` script, for the `cli` option of `runCli` and `startApp`. */
  readonly cli: string
  /** Paths in the tarball. */
  readonly files: readonly string[]
  /** Size of the tarball in bytes. */
  readonly size: number
  remove(): Promise<void>
}

interface PackReport {
  readonly filename: string
  readonly size: number
  readonly files: readonly { readonly path: string }[]
}

/** Packs dist/ without rebuilding it and installs the tarball into an empty folder. */
export async function installTarball(): Promise<Installation> {
  const folder = await mkdtemp(join(tmpdir(), 'gatehouse-install-'))
  // npm 10 runs `prepare` even with --ignore-scripts.
  const env = { ...process.env, GATEHOUSE_SKIP_PREPARE: '1' }
  const npm = async (args: string): Promise<string> =>
    (await promisify(exec)(`npm ${args}`, { cwd: folder, env })).stdout
  await writeFile(join(folder, 'package.json'), '{"private":true}')
  const root = join(import.meta.dirname, '../..')
  const [packed] = JSON.parse(await npm(`pack --json --ignore-scripts "${root}"`)) as [PackReport]
  await npm(`install --prefer-offline --no-audit --no-fund ./${packed.filename}`)
  return {
    folder,
    cli: join(folder, 'node_modules/gatehouse/build/gatehouse.mjs'),
    files: packed.files.map(file => file.path),
    size: packed.size,
    remove: () => rm(folder, { recursive: true, force: true }),
  }
}
