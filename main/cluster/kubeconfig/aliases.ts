import { type BigIntStats, realpathSync, statSync } from 'node:fs'
import { realpath, stat } from 'node:fs/promises'
import type { ContextId } from '#shared/kube/index.ts'
import type { TimeoutFileSystem } from './fileSystem.ts'
import { formatContextId, parseContextId } from './id.ts'
import type { JoinedContext } from './joinContexts.ts'

interface FileIdentity {
  readonly realPath: string
  /** Device and inode, which hard links and bind mounts share. Null if the file system has none. */
  readonly inode: string | null
}

/**
 * Resolves the IDs that refer to the same context. An ID contains the kubeconfig path, so symlinks, hard
 * links and case-insensitive file systems produce several IDs. A KUBECONFIG file that overrides a context but
 * uses another file's cluster also adds an ID.
 */
export class ContextAliases {
  readonly #fileIdentities = new Map<string, FileIdentity>()
  readonly #overrides = new Map<ContextId, readonly ContextId[]>()

  /** Groups contexts with the same name and cluster entry. Contexts not passed in keep their group. */
  groupOverrides(contexts: readonly JoinedContext[]): void {
    const groups = Map.groupBy(contexts, ({ name, clusterLabel }) => `${name}\n${clusterLabel}`)
    for (const members of groups.values())
      for (const { id, file } of members) {
        const otherIds = members.flatMap(other => (other.file === file ? [] : [other.id]))
        this.#overrides.set(id, otherIds)
      }
  }

  /** Records each file's identity. Deleted files keep theirs, because their sessions stay open. */
  async load(
    files: readonly string[],
    storedIds: readonly ContextId[],
    fileSystem: TimeoutFileSystem,
  ): Promise<void> {
    const identities = new Map<string, FileIdentity>()
    for (const file of new Set([...files, ...storedIds.flatMap(id => parseContextId(id)?.path ?? [])])) {
      const identity = await fileSystem
        .withTimeout(file, async () =>
          toFileIdentity(await realpath(file), await stat(file, { bigint: true })),
        )
        .catch(() => this.#fileIdentities.get(file) ?? { realPath: file, inode: null })
      identities.set(file, identity)
    }
    for (const [file, identity] of identities) this.#fileIdentities.set(file, identity)
  }

  /** Returns the context's other IDs: its real-path IDs and any matches in `storedIds`. */
  getAliases(id: ContextId, storedIds: readonly ContextId[]): readonly ContextId[] {
    const ids = [id, ...(this.#overrides.get(id) ?? [])].flatMap(candidate =>
      this.#findIdsInSameFile(candidate, storedIds),
    )
    return [...new Set(ids)].filter(other => other !== id)
  }

  #findIdsInSameFile(id: ContextId, storedIds: readonly ContextId[]): readonly ContextId[] {
    const context = parseContextId(id)
    if (context === null) return []
    const { realPath, inode } = this.#getIdentity(context.path)
    const matchingIds = storedIds.filter(storedId => {
      const other = storedId.endsWith(context.name) ? parseContextId(storedId) : null
      if (other?.name !== context.name || other.occurrence !== context.occurrence) return false
      const file = this.#getIdentity(other.path)
      return file.realPath === realPath || (inode !== null && file.inode === inode)
    })
    return [formatContextId(realPath, context.name, context.occurrence), ...matchingIds]
  }

  /** Uses synchronous I/O for paths added after `load`, so read-only settings apply immediately. */
  #getIdentity(file: string): FileIdentity {
    let identity = this.#fileIdentities.get(file)
    if (identity !== undefined) return identity
    try {
      identity = toFileIdentity(realpathSync.native(file), statSync(file, { bigint: true }))
    } catch {
      identity = { realPath: file, inode: null }
    }
    this.#fileIdentities.set(file, identity)
    return identity
  }
}

function toFileIdentity(realPath: string, { dev, ino }: BigIntStats): FileIdentity {
  return { realPath, inode: ino === 0n ? null : `${dev}:${ino}` }
}
