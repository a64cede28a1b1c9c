import { describe, expect, it } from 'vitest'
import type { Expr } from './ast.ts'
import { CelSyntaxError, formatIssues } from './issue.ts'
import type { MacroFamily } from './macros.ts'
import { parse } from './parser.ts'

const macros = new Set<MacroFamily>(['standard', 'optional', 'twoVariables'])

const getParseError = (source: string): string => {
  try {
    parse(source, { macros, optionalSyntax: true })
    return ''
  } catch (error) {
    if (error instanceof CelSyntaxError) return formatIssues(source, error.issues)
    throw error
  }
}

/** Formats an expression as an S-expression. */
function formatExpr(expr: Expr): string {
  switch (expr.kind) {
    case 'literal':
      return expr.literal.type === 'null' ? 'null' : String(expr.literal.value)
    case 'ident':
      return expr.name
    case 'select':
      return expr.testOnly
        ? `has(${formatExpr(expr.operand)}.${expr.field})`
        : `${formatExpr(expr.operand)}.${expr.field}`
    case 'call':
      return `(${[expr.name, ...(expr.target === null ? [] : [expr.target]), ...expr.args].map(part => (typeof part === 'string' ? part : formatExpr(part))).join(' ')})`
    case 'list':
      return `[${expr.elements.map(formatExpr).join(' ')}]`
    case 'comprehension':
      return `${expr.macro}<${formatExpr(expr.range)}>`
    default:
      return expr.kind
  }
}

const parseAndFormat = (source: string): string => formatExpr(parse(source, { macros, optionalSyntax: true }))

describe('precedence and associativity', () => {
  it.each([
    ['1 + 2 * 3', '(_+_ 1 (_*_ 2 3))'],
    ['a || b && c', '(_||_ a (_&&_ b c))'],
    ['a || b || c || d', '(_||_ (_||_ a b) (_||_ c d))'],
    ['a ? b : c ? d : e', '(_?_:_ a b (_?_:_ c d e))'],
    ['a == b == c', '(_==_ (_==_ a b) c)'],
    ['-1', '-1'],
    ['- -1', '1'],
    ['--a', 'a'],
    ['!!!a', '(!_ a)'],
    ['!-1', '(!_ -1)'],
    ['a.b[0].c(d)', '(c (_[_] a.b 0) d)'],
    ['a.?b[?0]', '(_[?_] (_?._ a b) 0)'],
    ['has(a.b)', 'has(a.b)'],
    ['l.all(x, x > 0)', 'all<l>'],
    ['[1, 2,]', '[1 2]'],
    ['[,]', '[]'],
    ['1 // a comment', '1'],
    [String.raw`'\u00e9\x41\101'`, 'éAA'],
  ])('parses %s as %s', (source, expected) => {
    expect(parseAndFormat(source)).toBe(expected)
  })
})

describe('syntax errors match the API server', () => {
  it.each([
    ['1 +', '1:4: Syntax error: mismatched input'],
    ['+ 1', "1:1: Syntax error: extraneous input '+' expecting"],
    ['(1', "1:3: Syntax error: missing ')' at '<EOF>'"],
    ['[1', "1:3: Syntax error: mismatched input '<EOF>' expecting {']', ','}"],
    ['a b', "1:3: Syntax error: extraneous input 'b' expecting <EOF>"],
    ['a.', "1:3: Syntax error: no viable alternative at input '.'"],
    ["'a", "1:1: Syntax error: token recognition error at: ''a'"],
    ['a & b', "1:3: Syntax error: token recognition error at: '& '"],
    ['if', '1:1: reserved identifier: if'],
    ['9223372036854775808', '1:1: invalid int literal'],
    ['[1].all(a.b, true)', 'argument must be a simple name'],
    ['', '1:0: Syntax error: mismatched input'],
    ["'é' + é", "1:7: Syntax error: token recognition error at: 'é'"],
  ])('rejects %j', (source, expectedError) => {
    expect(getParseError(source)).toContain(expectedError)
  })

  it('positions the caret by code point', () => {
    expect(getParseError("'😀' + ;").split('\n').slice(0, 3)).toEqual([
      "ERROR: <input>:1:7: Syntax error: token recognition error at: ';'",
      " | '😀' + ;",
      ' | .．....^',
    ])
  })
})
