import type { Steps } from '#shared/async/index.ts'
import type { YamlTree } from './types.ts'

/**
 * Fast path for the plain block YAML that kubectl and cloud CLIs write, about 20 times faster than the full
 * parser. Supports only keys, simple scalars and block lists. Returns null for anything else, so that the
 * caller falls back to the full parser.
 */
export function* parseSimpleYaml(text: string): Steps<YamlTree | null> {
  const lines = yield* splitLines(text)
  if (lines === null || lines.length === 0) return null
  yield
  const parser = new SimpleYamlParser(lines)
  const root = parser.parseNode(0)
  return root === null || !parser.isAtEnd
    ? null
    : { root, lineOf: value => parser.lineNumbers.get(value) ?? 0 }
}

interface Line {
  /** The column of the dash for a list item, otherwise of the key. */
  column: number
  isItem: boolean
  /** The column where the content starts, after any dash. */
  readonly contentColumn: number
  /** Null for a scalar list item. */
  readonly key: string | null
  /** Null if the value is on the following lines. */
  readonly value: unknown
  readonly lineNumber: number
}

const linePattern =
  /^( *)(- +)?(?:([A-Za-z][\w./-]*):(?= |$) *)?(?:("[^"\\]*"|'[^']*'|\{\}|\[\]|-{0,2}[A-Za-z0-9/._~+=][\w/.~+=@:,-]*) *)?$/

function* splitLines(text: string): Steps<Line[] | null> {
  const result: Line[] = []
  const rawLines = text.replace(/^\uFEFF/, '').split(/\r?\n/)
  for (const [index, rawLine] of rawLines.entries()) {
    if (index % 100 === 0) yield
    if (rawLine === '' || /^ *(#.*)?$/.test(rawLine) || (rawLine === '---' && result.length === 0)) continue
    const match = linePattern.exec(rawLine)
    if (match === null) return null
    const [, indent = '', dash = '', key, raw] = match
    const value = raw === undefined ? null : parseScalar(raw)
    // Unsupported: a plain scalar that ends in a colon is a key, and a bare dash is null.
    if (value === undefined || (key === undefined && (dash === '' || value === null))) return null
    const column = indent.length
    const contentColumn = column + dash.length
    const isItem = dash !== ''
    result.push({ column, isItem, contentColumn, key: key ?? null, value, lineNumber: index + 1 })
  }
  return result
}

/** Returns undefined if the scalar needs the full parser. */
function parseScalar(raw: string): unknown {
  if (raw === '{}') return {}
  if (raw === '[]') return []
  if (/^["']/.test(raw)) return raw.slice(1, -1)
  return raw.endsWith(':') || raw === '---' || raw === '...' ? undefined : raw
}

class SimpleYamlParser {
  readonly lineNumbers = new Map<unknown, number>()
  readonly #lines: readonly Line[]
  #lineIndex = 0

  constructor(lines: readonly Line[]) {
    this.#lines = lines
  }

  get isAtEnd(): boolean {
    return this.#lineIndex === this.#lines.length
  }

  /** Parses a mapping or list at exactly this column. Returns null for unsupported syntax. */
  parseNode(column: number): unknown {
    const line = this.#lines[this.#lineIndex]
    if (line === undefined || line.column !== column) return null
    return line.isItem ? this.#parseList(column) : this.#parseMapping(column)
  }

  #parseMapping(column: number): unknown {
    const mapping: Record<string, unknown> = {}
    this.lineNumbers.set(mapping, this.#lines[this.#lineIndex]?.lineNumber ?? 0)
    for (;;) {
      const line = this.#lines[this.#lineIndex]
      if (line === undefined || line.column < column || (line.isItem && line.column === column))
        return mapping
      if (line.column > column || line.key === null || Object.hasOwn(mapping, line.key)) return null
      this.#lineIndex++
      const value = line.value ?? this.#parseNestedValue(column)
      if (value === null) return null
      mapping[line.key] = value
    }
  }

  /** Parses a value that starts on the next line: an indented node, or a list at the same column. */
  #parseNestedValue(column: number): unknown {
    const line = this.#lines[this.#lineIndex]
    if (line === undefined || line.column < column) return ''
    if (line.column > column) return this.parseNode(line.column)
    return line.isItem ? this.#parseList(column) : ''
  }

  #parseList(column: number): unknown {
    const list: unknown[] = []
    for (;;) {
      const line = this.#lines[this.#lineIndex]
      if (line === undefined || line.column < column || (line.column === column && !line.isItem)) return list
      if (line.column > column) return null
      const item = this.#parseItem(line)
      if (item === null) return null
      list.push(item)
    }
  }

  #parseItem(line: Line): unknown {
    if (line.key === null) {
      this.#lineIndex++
      return line.value
    }
    // The mapping's first key follows the dash, and its other keys align with it.
    line.column = line.contentColumn
    line.isItem = false
    return this.#parseMapping(line.contentColumn)
  }
}
