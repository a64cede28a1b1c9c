import path from 'node:path'
import type { PatientDisk } from './disk.ts'
import { absolutePath, type Places, resolveFile } from './files.ts'

/**
 * Maps each folder to watch to the relevant file names in it. An empty set means all files. Includes both a
 * symlink and its target. Skips stalled paths, because watching them would hang.
 */
export async function foldersOf(
  places: Places,
  disk: PatientDisk,
): Promise<ReadonlyMap<string, ReadonlySet<string>>> {
  const folders = new Map<string, Set<string>>()
  const whole = (folder: string): void => void folders.set(folder, new Set())
  const file = (at: string): void => {
    const folder = path.dirname(at)
    const names = folders.get(folder)
    if (names === undefined) folders.set(folder, new Set([path.basename(at)]))
    else if (names.size > 0) names.add(path.basename(at))
  }
  for (const added of places.added.map(written => absolutePath(written, places.home))) {
    if ((await disk.look(added))?.isDirectory()) whole(added)
  }
  whole(places.pastedFolder)
  for (const one of filesOf(places)) {
    const target = await disk.realPath(one)
    if (disk.refuses(one)) continue
    file(one)
    if (target !== one) file(target)
  }
  return folders
}

function filesOf({ env, home, added }: Places): readonly string[] {
  const configured = (env.KUBECONFIG ?? '').split(path.delimiter).filter(item => item !== '')
  const own = configured.length > 0 ? configured : [path.join(home, '.kube', 'config')]
  return [...own.map(resolveFile), ...added.map(written => absolutePath(written, home))]
}
