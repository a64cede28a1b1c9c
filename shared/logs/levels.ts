import type { LogLevelName } from '#shared/ipc/index.ts'

const levelsByKeyword: ReadonlyMap<string, LogLevelName> = new Map<string, LogLevelName>([
  ...(['trace', 'trc', 'finest', 'finer'] as const).map(keyword => [keyword, 'trace'] as const),
  ...(['debug', 'dbg', 'debu', 'verbose', 'fine'] as const).map(keyword => [keyword, 'debug'] as const),
  ...(['info', 'information', 'informational', 'inf', 'notice', 'log', 'default'] as const).map(
    keyword => [keyword, 'info'] as const,
  ),
  ...(['warn', 'warning', 'wrn'] as const).map(keyword => [keyword, 'warn'] as const),
  ...(['error', 'err', 'eror', 'severe'] as const).map(keyword => [keyword, 'error'] as const),
  ...(['fatal', 'ftl', 'critical', 'crit', 'alert', 'emerg', 'emergency', 'panic', 'dpanic'] as const).map(
    keyword => [keyword, 'fatal'] as const,
  ),
])

/** The number of leading characters to scan for a level. */
const headLength = 400
/** The number of leading characters to scan for a bare keyword. */
const keywordScanLength = 120
/** The number of characters to scan in a JSON line. */
const jsonScanLength = 16_384

const klog = /^[IWEF]\d{4} \d\d:\d\d:\d\d/
const klogLevels: Readonly<Record<string, LogLevelName>> = { I: 'info', W: 'warn', E: 'error', F: 'fatal' }
const logfmt = /(?:^|[\s,{[])(?:level|lvl|severity|loglevel)=["']?([A-Za-z]{2,13})/
const bracketedPattern =
  /[[(<|]\s{0,4}(trace|trc|debug|dbg|info|inf|notice|warn|warning|wrn|error|err|fatal|ftl|critical|crit|alert|emerg|panic)\s{0,6}[\])>|:]/i
const uppercasePattern =
  /(?:^|[^A-Za-z0-9_./=-])(TRACE|DEBUG|INFO|NOTICE|LOG|WARN|WARNING|ERROR|ERR|SEVERE|FATAL|CRITICAL|PANIC)(?![A-Za-z0-9_./=-])/
/** Matches a level at the start of the line or after a leading timestamp. */
const leadingPattern =
  /^(?:[\dT:.,/+\-Z \t]{0,40})(trace|debug|info|notice|warn|warning|error|fatal|critical|panic)(?::|\s+-\s|\t)/i

/**
 * Detects the level of a klog, logfmt or JSON line, or from a bracketed, uppercase or leading keyword.
 * Returns null if there is none.
 * @param text the line without escape sequences; only the first 16,384 characters are needed
 */
export function detectLevel(text: string): LogLevelName | null {
  const firstCode = text.charCodeAt(0)
  if (firstCode === 0x7b /* { */) return detectJsonLevel(text)
  if ((firstCode === 0x20 || firstCode === 0x09) && text.trimStart().startsWith('{'))
    return detectJsonLevel(text)
  const head = text.length > headLength ? text.slice(0, headLength) : text
  if (klog.test(head)) return klogLevels[head[0] ?? ''] ?? null
  const [, logfmtLevel] = logfmt.exec(head) ?? []
  if (logfmtLevel !== undefined) return levelsByKeyword.get(logfmtLevel.toLowerCase()) ?? null
  return detectKeywordLevel(head.length > keywordScanLength ? head.slice(0, keywordScanLength) : head)
}

/** The earliest keyword wins. */
function detectKeywordLevel(head: string): LogLevelName | null {
  const matches = [leadingPattern.exec(head), bracketedPattern.exec(head), uppercasePattern.exec(head)]
  let best: LogLevelName | null = null
  let bestOffset = Number.POSITIVE_INFINITY
  for (const match of matches) {
    const [matchText, keyword] = match ?? []
    if (match == null || matchText === undefined || keyword === undefined) continue
    const offset = match.index + matchText.indexOf(keyword)
    if (offset >= bestOffset) continue
    bestOffset = offset
    best = levelsByKeyword.get(keyword.toLowerCase()) ?? null
  }
  return best
}

const levelKeys = new Set([
  'level',
  'severity',
  'lvl',
  'log.level',
  'levelname',
  'loglevel',
  'log_level',
  '@level',
  'severity_text',
  'severityText',
  'Level',
  'LEVEL',
])

/** Checks only top-level keys, so `{"request":{"level":3}}` has no level. */
function detectJsonLevel(text: string): LogLevelName | null {
  const end = Math.min(text.length, jsonScanLength)
  let depth = 0
  for (let index = 0; index < end; index++) {
    const code = text.charCodeAt(index)
    if (code === 0x22 /* " */) {
      const close = findClosingQuote(text, index + 1, end)
      if (close < 0) return null
      if (depth === 1 && isKey(text, close + 1) && levelKeys.has(text.slice(index + 1, close))) {
        const level = parseLevelValue(text, close + 1)
        if (level !== null) return level
      }
      index = close
    } else if (code === 0x7b /* { */ || code === 0x5b /* [ */) depth++
    else if (code === 0x7d /* } */ || code === 0x5d /* ] */) depth--
  }
  return null
}

/** Returns -1 if the string is unterminated. */
function findClosingQuote(text: string, from: number, end: number): number {
  for (let index = text.indexOf('"', from); index >= 0 && index < end; index = text.indexOf('"', index + 1)) {
    let slashes = 0
    while (index - 1 - slashes >= from && text.charCodeAt(index - 1 - slashes) === 0x5c) slashes++
    if (slashes % 2 === 0) return index
  }
  return -1
}

function isKey(text: string, from: number): boolean {
  let index = from
  while (text.charCodeAt(index) === 0x20) index++
  return text.charCodeAt(index) === 0x3a // Colon.
}

const valuePattern = /\s{0,8}:\s{0,8}(?:"([A-Za-z]{2,13})"|(\d{1,3})(?![\d.]))/y

function parseLevelValue(text: string, from: number): LogLevelName | null {
  valuePattern.lastIndex = from
  const [, keyword, number] = valuePattern.exec(text) ?? []
  if (keyword !== undefined) return levelsByKeyword.get(keyword.toLowerCase()) ?? null
  return number === undefined ? null : fromNumericLevel(Number(number))
}

/** Maps bunyan and pino numeric levels, rounding down. */
function fromNumericLevel(number: number): LogLevelName | null {
  if (number < 10 || number > 100) return null
  const names = ['trace', 'debug', 'info', 'warn', 'error', 'fatal'] as const
  return names[Math.min(5, Math.floor(number / 10) - 1)] ?? null
}
