import { type FSWatcher, watch } from 'node:fs'
import path from 'node:path'
import type { Clock, Timer } from '#shared/async/index.ts'
import type { TimeoutFileSystem } from './fileSystem.ts'

/** Editors and tools write a file in several steps. */
const debounceMs = 80

/**
 * Watches folders instead of files, to detect files that are created or replaced by a rename. If a folder
 * does not exist, watches its nearest existing ancestor.
 */
export class FolderWatcher {
  readonly #watchers = new Map<string, FSWatcher>()
  readonly #onChange: () => void
  readonly #clock: Clock
  readonly #fileSystem: TimeoutFileSystem
  #timer: Timer | null = null
  #isClosed = false

  constructor(clock: Clock, fileSystem: TimeoutFileSystem, onChange: () => void) {
    this.#clock = clock
    this.#fileSystem = fileSystem
    this.#onChange = onChange
  }

  /** @param folders maps each folder to the relevant file names; an empty set means all files */
  async watch(folders: ReadonlyMap<string, ReadonlySet<string>>): Promise<void> {
    const targets = new Map<string, Set<string>>()
    for (const [folder, names] of folders) {
      const ancestor = await findExistingAncestor(folder, this.#fileSystem)
      if (ancestor === null) continue
      const newNames = ancestor === folder ? names : new Set<string>()
      const allNames = targets.get(ancestor)
      if (allNames === undefined) targets.set(ancestor, new Set(newNames))
      else if (allNames.size > 0 && newNames.size > 0) for (const name of newNames) allNames.add(name)
      else allNames.clear()
    }
    if (this.#isClosed) return
    for (const watcher of this.#watchers.values()) watcher.close()
    this.#watchers.clear()
    for (const [folder, names] of targets) this.#watchFolder(folder, names)
  }

  close(): void {
    this.#isClosed = true
    this.#timer?.cancel()
    this.#timer = null
    for (const watcher of this.#watchers.values()) watcher.close()
    this.#watchers.clear()
  }

  #watchFolder(folder: string, names: ReadonlySet<string>): void {
    try {
      const watcher = watch(folder, { persistent: false }, (_event, name) => {
        if (names.size === 0 || name === null || names.has(name)) this.#scheduleChange()
      })
      // The folder may have been deleted. The next `watch` call falls back to an ancestor.
      watcher.on('error', () => this.#scheduleChange())
      this.#watchers.set(folder, watcher)
    } catch {
      // Watching can fail because of OS limits or permissions. Changes in this folder then go undetected.
    }
  }

  #scheduleChange(): void {
    this.#timer?.cancel()
    this.#timer = this.#clock.after(debounceMs, () => {
      this.#timer = null
      this.#onChange()
    })
  }
}

/** Returns null if the file system is not responding. */
async function findExistingAncestor(folder: string, fileSystem: TimeoutFileSystem): Promise<string | null> {
  for (let current = folder; ; current = path.dirname(current)) {
    if ((await fileSystem.tryStat(current))?.isDirectory() || path.dirname(current) === current)
      return current
    if (fileSystem.isStalled(current)) return null
  }
}
