import { needsQuotes, toYamlSafeJson, yamlScalar } from '#shared/diff/index.ts'
import { rewriteMultilineScalar } from './multilineScalar.ts'
import { readValues } from './objects.ts'
import { resolvePlainScalar } from './scalars.ts'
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
  value: unknown,
  context: ScalarContext,
): string {
  if (typeof value !== 'string') return formatInSameBase(source, node.value, value) ?? yamlScalar(value)
  for (const candidate of generateCandidates(node, source, value, context))
    if (candidate !== null && roundTrips(candidate, value, context)) return candidate
  return toYamlSafeJson(value)
}

function* generateCandidates(
  node: ScalarNode,
  source: string,
  value: string,
  context: ScalarContext,
): Generator<string | null> {
  const isBlock = node.style === 'literal' || node.style === 'folded'
  // A `|+` block would absorb the blank lines after it, so use one only if the original already did.
  const canUseBlock = !value.endsWith('\n\n') || node.text.endsWith('\n\n')
  if (node.style === 'literal' && canUseBlock) yield reformatLiteral(source, value, context)
  else if (
    node.style !== 'literal' &&
    source.includes('\n') &&
    (node.style !== 'plain' || typeof resolvePlainScalar(value) === 'string')
  )
    yield rewriteMultilineScalar(node, source, value)
  if (node.style === 'single' && !value.includes('\n')) yield `'${value.replaceAll("'", "''")}'`
  if (node.style === 'double' || node.style === 'single') yield toYamlSafeJson(value)
  if (isBlock && canUseBlock && value.includes('\n')) yield reformatLiteral(source, value, context)
  if (value.includes('\n') && !context.isFlow) yield formatLiteral(value, context)
  const wasString = typeof node.value === 'string'
  if (!needsQuotes(value) && (!context.isFlow || (wasString && !/[,[\]{}]/.test(value)))) yield value
}

/** Formats a literal block with the existing block's indentation and header. */
function reformatLiteral(source: string, value: string, context: ScalarContext): string | null {
  const match = /^[|>]([-+]?)([1-9]?)([-+]?)([^\r\n]*)/.exec(source)
  if (match === null) return null
  const [header = '', , indentIndicator = '', , headerSuffix = ''] = match
  const firstLine = /\n( *)[^\s]/.exec(source.slice(header.length))
  const indent = firstLine?.[1] ?? ' '.repeat(Math.max(0, context.column) + 2)
  return formatBlock(value, indentIndicator, headerSuffix, indent, context.lineEnd)
}

function formatLiteral(value: string, context: ScalarContext): string | null {
  if (/^\s/.test(value)) return null
  return formatBlock(value, '', '', ' '.repeat(Math.max(0, context.column) + 2), context.lineEnd)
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
function formatInSameBase(source: string, oldValue: unknown, value: unknown): string | null {
  if (typeof value !== 'number' || typeof oldValue !== 'number' || !Number.isInteger(value) || value < 0)
    return null
  if (/^0[0-7]+$/.test(source)) return `0${value.toString(8)}`
  if (/^0o[0-7]+$/.test(source)) return `0o${value.toString(8)}`
  return /^0x[0-9a-fA-F]+$/.test(source) ? `0x${value.toString(16)}` : null
}
