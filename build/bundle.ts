import { existsSync } from 'node:fs'
import { cp, readdir, rm, stat, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { type BuildOptions, build as esbuild, type Plugin } from 'esbuild'
import { type Rolldown, build as vite } from 'vite'
import packageFile from '../package.json' with { type: 'json' }
import { collectLicenses, formatLicenses } from './licenses.ts'
import { root } from './root.ts'

const dist = join(root, 'dist')
const stampFile = join(dist, 'built')

/** Builds main, preload and renderer into dist/. */
export async function bundle(): Promise<void> {
  const start = Date.now()
  await rm(dist, { recursive: true, force: true })
  const files = await Promise.all([bundleMain(), bundlePolyfills(), bundlePreload(), bundleRenderer()])
  await writeFile(join(dist, 'licences.txt'), formatLicenses(await collectLicenses(files.flat())))
  // The in-memory server loads its schemas relative to its worker script.
  await cp(join(root, 'main/offline/simulator/schemas'), join(dist, 'main/schemas'), {
    recursive: true,
    filter: name => !name.endsWith('.mjs'),
  })
  await writeFile(stampFile, new Date(start).toISOString())
  console.error(`Built dist/ in ${((Date.now() - start) / 1000).toFixed(1)} s.`)
}

/** Rebuilds if the bundle is missing or older than a source file. */
export async function bundleIfStale(): Promise<void> {
  if (!existsSync(stampFile) || (await getLatestSourceMtime()) > (await stat(stampFile)).mtimeMs)
    await bundle()
}

const commonOptions: BuildOptions = {
  bundle: true,
  target: 'node20',
  legalComments: 'none',
  // Keeps paths in the bundle relative when node_modules is a symlink.
  preserveSymlinks: true,
  logLevel: 'warning',
  define: { 'process.env.GATEHOUSE_VERSION': JSON.stringify(packageFile.version) },
}

/** Runs esbuild and returns the paths of its input files. */
async function bundleNode(options: BuildOptions): Promise<readonly string[]> {
  const { metafile } = await esbuild({ ...commonOptions, ...options, absWorkingDir: root, metafile: true })
  return Object.keys(metafile?.inputs ?? {}).map(name => join(root, name))
}

/** Importing `node:http` as an ES module loads all of Node's `fetch`, which costs 30 ms in each thread. */
const requireHttp: Plugin = {
  name: 'require-http',
  setup(build) {
    build.onResolve({ filter: /^(node:)?http$/ }, ({ kind }) =>
      kind === 'import-statement' ? { path: 'http', namespace: 'require' } : null,
    )
    build.onLoad({ filter: /^http$/, namespace: 'require' }, () => ({
      contents: "module.exports = require('node:http')",
    }))
  },
}

/** Without this, every start would parse all of zod's unused translations. */
const omitZodLocales: Plugin = {
  name: 'omit-zod-locales',
  setup(build) {
    build.onLoad({ filter: /zod.v4.locales.index\.js$/ }, () => ({
      contents: "export { default as en } from './en.js'",
    }))
  },
}

function bundleMain(): Promise<readonly string[]> {
  return bundleNode({
    platform: 'node',
    format: 'esm',
    entryPoints: {
      index: join(root, 'main/index.ts'),
      cli: join(root, 'main/cli.ts'),
      'snapshot-worker': join(root, 'main/offline/snapshot/worker.ts'),
      'admission-worker': join(root, 'main/features/admission/trace/worker.ts'),
      'helm-worker': join(root, 'main/features/helm/worker.ts'),
      'timeline-worker': join(root, 'main/features/timeline/worker.ts'),
      'upgrade-worker': join(root, 'main/features/upgrade/crds/worker.ts'),
      'access-worker': join(root, 'main/features/access/worker.ts'),
      'network-worker': join(root, 'main/features/network/worker.ts'),
      'writes-worker': join(root, 'main/features/writes/work/worker.ts'),
    },
    outdir: join(dist, 'main'),
    external: ['electron'],
    plugins: [requireHttp, omitZodLocales],
    // Keeps the archive small. Names are unchanged, so stack traces stay readable.
    minifyWhitespace: true,
    minifySyntax: true,
    lineLimit: 200,
    splitting: true,
    chunkNames: 'chunk-[hash]',
    banner: {
      js: [
        // CommonJS dependencies expect these three names.
        "import { createRequire as gatehouseRequire } from 'node:module'; const require = gatehouseRequire(import.meta.url); const __filename = import.meta.filename; const __dirname = import.meta.dirname;",
        "if (parseInt(process.versions.node) < 24) require('./polyfills.cjs');",
      ].join('\n'),
    },
  })
}

function bundlePolyfills(): Promise<readonly string[]> {
  return bundleNode({
    platform: 'node',
    format: 'cjs',
    minify: true,
    entryPoints: [join(root, 'build/polyfills.cjs')],
    outfile: join(dist, 'main/polyfills.cjs'),
  })
}

function bundlePreload(): Promise<readonly string[]> {
  return bundleNode({
    // A sandboxed preload can only be CommonJS.
    platform: 'node',
    format: 'cjs',
    entryPoints: [join(root, 'preload/index.ts')],
    outfile: join(dist, 'preload/index.cjs'),
    external: ['electron'],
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
