import { existsSync } from 'node:fs'
import { readdir, rm, stat, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { type BuildOptions, build as esbuild } from 'esbuild'
import { type Rolldown, build as vite } from 'vite'
import { collectLicenses, formatLicenses } from './licenses.ts'
import { commonOptions, copySchemas, mainOptions, preloadOptions } from './nodeBundles.ts'
import { root } from './root.ts'

const dist = join(root, 'dist')
const stampFile = join(dist, 'built')

/** Builds main, preload and renderer into dist/. */
export async function bundle(): Promise<void> {
  const start = Date.now()
  await rm(dist, { recursive: true, force: true })
  const files = await Promise.all([
    bundleNode(mainOptions(dist)),
    bundlePolyfills(),
    bundleNode(preloadOptions(dist)),
    bundleRenderer(),
  ])
  await writeFile(join(dist, 'licences.txt'), formatLicenses(await collectLicenses(files.flat())))
  await copySchemas(dist)
  await writeFile(stampFile, new Date(start).toISOString())
  console.error(`Built dist/ in ${((Date.now() - start) / 1000).toFixed(1)} s.`)
}

/** Rebuilds if the bundle is missing or older than a source file. */
export async function bundleIfStale(): Promise<void> {
  if (!existsSync(stampFile) || (await getLatestSourceMtime()) > (await stat(stampFile)).mtimeMs)
    await bundle()
}

/** Runs esbuild and returns the paths of its input files. */
async function bundleNode(options: BuildOptions): Promise<readonly string[]> {
  const { metafile } = await esbuild({ ...options, metafile: true })
  return Object.keys(metafile?.inputs ?? {}).map(name => join(root, name))
}

function bundlePolyfills(): Promise<readonly string[]> {
  return bundleNode({
    ...commonOptions,
    platform: 'node',
    format: 'cjs',
    minify: true,
    entryPoints: [join(root, 'build/polyfills.cjs')],
    outfile: join(dist, 'main/polyfills.cjs'),
  })
}

async function bundleRenderer(): Promise<readonly string[]> {
  const result = await vite({ configFile: join(root, 'build/vite.config.ts'), logLevel: 'warn' })
  const { output } = result as Rolldown.RolldownOutput
  return output.flatMap(part =>
    part.type === 'chunk' ? part.moduleIds : part.originalFileNames.map(name => join(root, 'renderer', name)),
  )
}

async function getLatestSourceMtime(): Promise<number> {
  let newest = 0
  for (const folder of ['main', 'renderer', 'preload', 'shared', 'build', 'package-lock.json']) {
    const path = join(root, folder)
    const entries = folder.endsWith('.json')
      ? [path]
      : (await readdir(path, { recursive: true })).map(name => join(path, name))
    for (const entry of entries) newest = Math.max(newest, (await stat(entry)).mtimeMs)
  }
  return newest
}
