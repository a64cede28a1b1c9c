import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { appError } from '#shared/errors/index.ts'

const activeFolders = new Set<string>()
process.once('exit', () => {
  for (const folder of activeFolders) rmSync(folder, { recursive: true, force: true })
})

/** Provides a folder that only this user can read, and removes it afterward or when the process exits. */
export async function withTempFolder<T>(
  use: (folder: string) => Promise<T>,
  parent: string = tmpdir(),
): Promise<T> {
  let folder: string
  try {
    folder = mkdtempSync(join(parent, 'gatehouse-build-'))
  } catch {
    throw appError('badConfig', `The temporary folder ${parent} is missing or not writable.`)
  }
  activeFolders.add(folder)
  try {
    return await use(folder)
  } finally {
    await rm(folder, { recursive: true, force: true, maxRetries: 3 })
    activeFolders.delete(folder)
  }
}

/** For a file in a folder of `withTempFolder`, which need not survive a crash. Fails if the file exists. */
export function writeTempFile(path: string, content: string | Uint8Array): void {
  writeFileSync(path, content, { flag: 'wx' })
}
