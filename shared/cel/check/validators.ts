import { childrenOf, type Expr } from '../syntax/ast.ts'
import type { Issue } from '../syntax/issue.ts'
import { compilePattern } from '../values/patterns.ts'
import { parseDuration, parseTimestamp } from '../values/time.ts'
import { CelError, ServerPanic } from '../values/value.ts'
import { formatType, isSameType, type Type, types, unwrapOptionalType } from './types.ts'

export interface ValidateOptions {
  /** Validates duration, timestamp and regex literals, as Kubernetes does since 1.29. */
  readonly checkLiterals: boolean
}

/**
 * Runs after type checking. Rejects invalid literals, and list or map literals with mixed types except in
 * `format` arguments.
 */
export function validate(
  expr: Expr,
  nodeTypes: ReadonlyMap<number, Type>,
  { checkLiterals }: ValidateOptions,
): readonly Issue[] {
  const nodes: CollectedNodes = { calls: [], lists: [], maps: [] }
  collectNodes(expr, false, nodes)
  const getType = (node: Expr): Type => nodeTypes.get(node.id) ?? types.error
  const literalIssues = [
    ...checkLiteralArguments(nodes.calls, 'duration', isDuration),
    ...checkLiteralArguments(nodes.calls, 'timestamp', isTimestamp),
    ...checkLiteralArguments(nodes.calls, 'matches', isValidRegex),
  ]
  return [
    ...(checkLiterals ? literalIssues : []),
    ...nodes.lists.flatMap(list => validateList(list, getType)),
    ...nodes.maps.flatMap(map => validateMap(map, getType)),
  ]
}

type Call = Expr & { readonly kind: 'call' }
type ListLiteral = Expr & { readonly kind: 'list' }
type MapLiteral = Expr & { readonly kind: 'map' }

interface CollectedNodes {
  readonly calls: Call[]
  readonly lists: ListLiteral[]
  readonly maps: MapLiteral[]
}

function collectNodes(expr: Expr, isInFormatCall: boolean, nodes: CollectedNodes): void {
  if (expr.kind === 'call') nodes.calls.push(expr)
  if (expr.kind === 'list' && !isInFormatCall) nodes.lists.push(expr)
  if (expr.kind === 'map' && !isInFormatCall) nodes.maps.push(expr)
  const allowsMixedTypes = isInFormatCall || (expr.kind === 'call' && expr.name === 'format')
  for (const child of childrenOf(expr)) collectNodes(child, allowsMixedTypes, nodes)
}

function checkLiteralArguments(
  calls: readonly Call[],
  name: string,
  isValid: (literal: Expr & { kind: 'literal' }) => boolean,
): readonly Issue[] {
  return calls.flatMap(({ name: callee, args: [argument] }) =>
    callee === name && argument?.kind === 'literal' && !isValid(argument)
      ? [{ message: `invalid ${name} argument`, offset: argument.offset }]
      : [],
  )
}

type Literal = Expr & { kind: 'literal' }

const isDuration = ({ literal }: Literal): boolean =>
  literal.type === 'string' && parseDuration(literal.value) !== null

/** An integer is in Unix seconds and must fall within the years 1 to 9999. */
function isTimestamp({ literal }: Literal): boolean {
  if (literal.type === 'int') return literal.value >= -62_135_596_800n && literal.value <= 253_402_300_799n
  if (literal.type !== 'string') return false
  const parsed = parseTimestamp(literal.value)
  return parsed !== null && !(parsed instanceof CelError)
}

/** Like cel-go, checks the first argument even in `matches(text, pattern)`, where it is not the pattern. */
const isValidRegex = ({ literal }: Literal): boolean =>
  literal.type !== 'string' || !(compilePattern(literal.value) instanceof CelError)

function validateList({ elements, optional }: ListLiteral, getType: (node: Expr) => Type): readonly Issue[] {
  let expected: Type | null = null
  for (const [index, element] of elements.entries()) {
    const type = getType(element)
    const actual: Type = optional.includes(index) ? unwrapOptional(type) : type
    if (expected === null) expected = actual
    else if (!isSameType(expected, actual)) return [typeMismatch(element.offset, expected, actual)]
  }
  return []
}

function validateMap({ entries }: MapLiteral, getType: (node: Expr) => Type): readonly Issue[] {
  let expected: readonly [key: Type, value: Type] | null = null
  const issues: Issue[] = []
  for (const { key, value, optional } of entries) {
    const type = getType(value)
    const actual = [getType(key), optional ? unwrapOptional(type) : type] as const
    if (expected === null) {
      expected = actual
      continue
    }
    if (!isSameType(expected[0], actual[0])) issues.push(typeMismatch(key.offset, expected[0], actual[0]))
    if (!isSameType(expected[1], actual[1])) issues.push(typeMismatch(value.offset, expected[1], actual[1]))
  }
  return issues
}

/** @throws ServerPanic if the type is not known to be optional, as the API server panics too. */
function unwrapOptional(type: Type): Type {
  const inner = unwrapOptionalType(type)
  if (inner === null) throw new ServerPanic('runtime error: index out of range [0] with length 0')
  return inner
}

const typeMismatch = (offset: number, expected: Type, actual: Type): Issue => ({
  message: `expected type '${formatType(expected)}' but found '${formatType(actual)}'`,
  offset,
})
