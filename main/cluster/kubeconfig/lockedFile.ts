import { constants, rmSync } from 'node:fs'
import { access, realpath, stat, writeFile } from 'node:fs/promises'
import path from 'node:path'
import { saveFile } from '#main/platform/files/saveFile.ts'
import type { Clock } from '#shared/async/index.ts'

export interface LockOptions {
  readonly clock: Clock
  /** Stops waiting for the lock. Work that has started is never interrupted. */
  readonly signal: AbortSignal
}

const lockRetryMs = 100
const maxLockRetries = 100

/** Runs `work` while holding kubectl's `<file>.lock`, both for a symlink and for its target. */
export async function withFileLock<T>(
  file: string,
  options: LockOptions,
  work: () => Promise<T>,
): Promise<T> {
  const unresolvedFile = path.join(await realpath(path.dirname(file)), path.basename(file))
  const heldLocks: string[] = []
  const release = (): void => {
    for (const lock of heldLocks) rmSync(lock, { force: true })
  }
  // A leftover lock would make every kubectl write fail.
  process.once('exit', release)
  try {
    for (const name of new Set([unresolvedFile, await realpath(file)].sort())) {
      await acquire(`${name}.lock`, options)
      heldLocks.push(`${name}.lock`)
    }
    return await work()
  } finally {
    process.off('exit', release)
    release()
  }
}

async function acquire(lock: string, { clock, signal }: LockOptions): Promise<void> {
  for (let retries = 0; retries < maxLockRetries; retries++) {
    signal.throwIfAborted()
    try {
      return await writeFile(lock, '', { flag: 'wx', mode: 0o600 })
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'EEXIST') throw error
    }
    await new Promise<void>(resolve => clock.after(lockRetryMs, resolve))
  }
  throw new Error(`${lock} exists (delete it if no other program is writing the kubeconfig)`)
}

/**
 * Replaces a file's content atomically, keeping symlinks, owner and mode.
 * @param spareBytes additional free disk space to require
 */
export async function replaceFile(file: string, content: Uint8Array, spareBytes = 0): Promise<void> {
  const target = await realpath(file)
  const { mode, nlink } = await stat(target)
  if ((mode & 0o222) === 0) throw new Error('the file is read-only')
  if (nlink > 1) throw new Error('the file has other hard links, which would not be updated')
  await access(target, constants.W_OK)
  await saveFile(target, content, { keepsPermissions: true, spareBytes })
}
