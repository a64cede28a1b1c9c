import { chmodSync, mkdirSync, readFileSync, renameSync } from 'node:fs'
import path from 'node:path'
import writeFileAtomic from 'write-file-atomic'

/** Text of a file, or null when there is none. Throws for every other failure. */
export function readText(file: string): string | null {
  try {
    return readFileSync(file, 'utf8')
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return null
    throw error
  }
}

/** Readers and crashes see the old or the new text, never a part. Only the owner can read the file. */
export function writeAtomically(file: string, text: string): void {
  mkdirSync(path.dirname(file), { recursive: true, mode: 0o700 })
  writeFileAtomic.sync(file, text, { mode: 0o600 })
}

/** Moves a file that cannot be used to a name of its own and returns that name. */
export function moveAside(file: string, now: number): string {
  const stamp = new Date(now).toISOString().replace(/[:.]/g, '-')
  const kept = `${file}.broken-${stamp}`
  renameSync(file, kept)
  chmodSync(kept, 0o600)
  return kept
}
