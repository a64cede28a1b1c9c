import { getOrCreate } from '#shared/async/index.ts'
import { errorMessage } from '#shared/errors/index.ts'
import type { SnapshotProblem } from '#shared/ipc/index.ts'

/** Further problems are only counted. */
const maxProblems = 1000

export class Problems {
  #items: SnapshotProblem[] = []
  /** What `addNonObject` has added, by file. */
  readonly #nonObjects = new Map<string, { count: number; harmlessCount: number; items: SnapshotProblem[] }>()
  #count = 0
  #harmlessCount = 0

  get items(): readonly SnapshotProblem[] {
    return this.#items
  }

  get count(): number {
    return this.#count
  }

  get hasDataLoss(): boolean {
    return this.#count > this.#harmlessCount
  }

  /**
   * @param line 1-based, or 0 if the problem applies to the whole file
   * @param harmlessReason set if the skipped document is a duplicate or not a Kubernetes object
   */
  add(file: string, line: number, message: string, harmlessReason?: 'duplicate' | 'unrelated'): void {
    this.#count++
    if (harmlessReason !== undefined) this.#harmlessCount++
    if (this.#items.length >= maxProblems) return
    this.#items.push({
      file,
      message,
      ...(line > 0 ? { line } : {}),
      ...(harmlessReason === 'duplicate' ? { isDuplicate: true } : {}),
    })
  }

  /** Adds a problem about content that is not an object, which is normal in some files of a support bundle. */
  addNonObject(file: string, line: number, message: string, isHarmless: boolean): void {
    const added = getOrCreate(this.#nonObjects, file, () => ({ count: 0, harmlessCount: 0, items: [] }))
    const index = this.#items.length
    this.add(file, line, message, isHarmless ? 'unrelated' : undefined)
    added.count++
    if (isHarmless) added.harmlessCount++
    added.items.push(...this.#items.slice(index))
  }

  /** Undoes `addNonObject`. An archive is read in order, so a file can precede those that identify its bundle. */
  dismissNonObjects(isExpected: (file: string) => boolean): void {
    for (const [file, { count, harmlessCount, items }] of this.#nonObjects) {
      if (!isExpected(file)) continue
      this.#count -= count
      this.#harmlessCount -= harmlessCount
      if (items.length > 0) this.#items = this.#items.filter(item => !items.includes(item))
      this.#nonObjects.delete(file)
    }
  }

  clear(): void {
    this.#items = []
    this.#nonObjects.clear()
    this.#count = 0
    this.#harmlessCount = 0
  }

  /** Adds a problem at the top, so it is listed even beyond `maxProblems`. For limits that stop the read. */
  addFirst(file: string, message: string): void {
    this.#count++
    this.#items.unshift({ file, message })
    this.#items.splice(maxProblems)
  }
}

/** Describes a read error without the path, which is displayed separately. */
export function describeReadError(error: unknown): string {
  const code = error instanceof Error && 'code' in error ? String(error.code) : ''
  switch (code) {
    case 'ENOENT':
      return 'the file no longer exists'
    case 'EACCES':
    case 'EPERM':
      return 'permission denied'
    case 'EISDIR':
      return 'the path is a folder'
    case 'Z_BUF_ERROR':
      return 'the compressed data is truncated'
    case 'Z_DATA_ERROR':
    case 'ERR__ERROR_FORMAT_PADDING':
      return 'the compressed data is corrupt'
    default:
      return errorMessage(error).replace(/[.?]$/, '')
  }
}
