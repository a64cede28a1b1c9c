import { measureCommonEnds } from '#shared/diff/index.ts'
import type { ScalarNode } from './tree.ts'

/**
 * Rewrites a multiline scalar, keeping unchanged leading and trailing lines and collapsing the changed range
 * into one line. Returns null if that is not possible.
 */
export function rewriteMultilineScalar(node: ScalarNode, source: string, newValue: string): string | null {
  const lines = splitScalarLines(node, source)
  if (lines === null) return null
  const oldValue = node.text
  const { prefixLength, suffixLength } = measureCommonEnds(oldValue, newValue)
  const first = lines.findLast(line => line.offset <= prefixLength)
  const last = lines.find(line => line.offset + line.text.length >= oldValue.length - suffixLength)
  if (first === undefined || last === undefined || last.offset < first.offset) return null
  const replacement = newValue.slice(
    first.offset,
    newValue.length - (oldValue.length - last.offset - last.text.length),
  )
  if (replacement.includes('\n') || replacement.trim() !== replacement || replacement === '') return null
  const escaped = node.style === 'single' ? replacement.replaceAll("'", "''") : replacement
  return source.slice(0, first.from) + escaped + source.slice(last.to)
}

interface ScalarLine {
  /** Offsets in the YAML source. */
  readonly from: number
  readonly to: number
  /** The offset in the decoded value. */
  readonly offset: number
  readonly text: string
}

/** Maps each non-blank source line to its position in the decoded value. */
function splitScalarLines(node: ScalarNode, source: string): readonly ScalarLine[] | null {
  const isQuoted = node.style === 'single' || node.style === 'double'
  if (node.style === 'double' && source.includes('\\')) return null
  const isFolded = node.style === 'folded'
  const from = isFolded ? source.indexOf('\n') + 1 : isQuoted ? 1 : 0
  const body = source.slice(0, isQuoted ? -1 : undefined)
  const lines: ScalarLine[] = []
  let offset = 0
  for (const match of body.slice(from).matchAll(/[^\s](?:[^\r\n]*[^\s])?/g)) {
    const [escaped] = match
    const text = node.style === 'single' ? escaped.replaceAll("''", "'") : escaped
    while (
      !node.text.startsWith(text, offset) &&
      offset < node.text.length &&
      /\s/.test(node.text[offset] ?? '')
    )
      offset++
    if (!node.text.startsWith(text, offset)) return null
    lines.push({ from: from + match.index, to: from + match.index + escaped.length, offset, text })
    offset += text.length
  }
  return lines.length === 0 ? null : lines
}
