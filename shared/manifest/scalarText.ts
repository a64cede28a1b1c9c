import { doubleQuoted, needsQuotes, yamlScalar } from '#shared/diff/index.ts'
import { readValues } from './objects.ts'
import { resolvePlainScalar } from './scalars.ts'
import { rewriteMultilineScalar } from './segments.ts'
import type { ScalarNode } from './tree.ts'

export interface ScalarContext {
  readonly isFlow: boolean
  /** The column of the parent key or dash; -1 at the root. */
  readonly column: number
  /** The document's line terminator. */
  readonly lineEnd: string
}

/**
 * Formats a replacement scalar, preserving the original style and numeric base if possible.
 * @param source the original scalar's text, without its anchor and tag
 */
export function formatScalarReplacement(
  node: ScalarNode,
  source: string,
  after: unknown,
  context: ScalarContext,
): string {
  if (typeof after !== 'string') return formatInSameBase(source, node.value, after) ?? yamlScalar(after)
  for (const candidate of generateCandidates(node, source, after, context))
    if (candidate !== null && roundTrips(candidate, after, context)) return candidate
  return doubleQuoted(after)
}

function* generateCandidates(
  node: ScalarNode,
  source: string,
  after: string,
  context: ScalarContext,
): Generator<string | null> {
  const isBlock = node.style === 'literal' || node.style === 'folded'
  // A `|+` block would absorb the blank lines after it, so use one only if the original already did.
  const canUseBlock = !after.endsWith('\n\n') || node.text.endsWith('\n\n')
  if (node.style === 'literal' && canUseBlock) yield reformatLiteral(source, after, context)
  else if (
    node.style !== 'literal' &&
    source.includes('\n') &&
    (node.style !== 'plain' || typeof resolvePlainScalar(after) === 'string')
  )
    yield rewriteMultilineScalar(node, source, after)
  if (node.style === 'single' && !after.includes('\n')) yield `'${after.replaceAll("'", "''")}'`
  if (node.style === 'double' || node.style === 'single') yield doubleQuoted(after)
  if (isBlock && canUseBlock && after.includes('\n')) yield reformatLiteral(source, after, context)
  if (after.includes('\n') && !context.isFlow) yield formatLiteral(after, context)
  const isString = typeof node.value === 'string'
  if (!needsQuotes(after) && (!context.isFlow || (isString && !/[,[\]{}]/.test(after)))) yield after
}

/** Formats a literal block with the existing block's indentation and header. */
function reformatLiteral(source: string, after: string, context: ScalarContext): string | null {
  const match = /^[|>]([-+]?)([1-9]?)([-+]?)([^\r\n]*)/.exec(source)
  if (match === null) return null
  const [header = '', , indentIndicator = '', , headerSuffix = ''] = match
  const firstLine = /\n( *)[^\s]/.exec(source.slice(header.length))
  const indent = firstLine?.[1] ?? ' '.repeat(Math.max(0, context.column) + 2)
  return formatBlock(after, indentIndicator, headerSuffix, indent, context.lineEnd)
}

function formatLiteral(after: string, context: ScalarContext): string | null {
  if (/^\s/.test(after)) return null
  return formatBlock(after, '', '', ' '.repeat(Math.max(0, context.column) + 2), context.lineEnd)
}

function formatBlock(
  text: string,
  indentIndicator: string,
  headerSuffix: string,
  indent: string,
  lineEnd: string,
): string | null {
  if (text === '' || needsQuotes(text, true)) return null
  const body = text.replace(/\n+$/, '')
  const trailingNewlines = text.length - body.length
  const chomping = trailingNewlines === 0 ? '-' : trailingNewlines === 1 ? '' : '+'
  const lines = body.split('\n').map(line => (line === '' ? '' : indent + line))
  for (let index = 1; index < trailingNewlines; index++) lines.push('')
  return [`|${indentIndicator}${chomping}${headerSuffix}`, ...lines].join(lineEnd)
}

/** Whether `candidate` parses back to `value` in this context. */
function roundTrips(candidate: string, value: string, { column, isFlow }: ScalarContext): boolean {
  const indent = ' '.repeat(Math.max(0, column))
  const text = isFlow
    ? `${indent}k: {a: ${candidate}\n${indent}}`
    : `${indent}k: ${candidate}\n${indent}l: m\n`
  const parsed = readValues(text)
  const expected = isFlow ? { k: { a: value } } : { k: value, l: 'm' }
  return parsed.ok && JSON.stringify(parsed.values) === JSON.stringify([expected])
}

/** Formats an integer in the original's base. */
function formatInSameBase(source: string, before: unknown, after: unknown): string | null {
  if (typeof after !== 'number' || typeof before !== 'number' || !Number.isInteger(after) || after < 0)
    return null
  if (/^0[0-7]+$/.test(source)) return `0${after.toString(8)}`
  if (/^0o[0-7]+$/.test(source)) return `0o${after.toString(8)}`
  return /^0x[0-9a-fA-F]+$/.test(source) ? `0x${after.toString(16)}` : null
}
