import {
  binaryOperators,
  expectedArgument,
  mergeSyntaxErrors,
  startsOperand,
  syntaxError,
  unexpectedEnd,
} from './grammar.ts'
import type { CelSyntaxError, Issue } from './issue.ts'
import type { Token } from './lexer.ts'

/**
 * A token stream with the same error recovery as the API server's parser: single-token deletion and
 * insertion.
 */
export class TokenReader {
  readonly tokens: readonly Token[]
  /** Syntax errors that the parser recovered from. */
  readonly issues: Issue[]
  /** The closing symbols of the open brackets, innermost last. */
  readonly openBrackets: string[] = []
  position = 0

  constructor(tokens: readonly Token[], issues: readonly Issue[]) {
    this.tokens = tokens
    this.issues = [...issues]
  }

  /** Requires an operand, skipping one extraneous token if necessary. */
  expectOperand(expected: string): void {
    if (startsOperand(this.token)) return
    const next = this.peek(1)
    if (expected === expectedArgument && next.text === ')') throw this.unexpectedToken(expected, 'extraneous')
    if (!startsOperand(next)) {
      const error = this.unexpectedToken(expected)
      const isOperator = binaryOperators.has(this.token.text)
      throw isOperator && next.kind === 'end' ? mergeSyntaxErrors(error, unexpectedEnd(next)) : error
    }
    this.issues.push(...this.unexpectedToken(expected, 'extraneous').issues)
    this.position += 1
  }

  get token(): Token {
    return this.peek(0)
  }

  /** Returns the EOF token when peeking past the end. */
  peek(count: number): Token {
    const token = this.tokens[this.position + count] ?? this.tokens.at(-1)
    if (token === undefined) throw syntaxError('the token stream is empty', 0)
    return token
  }

  isNext(symbol: string): boolean {
    const { kind, text } = this.token
    return kind === 'symbol' && text === symbol
  }

  consume(): Token {
    const token = this.token
    this.position += 1
    return token
  }

  /** Consumes an opening bracket. */
  openBracket(closing: string): Token {
    this.openBrackets.push(closing)
    return this.consume()
  }

  /** Consumes `symbol`, recovering if it is missing or preceded by one extraneous token. */
  expect(symbol: string): Token {
    const isBracket = this.openBrackets.at(-1) === symbol
    if (!this.isNext(symbol)) {
      if (this.peek(1).kind === 'symbol' && this.peek(1).text === symbol) {
        this.issues.push(...this.unexpectedToken(`'${symbol}'`, 'extraneous').issues)
        this.consume()
      } else if (this.canFollow(symbol)) {
        const { text, start } = this.token
        this.issues.push({ message: `Syntax error: missing '${symbol}' at '${text}'`, offset: start })
        if (isBracket) this.openBrackets.pop()
        return this.token
      } else throw this.unexpectedToken(`'${symbol}'`)
    }
    if (isBracket) this.openBrackets.pop()
    return this.consume()
  }

  /** Whether the next token would be valid after the missing `symbol`. */
  canFollow(symbol: string): boolean {
    const token = this.token
    if (symbol === ':') return this.openBrackets.at(-1) === '}' && startsOperand(token)
    if (this.openBrackets.at(-1) !== symbol) return false
    const enclosing = this.openBrackets.at(-2)
    return enclosing === undefined
      ? token.kind === 'end'
      : token.kind === 'symbol' && token.text === enclosing
  }

  unexpectedToken(
    expected: string,
    reason: 'mismatched' | 'extraneous' | 'no viable alternative' = 'mismatched',
    precedingText = '.',
  ): CelSyntaxError {
    const { text, start, kind } = this.token
    const message =
      reason === 'no viable alternative'
        ? `Syntax error: no viable alternative at input '${precedingText}${kind === 'end' ? '' : text}'`
        : `Syntax error: ${reason} input '${text}' expecting ${expected}`
    return syntaxError(message, start)
  }
}
