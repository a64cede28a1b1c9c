import type { LineIndex } from './lines.ts'

export interface TextEdit {
  /** UTF-16 offsets into the original text. */
  readonly from: number
  readonly to: number
  readonly insert: string
}

export interface ManifestProblem {
  /** An `error` blocks sending, a `warning` is a likely mistake, and a `note` is informational. */
  readonly severity: 'error' | 'warning' | 'note'
  readonly message: string
  /** UTF-16 offsets. */
  readonly from: number
  readonly to: number
  /** 1-based. */
  readonly line: number
  readonly column: number
  /** A quick fix. */
  readonly fix?: { readonly title: string; readonly edits: readonly TextEdit[] }
}

export const maxProblems = 200

/** Messages are truncated because they can quote arbitrarily long input. */
const maxMessageLength = 500

/** Collects a bounded number of problems. */
export class ProblemList {
  readonly #problems: ManifestProblem[] = []
  readonly #lines: LineIndex

  constructor(lines: LineIndex) {
    this.#lines = lines
  }

  get isFull(): boolean {
    return this.#problems.length >= maxProblems
  }

  add(
    severity: ManifestProblem['severity'],
    message: string,
    { from, to }: { readonly from: number; readonly to: number },
    fix?: ManifestProblem['fix'],
  ): void {
    if (this.isFull && severity !== 'error') return
    if (this.#problems.length >= maxProblems * 2) return // Errors have a higher limit than warnings.
    const location = { from, to, ...this.#lines.at(from) }
    const truncated = message.length > maxMessageLength ? `${message.slice(0, maxMessageLength)}…` : message
    this.#problems.push({ severity, message: truncated, ...location, ...(fix === undefined ? {} : { fix }) })
  }

  /** Returns the problems sorted by position, then severity. */
  getAll(): readonly ManifestProblem[] {
    const severityRank = { error: 0, warning: 1, note: 2 }
    return this.#problems.sort(
      (a, b) => a.from - b.from || severityRank[a.severity] - severityRank[b.severity],
    )
  }
}
