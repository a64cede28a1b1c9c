import type { Steps } from './turns.ts'
import type { Tree } from './types.ts'

/**
 * Fast path for the plain block YAML that kubectl and cloud CLIs write, about 20 times faster than the full
 * parser. Supports only keys, simple scalars and block lists. Returns null for anything else, so that the
 * caller falls back to the full parser.
 */
export function* readRegular(text: string): Steps<Tree | null> {
  const lines = yield* splitLines(text)
  if (lines === null || lines.length === 0) return null
  yield
  const reader = new RegularReader(lines)
  const root = reader.node(0)
  return root === null || !reader.isAtEnd ? null : { root, lineOf: value => reader.lines.get(value) ?? 0 }
}

interface Line {
  /** The column of the dash for a list item, otherwise of the key. */
  column: number
  isItem: boolean
  /** The column where the content starts, after any dash. */
  readonly content: number
  /** Null for a scalar list item. */
  readonly key: string | null
  /** Null if the value is on the following lines. */
  readonly value: unknown
  readonly number: number
}

const pattern =
  /^( *)(- +)?(?:([A-Za-z][\w./-]*):(?= |$) *)?(?:("[^"\\]*"|'[^']*'|\{\}|\[\]|-{0,2}[A-Za-z0-9/._~+=][\w/.~+=@:,-]*) *)?$/

function* splitLines(text: string): Steps<Line[] | null> {
  const result: Line[] = []
  const rows = text.replace(/^\uFEFF/, '').split(/\r?\n/)
  for (const [index, row] of rows.entries()) {
    if (index % 100 === 0) yield
    if (row === '' || /^ *(#.*)?$/.test(row) || (row === '---' && result.length === 0)) continue
    const match = pattern.exec(row)
    if (match === null) return null
    const [, indent = '', dash = '', key, written] = match
    const value = written === undefined ? null : scalar(written)
    // Unsupported: a plain scalar that ends in a colon is a key, and a bare dash is null.
    if (value === undefined || (key === undefined && (dash === '' || value === null))) return null
    const column = indent.length
    const content = column + dash.length
    result.push({ column, isItem: dash !== '', content, key: key ?? null, value, number: index + 1 })
  }
  return result
}

/** Returns undefined if the scalar needs the full parser. */
function scalar(written: string): unknown {
  if (written === '{}') return {}
  if (written === '[]') return []
  if (/^["']/.test(written)) return written.slice(1, -1)
  return written.endsWith(':') || written === '---' || written === '...' ? undefined : written
}

class RegularReader {
  readonly lines = new Map<unknown, number>()
  readonly #lines: readonly Line[]
  #next = 0

  constructor(lines: readonly Line[]) {
    this.#lines = lines
  }

  get isAtEnd(): boolean {
    return this.#next === this.#lines.length
  }

  /** Parses a mapping or list at exactly this column. Returns null for unsupported syntax. */
  node(column: number): unknown {
    const line = this.#lines[this.#next]
    if (line === undefined || line.column !== column) return null
    return line.isItem ? this.#list(column) : this.#mapping(column)
  }

  #mapping(column: number): unknown {
    const mapping: Record<string, unknown> = {}
    this.lines.set(mapping, this.#lines[this.#next]?.number ?? 0)
    for (;;) {
      const line = this.#lines[this.#next]
      if (line === undefined || line.column < column || (line.isItem && line.column === column))
        return mapping
      if (line.column > column || line.key === null || Object.hasOwn(mapping, line.key)) return null
      this.#next++
      const value = line.value ?? this.#below(column)
      if (value === null) return null
      mapping[line.key] = value
    }
  }

  /** Parses a value that starts on the next line: an indented node, or a list at the same column. */
  #below(column: number): unknown {
    const line = this.#lines[this.#next]
    if (line === undefined || line.column < column) return ''
    if (line.column > column) return this.node(line.column)
    return line.isItem ? this.#list(column) : ''
  }

  #list(column: number): unknown {
    const list: unknown[] = []
    for (;;) {
      const line = this.#lines[this.#next]
      if (line === undefined || line.column < column || (line.column === column && !line.isItem)) return list
      if (line.column > column) return null
      const item = this.#item(line)
      if (item === null) return null
      list.push(item)
    }
  }

  #item(line: Line): unknown {
    if (line.key === null) {
      this.#next++
      return line.value
    }
    // The mapping's first key follows the dash, and its other keys align with it.
    line.column = line.content
    line.isItem = false
    return this.#mapping(line.content)
  }
}
