// How the engine, its workers and the preload script are bundled, for production and development.
import { cp } from 'node:fs/promises'
import { join } from 'node:path'
import type { BuildOptions, Plugin } from 'esbuild'
import packageFile from '../package.json' with { type: 'json' }
import { root } from './root.ts'

export const commonOptions: BuildOptions = {
  absWorkingDir: root,
  bundle: true,
  target: 'node20',
  legalComments: 'none',
  // Keeps paths in the bundle relative when node_modules is a symlink.
  preserveSymlinks: true,
  logLevel: 'warning',
  define: {
    'process.env.GATEHOUSE_VERSION': JSON.stringify(packageFile.version),
    'process.env.GATEHOUSE_DEV_ORIGIN': '""',
  },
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

export function mainOptions(dist: string): BuildOptions {
  return {
    ...commonOptions,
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
  }
}

export function preloadOptions(dist: string): BuildOptions {
  return {
    ...commonOptions,
    // A sandboxed preload can only be CommonJS.
    platform: 'node',
    format: 'cjs',
    entryPoints: [join(root, 'preload/index.ts')],
    outfile: join(dist, 'preload/index.cjs'),
    external: ['electron'],
  }
}

/** The in-memory server loads its schemas relative to its worker script. */
export async function copySchemas(dist: string): Promise<void> {
  await cp(join(root, 'main/offline/simulator/schemas'), join(dist, 'main/schemas'), {
    recursive: true,
    filter: name => !name.endsWith('.mjs'),
  })
}
