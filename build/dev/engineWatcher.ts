import { rm, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { type BuildOptions, context, type Plugin } from 'esbuild'
import packageFile from '../../package.json' with { type: 'json' }
import { copySchemas, mainOptions, preloadOptions } from '../nodeBundles.ts'

/**
 * Builds the engine into an app folder, with source maps, and again whenever a source file changes. Resolves
 * after the first successful build, with a function that stops watching.
 */
export async function watchEngine(
  folder: string,
  origin: string,
  onBuilt: () => void,
): Promise<() => Promise<unknown>> {
  const dist = join(folder, 'dist')
  const { name, version, type, main } = packageFile
  await rm(dist, { recursive: true, force: true })
  await copySchemas(dist)
  await writeFile(join(folder, 'package.json'), JSON.stringify({ name, version, type, main }))
  const stops = await Promise.all(
    [mainOptions(dist), preloadOptions(dist)].map(options => watch(options, origin, onBuilt)),
  )
  return () => Promise.all(stops.map(stop => stop()))
}

async function watch(
  options: BuildOptions,
  origin: string,
  onBuilt: () => void,
): Promise<() => Promise<void>> {
  const firstBuild = Promise.withResolvers<void>()
  const notify: Plugin = {
    name: 'notify',
    setup: build =>
      build.onEnd(({ errors }) => {
        if (errors.length > 0) return
        firstBuild.resolve()
        onBuilt()
      }),
  }
  const builder = await context({
    ...options,
    sourcemap: true,
    sourcesContent: false,
    minifyWhitespace: false,
    minifySyntax: false,
    lineLimit: 0,
    define: { ...options.define, 'process.env.GATEHOUSE_DEV_ORIGIN': JSON.stringify(origin) },
    plugins: [...(options.plugins ?? []), notify],
  })
  await builder.watch()
  await firstBuild.promise
  return () => builder.dispose()
}
