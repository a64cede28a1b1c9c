import path from 'node:path'
import type { TimeoutFileSystem } from './fileSystem.ts'
import { absolutePath, configuredFiles, type SearchPaths } from './files.ts'

/**
 * Maps each folder to watch to the relevant file names in it. An empty set means all files. Includes both a
 * symlink and its target. Skips stalled paths, because watching them would hang.
 */
export async function getWatchedFolders(
  searchPaths: SearchPaths,
  fileSystem: TimeoutFileSystem,
): Promise<ReadonlyMap<string, ReadonlySet<string>>> {
  const folders = new Map<string, Set<string>>()
  const addFolder = (folder: string): void => void folders.set(folder, new Set())
  const addFile = (filePath: string): void => {
    const folder = path.dirname(filePath)
    const names = folders.get(folder)
    if (names === undefined) folders.set(folder, new Set([path.basename(filePath)]))
    else if (names.size > 0) names.add(path.basename(filePath))
  }
  const addedPaths = searchPaths.addedPaths.map(rawPath => absolutePath(rawPath, searchPaths.home))
  for (const added of addedPaths) {
    if ((await fileSystem.tryStat(added))?.isDirectory()) addFolder(added)
  }
  addFolder(searchPaths.pastedFolder)
  for (const filePath of [...configuredFiles(searchPaths).map(file => file.path), ...addedPaths]) {
    const target = await fileSystem.realPath(filePath)
    if (fileSystem.isStalled(filePath)) continue
    addFile(filePath)
    if (target !== filePath) addFile(target)
  }
  return folders
}
