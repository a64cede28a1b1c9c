import { lstatSync, readFileSync, statSync } from 'node:fs'
import path from 'node:path'
import { decodeText } from '#shared/manifest/encoding.ts'

/** Reads a UTF-8 or UTF-16 file. Returns null if it does not exist, and throws on other errors. */
export function readText(file: string): string | null {
  try {
    // Reading a pipe would block forever.
    if (!statSync(file).isFile()) throw new Error('the path is not a regular file')
    return decodeText(readFileSync(file)).text
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException
    if (code !== 'ENOENT' && code !== 'ENOTDIR') throw error
    if ([file, path.dirname(file)].some(isBrokenLink)) throw new Error('a symbolic link has no target')
    return null
  }
}

function isBrokenLink(file: string): boolean {
  try {
    return lstatSync(file).isSymbolicLink() && statSync(file, { throwIfNoEntry: false }) === undefined
  } catch {
    return false
  }
}

/** Changes with the file's content or permissions. Empty if the file is missing, and null if `stat` fails. */
export function getFileFingerprint(file: string): string | null {
  try {
    const stats = statSync(file, { bigint: true, throwIfNoEntry: false })
    return stats === undefined ? '' : `${stats.ino} ${stats.size} ${stats.mtimeNs} ${stats.ctimeNs}`
  } catch {
    return null
  }
}
