/** Size limits for manifest input. They bound memory use; docs/manifests.md lists them for users. */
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
export class Budget {
  nodes = 0
  #characters = 0
  #lines = 0

  get isExceeded(): boolean {
    const { nodes, characters, lines } = manifestLimits
    return this.nodes > nodes || this.#characters > characters || this.#lines > lines
  }

  /** @throws LimitError */
  addLines(lines: number): void {
    this.#lines += lines
    if (this.#lines > manifestLimits.lines) throw new LimitError('lines')
  }

  /** @throws LimitError */
  addNode(characters = 0): void {
    this.#characters += characters
    if (++this.nodes > manifestLimits.nodes) throw new LimitError('nodes')
    if (this.#characters > manifestLimits.characters) throw new LimitError('characters')
  }
}
