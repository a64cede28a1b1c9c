import { type BigIntStats, realpathSync, statSync } from 'node:fs'
import { realpath, stat } from 'node:fs/promises'
import type { ContextId } from '#shared/kube/index.ts'
import type { PatientDisk } from './disk.ts'
import { contextIdOf, parseContextId } from './id.ts'
import type { JoinedContext } from './islands.ts'

interface FileIdentity {
  readonly realPath: string
  /** Device and inode, which hard links and bind mounts share. Null if the file system has none. */
  readonly inode: string | null
}

/**
 * A context ID contains the path by which its kubeconfig was reached. Symbolic links, hard links and
 * case-insensitive file systems therefore give one context several IDs. So does a file in KUBECONFIG that
 * overrides a context, for example to change its namespace, and takes the cluster from another file.
 */
export class ContextAliases {
  readonly #files = new Map<string, FileIdentity>()
  readonly #overrides = new Map<ContextId, readonly ContextId[]>()

  /** Groups the contexts that have the same name and use the same cluster entry. Unlisted ones keep their group. */
  group(contexts: readonly JoinedContext[]): void {
    for (const same of Map.groupBy(contexts, ({ name, clusterLabel }) => `${name}\n${clusterLabel}`).values())
      for (const { id, island } of same)
        this.#overrides.set(
          id,
          same.flatMap(other => (other.island === island ? [] : [other.id])),
        )
  }

  /** A file that disappeared keeps its last identity, because its sessions stay open. */
  async load(files: readonly string[], storedIds: readonly ContextId[], disk: PatientDisk): Promise<void> {
    const found = new Map<string, FileIdentity>()
    for (const file of new Set([...files, ...storedIds.flatMap(id => parseContextId(id)?.path ?? [])])) {
      const identity = await disk
        .ask(file, async () => identityOf(await realpath(file), await stat(file, { bigint: true })))
        .catch(() => this.#files.get(file) ?? { realPath: file, inode: null })
      found.set(file, identity)
    }
    for (const [file, identity] of found) this.#files.set(file, identity)
  }

  /** The other IDs of a context: those with real paths, and those among `storedIds`. */
  of(id: ContextId, storedIds: readonly ContextId[]): readonly ContextId[] {
    const ids = [id, ...(this.#overrides.get(id) ?? [])].flatMap(one => this.#inSameFile(one, storedIds))
    return [...new Set(ids)].filter(other => other !== id)
  }

  #inSameFile(id: ContextId, storedIds: readonly ContextId[]): readonly ContextId[] {
    const context = parseContextId(id)
    if (context === null) return []
    const { realPath, inode } = this.#identity(context.path)
    const stored = storedIds.filter(storedId => {
      const other = storedId.endsWith(context.name) ? parseContextId(storedId) : null
      if (other?.name !== context.name || other.occurrence !== context.occurrence) return false
      const file = this.#identity(other.path)
      return file.realPath === realPath || (inode !== null && file.inode === inode)
    })
    return [contextIdOf(realPath, context.name, context.occurrence), ...stored]
  }

  /** Synchronous only for a path that was stored after `load`, which the next write must already respect. */
  #identity(file: string): FileIdentity {
    let identity = this.#files.get(file)
    if (identity !== undefined) return identity
    try {
      identity = identityOf(realpathSync.native(file), statSync(file, { bigint: true }))
    } catch {
      identity = { realPath: file, inode: null }
    }
    this.#files.set(file, identity)
    return identity
  }
}

function identityOf(realPath: string, { dev, ino }: BigIntStats): FileIdentity {
  return { realPath, inode: ino === 0n ? null : `${dev}:${ino}` }
}
