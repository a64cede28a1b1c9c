import { existsSync } from 'node:fs'
import { homedir } from 'node:os'
import { win32 } from 'node:path'

/** The home folder in which kubectl looks for `.kube/config`. Source: client-go, util/homedir. */
export function homeFolder(
  env: Readonly<Record<string, string | undefined>>,
  platform: NodeJS.Platform = process.platform,
  exists: (path: string) => boolean = existsSync,
): string {
  const { HOME, HOMEDRIVE, HOMEPATH, USERPROFILE } = env
  if (platform !== 'win32') return HOME || homedir()
  const homeDrivePath = HOMEDRIVE && HOMEPATH && HOMEDRIVE + HOMEPATH
  return (
    [HOME, homeDrivePath, USERPROFILE].find(home => home && exists(win32.join(home, '.kube', 'config'))) ??
    [HOME, USERPROFILE, homeDrivePath].find(home => home && exists(home)) ??
    (HOME || USERPROFILE || homeDrivePath || homedir())
  )
}
