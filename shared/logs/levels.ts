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
const textScanLength = 400
/** The number of leading characters to scan for a bare keyword. */
const keywordScanLength = 120
/** The number of characters to scan in a JSON line. */
const jsonScanLength = 16_384

const klogPattern = /^[IWEF]\d{4} \d\d:\d\d:\d\d/
const klogLevels: Readonly<Record<string, LogLevelName>> = { I: 'info', W: 'warn', E: 'error', F: 'fatal' }
const logfmtPattern = /(?:^|[\s,{[])(?:level|lvl|severity|loglevel)=["']?([A-Za-z]{2,13})/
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
  const prefix = text.length > textScanLength ? text.slice(0, textScanLength) : text
  if (klogPattern.test(prefix)) return klogLevels[prefix[0] ?? ''] ?? null
  const [, logfmtLevel] = logfmtPattern.exec(prefix) ?? []
  if (logfmtLevel !== undefined) return levelsByKeyword.get(logfmtLevel.toLowerCase()) ?? null
  return detectKeywordLevel(prefix.length > keywordScanLength ? prefix.slice(0, keywordScanLength) : prefix)
}

/** The earliest keyword wins. */
function detectKeywordLevel(prefix: string): LogLevelName | null {
  const matches = [leadingPattern.exec(prefix), bracketedPattern.exec(prefix), uppercasePattern.exec(prefix)]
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
      const quoteIndex = findClosingQuote(text, index + 1, end)
      if (quoteIndex < 0) return null
      if (
        depth === 1 &&
        isColonNext(text, quoteIndex + 1) &&
        levelKeys.has(text.slice(index + 1, quoteIndex))
      ) {
        const level = parseLevelValue(text, quoteIndex + 1)
        if (level !== null) return level
      }
      index = quoteIndex
    } else if (code === 0x7b /* { */ || code === 0x5b /* [ */) depth++
    else if (code === 0x7d /* } */ || code === 0x5d /* ] */) depth--
  }
  return null
}

/** Returns -1 if the string is unterminated. */
function findClosingQuote(text: string, from: number, end: number): number {
  for (let index = text.indexOf('"', from); index >= 0 && index < end; index = text.indexOf('"', index + 1)) {
    let backslashes = 0
    while (index - 1 - backslashes >= from && text.charCodeAt(index - 1 - backslashes) === 0x5c) backslashes++
    if (backslashes % 2 === 0) return index
  }
  return -1
}

function isColonNext(text: string, from: number): boolean {
  let index = from
  while (text.charCodeAt(index) === 0x20) index++
  return text.charCodeAt(index) === 0x3a // Colon.
}

const valuePattern = /\s{0,8}:\s{0,8}(?:"([A-Za-z]{2,13})"|(\d{1,3})(?![\d.]))/y

function parseLevelValue(text: string, from: number): LogLevelName | null {
  valuePattern.lastIndex = from
  const [, keyword, numericLevel] = valuePattern.exec(text) ?? []
  if (keyword !== undefined) return levelsByKeyword.get(keyword.toLowerCase()) ?? null
  return numericLevel === undefined ? null : fromNumericLevel(Number(numericLevel))
}

/** Maps bunyan and pino numeric levels, rounding down. */
function fromNumericLevel(numericLevel: number): LogLevelName | null {
  if (numericLevel < 10 || numericLevel > 100) return null
  const names = ['trace', 'debug', 'info', 'warn', 'error', 'fatal'] as const
  return names[Math.min(5, Math.floor(numericLevel / 10) - 1)] ?? null
}
