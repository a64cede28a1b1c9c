import { type Entry, type Expr, type LiteralValue, type MapEntry, operators, type Span } from './ast.ts'
import { AstBuilder, maxDepth, recursionLimitError } from './astBuilder.ts'
import {
  additiveOperators,
  expectedArgument,
  expectedIndex,
  expectedOperand,
  isSignedNumber,
  maxExpressionLength,
  mergeSyntaxErrors,
  multiplicativeOperators,
  relationalOperators,
  reservedWords,
  spanBetween,
  spanOf,
  startsOperand,
  syntaxError,
  unexpectedEnd,
} from './grammar.ts'
import { CelSyntaxError, type Issue } from './issue.ts'
import { type Token, tokenize } from './lexer.ts'
import { expandMacro, type MacroFamily } from './macros.ts'
import { TokenReader } from './reader.ts'
import { unquoteBytes, unquoteString } from './unquote.ts'

export interface SyntaxOptions {
  readonly macros: ReadonlySet<MacroFamily>
  /** Enables the `.?`, `[?` and `{?` syntax. */
  readonly optionalSyntax: boolean
}

/**
 * Parses an expression and expands its macros.
 * @throws CelSyntaxError if the expression is invalid
 */
export function parse(source: string, options: SyntaxOptions): Expr {
  const size = [...source].length
  if (size > maxExpressionLength) {
    const message = `expression code point size exceeds limit: size: ${size}, limit ${maxExpressionLength}`
    throw new CelSyntaxError([{ message, offset: -1 }])
  }
  const { tokens, issues } = tokenize(source)
  return new Parser(tokens, issues, options).parse()
}

/** Error messages mirror cel-go's ANTLR parser. `at` is the source offset where an error is reported. */
class Parser extends TokenReader {
  readonly #options: SyntaxOptions
  readonly #builder = new AstBuilder()
  #depth = 0
  #hasTrailingComma = false

  constructor(tokens: readonly Token[], issues: readonly Issue[], options: SyntaxOptions) {
    super(tokens, issues)
    this.#options = options
  }

  parse(): Expr {
    try {
      const expr = this.#parseExpression()
      if (this.token.kind !== 'end')
        throw this.unexpectedToken('<EOF>', this.peek(1).kind === 'end' ? 'extraneous' : 'mismatched')
      if (this.issues.length === 0) return expr
    } catch (error) {
      if (!(error instanceof CelSyntaxError)) throw error
      this.issues.push(...error.issues)
    }
    throw new CelSyntaxError(this.issues)
  }

  /** @param expected the tokens the grammar allows here, for error messages */
  #parseExpression(expected = expectedOperand): Expr {
    this.#depth += 1
    if (this.#depth > maxDepth) throw recursionLimitError()
    this.expectOperand(expected)
    const condition = this.#parseLogical(operators.or)
    if (!this.isNext('?')) {
      this.#depth -= 1
      return condition
    }
    const at = this.consume().start
    const whenTrue = this.#parseLogical(operators.or)
    this.expect(':')
    const whenFalse = this.#parseExpression()
    this.#depth -= 1
    return this.#builder.call(spanBetween(condition, whenFalse, at), operators.conditional, [
      condition,
      whenTrue,
      whenFalse,
    ])
  }

  /** Parses a chain of `||` or `&&` into a balanced tree, as the API server does. */
  #parseLogical(operator: typeof operators.or | typeof operators.and): Expr {
    const parseTerm = (): Expr =>
      operator === operators.or
        ? this.#parseLogical(operators.and)
        : this.#parseBinary(relationalOperators, () => this.#parseAdditive())
    const symbol = operator === operators.or ? '||' : '&&'
    const terms = [parseTerm()]
    const offsets: number[] = []
    while (this.isNext(symbol)) {
      offsets.push(this.consume().start)
      terms.push(parseTerm())
    }
    return this.#buildBalancedTree(operator, terms, offsets)
  }

  #buildBalancedTree(operator: string, terms: readonly Expr[], offsets: readonly number[]): Expr {
    const middle = Math.floor(offsets.length / 2)
    const at = offsets[middle]
    const [firstTerm] = terms
    if (at === undefined) {
      if (firstTerm === undefined) throw this.unexpectedToken(expectedOperand)
      return firstTerm
    }
    const left = this.#buildBalancedTree(operator, terms.slice(0, middle + 1), offsets.slice(0, middle))
    const right = this.#buildBalancedTree(operator, terms.slice(middle + 1), offsets.slice(middle + 1))
    return this.#builder.call(spanBetween(left, right, at), operator, [left, right])
  }

  #parseAdditive(): Expr {
    return this.#parseBinary(additiveOperators, () =>
      this.#parseBinary(multiplicativeOperators, () => this.#parseUnary()),
    )
  }

  #parseBinary(symbols: ReadonlyMap<string, string>, parseOperand: () => Expr): Expr {
    let left = parseOperand()
    for (;;) {
      const { kind, text } = this.token
      const operator = kind === 'symbol' || kind === 'keyword' ? symbols.get(text) : undefined
      if (operator === undefined) return left
      const at = this.consume().start
      const right = parseOperand()
      left = this.#builder.call(spanBetween(left, right, at), operator, [left, right])
    }
  }

  #parseUnary(): Expr {
    this.expectOperand(expectedOperand)
    const { text, start } = this.token
    if ((!this.isNext('!') && !this.isNext('-')) || this.#isNegativeNumber())
      return this.#parseMember(this.#parsePrimary())
    let count = 0
    while (this.isNext(text)) {
      this.consume()
      count += 1
    }
    if (!this.#isNegativeNumber()) this.#expectMember(text)
    const operand = this.#parseMember(this.#parsePrimary())
    if (count % 2 === 0) return operand
    const operator = text === '!' ? operators.not : operators.negate
    return this.#builder.call({ offset: start, start, end: operand.end }, operator, [operand])
  }

  /** A minus sign directly before a number is part of the literal. */
  #isNegativeNumber(): boolean {
    return this.isNext('-') && isSignedNumber(this.peek(1).kind)
  }

  /** Throws if the next token cannot follow the unary operator. */
  #expectMember(sign: string): void {
    const token = this.token
    if (startsOperand(token) && token.text !== '-' && token.text !== '!') return
    if (sign === '-') {
      const error = this.unexpectedToken('', 'no viable alternative', '-')
      throw token.kind === 'end' ? mergeSyntaxErrors(error, this.unexpectedToken(expectedOperand)) : error
    }
    throw this.unexpectedToken(expectedOperand, token.kind === 'end' ? 'extraneous' : 'mismatched')
  }

  #parseMember(first: Expr): Expr {
    let operand = first
    for (;;) {
      if (this.isNext('.')) operand = this.#parseSelectOrCall(operand)
      else if (this.isNext('[')) operand = this.#parseIndex(operand)
      else return operand
    }
  }

  #parseSelectOrCall(operand: Expr): Expr {
    const offset = this.consume().start
    if (this.isNext('?')) {
      const questionMark = this.consume()
      if (!this.#options.optionalSyntax) throw syntaxError("unsupported syntax '.?'", offset)
      if (this.token.kind !== 'ident' && this.peek(1).kind === 'ident') {
        this.issues.push(...this.unexpectedToken('{IDENTIFIER, ESC_IDENTIFIER}', 'extraneous').issues)
        this.consume()
      }
      const field = this.#parseFieldName(questionMark)
      const name = this.#builder.literal(spanOf(field), { type: 'string', value: field.text })
      return this.#builder.call({ offset, start: operand.start, end: field.end }, operators.optSelect, [
        operand,
        name,
      ])
    }
    const field = this.#parseFieldName(this.token)
    if (!this.isNext('('))
      return this.#builder.select({ offset, start: operand.start, end: field.end }, operand, field.text)
    const { open, args, end } = this.#parseArguments()
    return this.#buildCall({ offset: open, start: operand.start, end }, field.text, args, operand)
  }

  #parseFieldName(errorToken: Token): Token {
    const token = this.token
    if (token.kind === 'escaped') throw syntaxError("unsupported syntax: '`'", errorToken.start)
    if (token.kind === 'ident') return this.consume()
    const isLiteral = token.kind === 'keyword' && token.text !== 'in'
    const error = this.unexpectedToken('IDENTIFIER', isLiteral ? 'mismatched' : 'no viable alternative')
    const next = this.peek(1)
    throw token.text === 'in' && next.kind === 'end' ? mergeSyntaxErrors(error, unexpectedEnd(next)) : error
  }

  #parseArguments(): { readonly open: number; readonly args: readonly Expr[]; readonly end: number } {
    const open = this.openBracket(')').start
    const args = this.#parseItems(')', index =>
      this.#parseExpression(index === 0 ? expectedArgument : expectedOperand),
    )
    return { open, args, end: this.expect(')').end }
  }

  #parseIndex(operand: Expr): Expr {
    const offset = this.openBracket(']').start
    const isOptional = this.isNext('?')
    if (isOptional) this.consume()
    if (isOptional && !this.#options.optionalSyntax) throw syntaxError("unsupported syntax '[?'", offset)
    const index = this.#parseExpression(isOptional ? expectedOperand : expectedIndex)
    const end = this.expect(']').end
    const operator = isOptional ? operators.optIndex : operators.index
    return this.#builder.call({ offset, start: operand.start, end }, operator, [operand, index])
  }

  #buildCall(span: Span, name: string, args: readonly Expr[], target: Expr | null): Expr {
    const expanded = expandMacro({ name, target, args, span }, this.#builder, this.#options.macros)
    return expanded ?? this.#builder.call(span, name, args, target)
  }

  #parsePrimary(): Expr {
    const token = this.token
    switch (token.kind) {
      case 'int':
      case 'uint':
      case 'double':
        return this.#parseNumber()
      case 'string':
      case 'bytes':
        return this.#parseString()
      case 'keyword':
        return this.#parseKeyword()
      case 'ident':
        return this.#parseIdentifier('')
      case 'symbol':
        return this.#parseSymbolPrimary()
      default:
        throw this.unexpectedToken(expectedOperand)
    }
  }

  #parseKeyword(): Expr {
    const { text } = this.token
    if (text === 'in') throw this.unexpectedToken(expectedOperand)
    const token = this.consume()
    const literal: LiteralValue =
      text === 'null' ? { type: 'null' } : { type: 'bool', value: text === 'true' }
    return this.#builder.literal(spanOf(token), literal)
  }

  #parseSymbolPrimary(): Expr {
    if (this.isNext('.')) {
      this.consume()
      if (this.token.kind !== 'ident') throw this.unexpectedToken('IDENTIFIER', 'no viable alternative')
      return this.#parseIdentifier('.')
    }
    if (this.#isNegativeNumber()) return this.#parseNumber()
    if (this.isNext('[')) return this.#parseListLiteral()
    if (this.isNext('{')) return this.#parseMapLiteral()
    if (!this.isNext('(')) throw this.unexpectedToken(expectedOperand)
    this.openBracket(')')
    const inner = this.#parseExpression()
    this.expect(')')
    return inner
  }

  #parseListLiteral(): Expr {
    const open = this.openBracket(']').start
    const optional: number[] = []
    const elements = this.#parseItems(']', index => {
      if (this.#consumeOptional()) optional.push(index)
      return this.#parseExpression()
    })
    const end = this.#closeLiteral(']').end
    return this.#builder.list({ offset: open, start: open, end }, elements, optional)
  }

  #parseMapLiteral(): Expr {
    const open = this.openBracket('}').start
    const entries = this.#parseItems('}', (): MapEntry => {
      const optional = this.#consumeOptional()
      const key = this.#parseExpression()
      const offset = this.expect(':').start
      return { id: this.#builder.nextId(), offset, key, value: this.#parseExpression(), optional }
    })
    const end = this.#closeLiteral('}').end
    return this.#builder.map({ offset: open, start: open, end }, entries)
  }

  /** An identifier, a global call, or a message literal `a.b.C{…}`. */
  #parseIdentifier(leadingDot: string): Expr {
    const first = this.token
    if (first.kind !== 'ident') throw this.unexpectedToken('IDENTIFIER')
    const typeName = this.#parseMessageName()
    if (typeName !== null) return this.#parseMessageLiteral(leadingDot + typeName, first)
    this.consume()
    const name = leadingDot + first.text
    const isCall = this.isNext('(')
    if (reservedWords.has(first.text) && !isCall)
      this.issues.push({ message: `reserved identifier: ${first.text}`, offset: first.start })
    if (!isCall) return this.#builder.ident(spanOf(first), name)
    const { open, args, end } = this.#parseArguments()
    if (reservedWords.has(first.text))
      this.issues.push({ message: `reserved identifier: ${first.text}`, offset: first.start })
    return this.#buildCall({ offset: open, start: first.start, end }, name, args, null)
  }

  /** Consumes a dotted name if `{` follows it; otherwise returns null. */
  #parseMessageName(): string | null {
    const names: string[] = []
    for (let ahead = 0; ; ahead += 2) {
      const token = this.peek(ahead)
      if (token.kind !== 'ident') return null
      names.push(token.text)
      const { kind, text } = this.peek(ahead + 1)
      if (kind !== 'symbol' || (text !== '.' && text !== '{')) return null
      if (text === '.') continue
      this.position += ahead + 1
      return names.join('.')
    }
  }

  #parseMessageLiteral(typeName: string, first: Token): Expr {
    const offset = this.openBracket('}').start
    const fields = this.#parseItems('}', (index): Entry & { readonly field: string } => {
      const optional = this.#consumeOptional()
      const { kind } = this.token
      if (index === 0 && kind !== 'ident' && kind !== 'escaped')
        throw this.unexpectedToken("{'}', ',', '?', IDENTIFIER, ESC_IDENTIFIER}")
      const field = this.#parseFieldName(this.token).text
      const colon = this.expect(':').start
      return {
        id: this.#builder.nextId(),
        offset: colon,
        field,
        value: this.#parseExpression(),
        optional,
      }
    })
    const end = this.expect('}').end
    return this.#builder.struct({ offset, start: first.start, end }, typeName, fields)
  }

  #consumeOptional(): boolean {
    if (!this.isNext('?')) return false
    const { start } = this.consume()
    if (!this.#options.optionalSyntax) throw syntaxError("unsupported syntax '?'", start)
    return true
  }

  /** Parses items up to, but not including, the closing bracket. */
  #parseItems<T>(closing: ')' | ']' | '}', parseItem: (index: number) => T): readonly T[] {
    const items: T[] = []
    if (this.isNext(closing)) return items
    // `[,]` and `{,}` are valid empty literals.
    if (closing !== ')' && this.isNext(',')) {
      this.consume()
      this.#hasTrailingComma = true
      return items
    }
    for (;;) {
      items.push(parseItem(items.length))
      if (!this.isNext(',')) return items
      this.consume()
      if (closing === ')') continue
      // Literals allow a trailing comma; calls do not.
      this.#hasTrailingComma = true
      if (this.isNext(closing) || !(startsOperand(this.token) || this.isNext('?'))) return items
      this.#hasTrailingComma = false
    }
  }

  #closeLiteral(closing: ']' | '}'): Token {
    const hasTrailingComma = this.#hasTrailingComma
    this.#hasTrailingComma = false
    if (this.isNext(closing) || hasTrailingComma) return this.expect(closing)
    const expected = `{'${closing}', ','}`
    const { text } = this.peek(1)
    if (text !== closing && text !== ',') throw this.unexpectedToken(expected)
    this.issues.push(...this.unexpectedToken(expected, 'extraneous').issues)
    this.consume()
    return this.expect(closing)
  }

  #parseNumber(): Expr {
    const { start } = this.token
    const isNegative = this.isNext('-')
    if (isNegative) this.consume()
    const token = this.consume()
    const span = { offset: start, start, end: token.end }
    const sign = isNegative ? '-' : ''
    if (token.kind === 'double') {
      const value = Number(sign + token.text)
      if (!Number.isFinite(value)) throw syntaxError('invalid double literal', start)
      return this.#builder.literal(span, { type: 'double', value })
    }
    if (token.kind === 'uint') {
      const value = BigInt(token.text.slice(0, -1))
      if (isNegative || value > 0xffffffffffffffffn) throw syntaxError('invalid uint literal', start)
      return this.#builder.literal(span, { type: 'uint', value })
    }
    const value = isNegative ? -BigInt(token.text) : BigInt(token.text)
    if (BigInt.asIntN(64, value) !== value) throw syntaxError('invalid int literal', start)
    return this.#builder.literal(span, { type: 'int', value })
  }

  #parseString(): Expr {
    const token = this.consume()
    const span = spanOf(token)
    if (token.kind === 'string') {
      const value = unquoteString(token.text)
      if (value === null) throw syntaxError('invalid unicode code point', token.start)
      return this.#builder.literal(span, { type: 'string', value })
    }
    const value = unquoteBytes(token.text)
    if (value === null) throw syntaxError('unable to unescape string', token.start)
    return this.#builder.literal(span, { type: 'bytes', value })
  }
}
