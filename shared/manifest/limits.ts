/** Size limits for manifest input. They bound memory use; docs/reference/limits.md lists them for users. */
export const manifestLimits = {
  files: 2000,
  /** The total across all files. */
  bytes: 15_000_000,
  /** Per input, before and after alias expansion. Allows for separators between joined files. */
  characters: 16_000_000,
  /** Keys, scalars and collections, also after alias expansion. */
  nodes: 600_000,
  /** Line breaks inside string values, each of which adds a line to previews and diffs. */
  lines: 1_000_000,
  documents: 50_000,
  depth: 400,
} as const

export const tooDeepMessage = `The document is nested more than ${manifestLimits.depth} levels deep.`

/** Stops reading the whole input, not only the current document. */
export class LimitError extends Error {
  constructor(limit: 'characters' | 'nodes' | 'lines' | 'documents') {
    const unit = limit === 'nodes' ? 'keys and values' : limit
    super(
      `The input is too large: it has more than ${manifestLimits[limit].toLocaleString('en')} ${unit}. Split it into smaller parts.`,
    )
  }
}

/** Tracks parsed content against `manifestLimits`. */
export class LimitTracker {
  nodeCount = 0
  #characterCount = 0
  #lineCount = 0

  get isExceeded(): boolean {
    const { nodes, characters, lines } = manifestLimits
    return this.nodeCount > nodes || this.#characterCount > characters || this.#lineCount > lines
  }

  /** @throws LimitError */
  addLines(lines: number): void {
    this.#lineCount += lines
    if (this.#lineCount > manifestLimits.lines) throw new LimitError('lines')
  }

  /** @throws LimitError */
  addNode(characters = 0): void {
    this.#characterCount += characters
    if (++this.nodeCount > manifestLimits.nodes) throw new LimitError('nodes')
    if (this.#characterCount > manifestLimits.characters) throw new LimitError('characters')
  }
}
