import type { Changes } from './types.ts'

/** A consumer that falls further behind must rescan all objects. */
const maxEntries = 4096

/** Tracks which objects in a store changed recently. */
export class ChangeLog implements Changes {
  #version = 0
  /** Oldest first. */
  #log: { readonly version: number; readonly key: string }[] = []
  /** Changes up to this version have been discarded. */
  #compactedVersion = 0

  get version(): number {
    return this.#version
  }

  record(key: string): void {
    this.#log.push({ version: ++this.#version, key })
    if (this.#log.length <= maxEntries) return
    const dropped = this.#log.splice(0, maxEntries / 2)
    this.#compactedVersion = dropped.at(-1)?.version ?? this.#compactedVersion
  }

  /** Marks every object as possibly changed. */
  invalidateAll(): void {
    this.#compactedVersion = ++this.#version
    this.#log = []
  }

  since(version: number): ReadonlySet<string> | null {
    if (version < this.#compactedVersion) return null
    const keys = new Set<string>()
    for (let index = this.#log.length - 1; index >= 0; index--) {
      const entry = this.#log[index]
      if (entry === undefined || entry.version <= version) break
      keys.add(entry.key)
    }
    return keys
  }
}
