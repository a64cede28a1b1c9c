/** Tells repositories from cluster dumps without reading a file a second time. */

import { join, sep } from 'node:path'
import type { BuiltInKinds } from '#main/offline/simulator/catalog/builtInKinds.ts'
import { manifestLimits } from '#shared/manifest/limits.ts'
import { classifyFile } from '../reading/classifyFile.ts'
import type { DiskFile } from '../reading/files.ts'
import { parseLayoutPath } from '../reading/layouts.ts'
import { parseLogPath } from '../reading/logFiles.ts'
import type { ObjectCollector } from '../reading/objectCollector.ts'

const buildFilePattern = /[\\/](?:kustomization\.ya?ml|Kustomization|Chart\.yaml)$/

export const isWithin = (path: string, folder: string): boolean =>
  path === folder || path.startsWith(join(folder, sep))

export const listBuildFiles = (files: readonly DiskFile[]): readonly string[] =>
  files.filter(({ path }) => buildFilePattern.test(path)).map(({ path }) => path)

/** The folders that contain one of the source files, other than bundles and those too large to be repositories. */
export async function findSourceFolders(
  paths: readonly string[],
  sourceFiles: readonly string[],
  files: readonly DiskFile[],
  kinds: BuiltInKinds,
): Promise<readonly string[]> {
  if (sourceFiles.length === 0) return []
  const { repositoryLimits } = await import('#main/offline/repository/index.ts')
  return paths.filter(folder => {
    const prefix = join(folder, sep)
    const isOwn = (path: string): boolean =>
      path.startsWith(prefix) && !path.includes(`${sep}node_modules${sep}`, prefix.length - 1)
    if (!sourceFiles.some(isOwn)) return false
    const own = files.filter(({ path }) => isOwn(path))
    if (own.length > repositoryLimits.files) return false
    const sizes = own.filter(({ path }) => classifyFile(path) === 'objects').map(({ bytes }) => bytes)
    return (
      sizes.every(bytes => bytes <= manifestLimits.bytes) &&
      sizes.reduce((sum, bytes) => sum + bytes, 0) <= repositoryLimits.bytes &&
      !own.some(({ path }) =>
        classifyFile(path) === 'log' ? parseLogPath(path) : parseLayoutPath(path, kinds)?.root,
      )
    )
  })
}

/** One pasted object does not make a repository a dump, and one manifest does not make a dump a repository. */
export function isMostlyExported(folder: string, { kinds }: ObjectCollector): boolean {
  const prefix = join(folder, sep)
  let balance = 0
  for (const { objects } of kinds.values())
    for (const { file, lastWriteTime, resourceVersion } of objects.values())
      if (file.startsWith(prefix)) balance += lastWriteTime !== '' || resourceVersion > 1 ? 1 : -1
  return balance > 0
}
