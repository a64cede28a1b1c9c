import { CelSyntaxError, type Issue } from './issue.ts'

export type TokenKind =
  | 'int'
  | 'uint'
  | 'double'
  | 'string'
  | 'bytes'
  | 'ident'
  | 'escaped'
  | 'keyword'
  | 'symbol'
  | 'end'

export interface Token {
  readonly kind: TokenKind
  /** The raw source text. */
  readonly text: string
  readonly start: number
  readonly end: number
}

/** Other reserved words are tokenized as identifiers and rejected by the parser. */
const keywords = new Set(['true', 'false', 'null', 'in'])

const symbols = [
  '==',
  '!=',
  '<=',
  '>=',
  '&&',
  '||',
  ...['<', '>', '[', ']', '{', '}', '(', ')', '.', ',', '-', '!', '?', ':', '+', '*', '/', '%'],
]

const whitespace = /(?:[\t \r\n\f]|\/\/[^\n]*)+/y
const doublePattern = /(?:\d+\.\d+(?:[eE][+-]?\d+)?|\d+[eE][+-]?\d+|\.\d+(?:[eE][+-]?\d+)?)/y
const uintPattern = /(?:0x[0-9a-fA-F]+|\d+)[uU]/y
const intPattern = /(?:0x[0-9a-fA-F]+|\d+)/y
const identPattern = /[A-Za-z_][A-Za-z0-9_]*/y
const escapedIdentPattern = /`[A-Za-z0-9_./ -]+`/y
const quoteStart = /[bB]?[rR]?(?:"""|'''|"|')/y

export interface TokenizeResult {
  readonly tokens: readonly Token[]
  readonly issues: readonly Issue[]
}

/** The API server's parser stops after this many errors. */
const maxIssues = 100

/**
 * String tokens keep their quotes. Use `unquote` to decode them.
 * @throws CelSyntaxError if there are too many errors.
 */
export function tokenize(source: string): TokenizeResult {
  const tokens: Token[] = []
  const issues: Issue[] = []
  let offset = 0
  for (;;) {
    offset = matchAt(whitespace, source, offset)?.end ?? offset
    if (offset >= source.length) {
      tokens.push({ kind: 'end', text: '<EOF>', start: source.length, end: source.length })
      return { tokens, issues }
    }
    const token = scanToken(source, offset)
    if (typeof token === 'number') {
      if (issues.length === maxIssues)
        throw new CelSyntaxError([...issues, { message: `More than ${maxIssues} syntax errors`, offset }])
      issues.push(createTokenError(source, offset, token))
      offset = token
    } else {
      tokens.push(token)
      offset = token.end
    }
  }
}

/** Returns the token at `start`, or the end offset of the unrecognized text. */
function scanToken(source: string, start: number): Token | number {
  const quote = matchAt(quoteStart, source, start)
  if (quote !== null) return scanString(source, start, quote.text)
  const token =
    // The longest match wins: `1.5` and `1u` are tried before `1`.
    matchToken('double', doublePattern, source, start) ??
    matchToken('uint', uintPattern, source, start) ??
    matchToken('int', intPattern, source, start) ??
    matchToken('ident', identPattern, source, start) ??
    matchToken('escaped', escapedIdentPattern, source, start)
  if (token !== null) return keywords.has(token.text) ? { ...token, kind: 'keyword' } : token
  const symbol = symbols.find(text => source.startsWith(text, start))
  if (symbol !== undefined) return { kind: 'symbol', text: symbol, start, end: start + symbol.length }
  // Skip the partial token and the character that invalidated it.
  const partialEnd = matchAt(partialToken, source, start)?.end ?? start
  return nextOffset(source, partialEnd)
}

const nextOffset = (source: string, offset: number): number =>
  offset + ((source.codePointAt(offset) ?? 0) > 0xffff ? 2 : offset < source.length ? 1 : 0)

function matchToken(kind: TokenKind, pattern: RegExp, source: string, start: number): Token | null {
  const match = matchAt(pattern, source, start)
  return match === null ? null : { kind, text: match.text, start, end: match.end }
}

function matchAt(
  pattern: RegExp,
  source: string,
  offset: number,
): { readonly text: string; readonly end: number } | null {
  pattern.lastIndex = offset
  const text = pattern.exec(source)?.[0]
  return text === undefined ? null : { text, end: offset + text.length }
}

function scanString(source: string, start: number, opening: string): Token | number {
  const prefix = opening.replaceAll(/["']/g, '')
  const quote = opening.slice(prefix.length)
  const kind = /b/i.test(prefix) ? 'bytes' : 'string'
  const createToken = (tokenKind: TokenKind, end: number): Token => ({
    kind: tokenKind,
    text: source.slice(start, end),
    start,
    end,
  })
  const { end, isClosed } = findStringEnd(source, start + opening.length, quote, /r/i.test(prefix))
  if (isClosed) return createToken(kind, end)
  // An unterminated string falls back to a shorter token: an empty string or its prefix.
  if (quote.length === 3) return createToken(kind, start + prefix.length + 2)
  return prefix === '' ? nextOffset(source, end) : createToken('ident', start + prefix.length)
}

/** Finds the end of a string, or the offset of the character that invalidates it. */
function findStringEnd(
  source: string,
  from: number,
  quote: string,
  isRaw: boolean,
): { readonly end: number; readonly isClosed: boolean } {
  for (let offset = from; offset < source.length; offset++) {
    const character = source[offset]
    if (source.startsWith(quote, offset)) return { end: offset + quote.length, isClosed: true }
    if (quote.length === 1 && (character === '\n' || character === '\r'))
      return { end: offset, isClosed: false }
    if (character !== '\\' || isRaw) continue
    const sequence = matchAt(escapeSequence, source, offset)
    if (sequence === null)
      return { end: matchAt(partialEscape, source, offset)?.end ?? offset + 1, isClosed: false }
    offset = sequence.end - 1
  }
  return { end: source.length, isClosed: false }
}

const escapeSequence =
  /\\(?:[abfnrtv"'\\?`]|[0-3][0-7][0-7]|[xX][0-9a-fA-F]{2}|u[0-9a-fA-F]{4}|U[0-9a-fA-F]{8})/y
/** Matches an incomplete escape sequence. */
const partialEscape = /\\(?:[0-3][0-7]?|[xX][0-9a-fA-F]?|u[0-9a-fA-F]{0,3}|U[0-9a-fA-F]{0,7})?/y
/** Matches the start of an incomplete multi-character token. */
const partialToken = /[&|=]|`[A-Za-z0-9_./ -]*/y

function createTokenError(source: string, start: number, end: number): Issue {
  const text = source.slice(start, end)
  return { message: `Syntax error: token recognition error at: '${text}'`, offset: start }
}
