import { randomBytes } from 'node:crypto'
import { rmSync } from 'node:fs'
import { lstat, mkdtemp, readdir, rm, rmdir, unlink } from 'node:fs/promises'
import { connect } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'

export interface SocketAddress {
  readonly socketPath: string
  /** Removes the socket's folder. Idempotent. */
  remove(): Promise<void>
}

/** The size of `sun_path` on macOS, the smallest of any platform, minus the trailing NUL. */
const maxSocketPathBytes = 103

const socketName = 'api.sock'

/** A new socket refuses connections between `bind` and `listen`, just as a stale one does. */
const minStaleAgeMs = 60_000

/** Parent folders that this process has already checked for stale sockets. */
const cleanedParents = new Set<string>()

/** Folders to remove if the process exits without stopping its servers. */
const activeFolders = new Set<string>()
process.once('exit', () => {
  for (const folder of activeFolders) rmSync(folder, { recursive: true, force: true })
})

/**
 * Creates an address private to this user: a socket in a folder with mode 0700 (set by mkdtemp), or a named
 * pipe with a random name.
 */
export async function createPrivateAddress(parent: string): Promise<SocketAddress> {
  if (process.platform === 'win32') {
    const socketPath = `\\\\.\\pipe\\gatehouse-${randomBytes(16).toString('hex')}`
    return { socketPath, remove: () => Promise.resolve() }
  }
  const fitsPathLimit = Buffer.byteLength(join(parent, 'gatehouse-XXXXXX', socketName)) <= maxSocketPathBytes
  const baseDir = fitsPathLimit ? parent : tmpdir()
  if (!cleanedParents.has(baseDir)) void removeStaleSockets(baseDir)
  cleanedParents.add(baseDir)
  const folder = await mkdtemp(join(baseDir, 'gatehouse-'))
  activeFolders.add(folder)
  return {
    socketPath: join(folder, socketName),
    remove: async () => {
      await rm(folder, { recursive: true, force: true })
      activeFolders.delete(folder)
    },
  }
}

/**
 * Removes this user's socket folders left by killed processes. Empty folders are skipped, because another
 * process may be about to listen there.
 */
export async function removeStaleSockets(parent: string): Promise<void> {
  for (const name of await readdir(parent).catch(() => [])) {
    if (!/^gatehouse-[A-Za-z0-9]{6}$/.test(name)) continue
    const folder = join(parent, name)
    try {
      const [stats, fileNames] = [await lstat(folder), await readdir(folder)]
      const isOwnedByUser = stats.isDirectory() && stats.uid === process.getuid?.()
      if (!isOwnedByUser || fileNames.join() !== socketName) continue
      const socketPath = join(folder, socketName)
      if (!(await isStaleSocket(socketPath))) continue
      await unlink(socketPath)
      await rmdir(folder)
    } catch {
      // The folder was already removed or is not accessible.
    }
  }
}

async function isStaleSocket(socketPath: string): Promise<boolean> {
  const { mtimeMs } = await lstat(socketPath)
  if (Date.now() - mtimeMs < minStaleAgeMs) return false
  return new Promise(resolve => {
    const socket = connect(socketPath, () => {
      socket.destroy()
      resolve(false)
    })
    socket.on('error', error => resolve((error as NodeJS.ErrnoException).code === 'ECONNREFUSED'))
  })
}
