import { type Expr, operators, type Span } from './ast.ts'
import { CelSyntaxError } from './issue.ts'
import type { Token, TokenKind } from './lexer.ts'

/** The API server's limit, in code points. */
export const maxExpressionLength = 100_000

/** Allowed as field names, but not as identifiers. */
export const reservedWords = new Set(
  'as break const continue else false for function if import in let loop package namespace null return true var void while'.split(
    ' ',
  ),
)

/** The expected-token lists in the API server's syntax errors. */
export const expectedOperand = formatExpectedTokens('')
export const expectedArgument = formatExpectedTokens(" ')',")
export const expectedIndex = formatExpectedTokens('', " '?',")

function formatExpectedTokens(closing: string, optional = ''): string {
  return `{'[', '{', '(',${closing} '.', '-', '!',${optional} 'true', 'false', 'null', NUM_FLOAT, NUM_INT, NUM_UINT, STRING, BYTES, IDENTIFIER}`
}

/** Symbols that can start an operand. */
const operandSymbols = new Set(['[', '{', '(', '.', '-', '!'])

export const relationalOperators = new Map<string, string>([
  ['<', operators.less],
  ['<=', operators.lessEquals],
  ['>', operators.greater],
  ['>=', operators.greaterEquals],
  ['==', operators.equals],
  ['!=', operators.notEquals],
  ['in', operators.in],
])
export const additiveOperators = new Map<string, string>([
  ['+', operators.add],
  ['-', operators.subtract],
])
export const multiplicativeOperators = new Map<string, string>([
  ['*', operators.multiply],
  ['/', operators.divide],
  ['%', operators.modulo],
])

export const binaryOperators = new Set([
  ...relationalOperators.keys(),
  ...additiveOperators.keys(),
  ...multiplicativeOperators.keys(),
  '&&',
  '||',
])

export const startsOperand = ({ kind, text }: Token): boolean =>
  kind === 'symbol'
    ? operandSymbols.has(text)
    : kind === 'keyword'
      ? text !== 'in'
      : kind !== 'end' && kind !== 'escaped'

/** The error for the missing operand after a trailing operator. The operator gets a separate error. */
export const unexpectedEnd = ({ start }: Token): CelSyntaxError =>
  syntaxError(`Syntax error: mismatched input '<EOF>' expecting ${expectedOperand}`, start)

export const mergeSyntaxErrors = (first: CelSyntaxError, second: CelSyntaxError): CelSyntaxError =>
  new CelSyntaxError([...first.issues, ...second.issues])

export const isSignedNumber = (kind: TokenKind): boolean => kind === 'int' || kind === 'double'

export const spanOf = ({ start, end }: Token): Span => ({ offset: start, start, end })

export const spanBetween = (left: Expr, right: Expr, offset: number): Span => ({
  offset,
  start: left.start,
  end: right.end,
})

export function syntaxError(message: string, offset: number): CelSyntaxError {
  return new CelSyntaxError([{ message, offset }])
}
