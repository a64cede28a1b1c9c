/**
 * Plain scalars that YAML 1.1 or 1.2 does not parse as strings. kubectl and Helm use 1.1 and most other tools
 * 1.2, so strings are quoted for both.
 */
const keywordPattern = /^(?:~|null|true|false|yes|no|on|off|y|n|<<|=)$/i
const numberPattern =
  /^[-+]?(?:0b[-+]?[01_]+|0o?[0-7_]+|0x[\da-f_]+|\d[\d_]*(?::[0-5]?\d)*(?:\.[\d_]*)?(?:e[-+]?\d+)?|\.[\d_]+(?:e[-+]?\d+)?|e[-+]?\d+|\.inf|\.nan|\.)$/i
const datePattern = /^\d{4}-\d{1,2}-\d{1,2}/
/** Indicator characters, which cannot start a plain scalar. */
const indicatorPattern = /^[-?:,[\]{}#&*!|>'"%@`\s]/
const unsafeSequencePattern = /: |:$| #|\s$|\t/
/**
 * Characters that must be escaped: control characters, line separators, byte order marks, lone surrogates and
 * noncharacters.
 */
const nonPrintablePattern =
  /[\u0000-\u0008\u000b-\u001f\u007f-\u009f\u2028\u2029\ufeff\ufffe\uffff]|[\ud800-\udfff]/
const surrogatePairPattern = /[\ud800-\udbff][\udc00-\udfff]/g

/** Set `isBlock` if the string would otherwise be printed as a literal block. */
export function needsQuotes(text: string, isBlock = false): boolean {
  if (hasNonPrintable(text)) return true
  if (isBlock) return false
  return (
    text === '' ||
    text.includes('\n') ||
    text.includes('\t') ||
    keywordPattern.test(text) ||
    indicatorNeedsQuotes(text) ||
    unsafeSequencePattern.test(text) ||
    numberPattern.test(text) ||
    // The API server's YAML parser ignores underscores anywhere in a number.
    (/^[-+.\d]/.test(text) && numberPattern.test(text.replaceAll('_', ''))) ||
    datePattern.test(text) ||
    text.startsWith('---') ||
    text.startsWith('...')
  )
}

function hasNonPrintable(text: string): boolean {
  if (!nonPrintablePattern.test(text)) return false
  return nonPrintablePattern.test(text.replace(surrogatePairPattern, ''))
}

/** `-`, `?` and `:` can start a plain scalar unless they are alone or followed by a space or flow indicator. */
function indicatorNeedsQuotes(text: string): boolean {
  if (!indicatorPattern.test(text)) return false
  return !/^[-?:][^\s,[\]{}]/.test(text)
}

/** Formats a scalar or an empty collection on one line. */
export function yamlScalar(value: unknown): string {
  if (value === null || value === undefined) return 'null'
  if (typeof value === 'string') return needsQuotes(value) ? toYamlSafeJson(value) : value
  if (typeof value === 'number') return formatNumber(value)
  if (Array.isArray(value)) return '[]'
  if (typeof value === 'object') return '{}'
  return String(value)
}

function formatNumber(value: number): string {
  if (Number.isNaN(value)) return '.nan'
  if (!Number.isFinite(value)) return value > 0 ? '.inf' : '-.inf'
  return Object.is(value, -0) ? '-0.0' : String(value)
}

export function yamlKey(name: string): string {
  return needsQuotes(name) ? toYamlSafeJson(name) : name
}

/**
 * Returns JSON that is also valid YAML, by escaping the characters that YAML rejects or folds. A string becomes
 * a double-quoted scalar. Server-side apply bodies need this too, because the API server parses them as YAML.
 */
export function toYamlSafeJson(value: unknown): string {
  return JSON.stringify(value).replace(
    /[\u007f-\u009f\u2028\u2029\ufeff\ufffe\uffff]/g,
    character => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`,
  )
}
