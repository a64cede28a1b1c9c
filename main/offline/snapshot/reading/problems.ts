import { errorMessage } from '#shared/errors/index.ts'
import type { SnapshotProblem } from '#shared/ipc/index.ts'

/** More are counted, not kept. */
const maxProblems = 1000

/** What could not be read: the first thousand, and how many there are. */
export class Problems {
  readonly #kept: SnapshotProblem[] = []
  #count = 0
  #harmlessCount = 0

  get kept(): readonly SnapshotProblem[] {
    return this.#kept
  }

  get count(): number {
    return this.#count
  }

  get mayHideObjects(): boolean {
    return this.#count > this.#harmlessCount
  }

  /**
   * @param line 1-based; 0 where no line is to blame
   * @param harmless set if no object was lost: it appears twice, or the document is unrelated to Kubernetes
   */
  add(file: string, line: number, message: string, harmless?: 'duplicate' | 'unrelated'): void {
    this.#count++
    if (harmless !== undefined) this.#harmlessCount++
    if (this.#kept.length >= maxProblems) return
    this.#kept.push({
      file,
      message,
      ...(line > 0 ? { line } : {}),
      ...(harmless === 'duplicate' ? { isDuplicate: true } : {}),
    })
  }

  /** For a limit that stopped the reading, which must not get lost among the problems that led to it. */
  addFirst(file: string, message: string): void {
    this.#count++
    this.#kept.unshift({ file, message })
    this.#kept.splice(maxProblems)
  }
}

/** The system's words for a failure to read, without the path, which stands beside it. */
export function failureWords(error: unknown): string {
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
