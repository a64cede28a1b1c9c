import { runtimeTypeName, type Type, types } from '../check/types.ts'
import { childrenOf, type Expr } from '../syntax/ast.ts'
import type { Issue } from '../syntax/issue.ts'
import { CelError } from '../values/value.ts'
import { type Clause, clauseTypeErrors, tokenizeFormat } from './formatTemplate.ts'

type NodeTypes = ReadonlyMap<number, Type>

/** Checks `format` calls at compile time if both the format string and the list are literals. */
export function validateFormatCalls(expr: Expr, nodeTypes: NodeTypes): readonly Issue[] {
  const childIssues = childrenOf(expr).flatMap(child => validateFormatCalls(child, nodeTypes))
  if (expr.kind !== 'call' || expr.name !== 'format') return childIssues
  const [list] = expr.args
  const template = expr.target
  if (template?.kind !== 'literal' || template.literal.type !== 'string' || list?.kind !== 'list')
    return childIssues
  const issue = validateCall(template.literal.value, list.elements, expr.offset, nodeTypes)
  return issue === null ? childIssues : [issue, ...childIssues]
}

function validateCall(
  template: string,
  elements: readonly Expr[],
  offset: number,
  nodeTypes: NodeTypes,
): Issue | null {
  let clauseCount = 0
  for (const part of tokenizeFormat(template, elements.length, 'compile')) {
    if (part instanceof CelError) return { message: part.message, offset }
    if (typeof part === 'string') continue
    clauseCount += 1
    const element = elements[part.index]
    const mismatch = element === undefined ? null : findMismatch(part.clause, element, nodeTypes)
    if (mismatch === null) continue
    const actual = runtimeTypeName(nodeTypes.get(mismatch.id) ?? types.error)
    return {
      message: `error during formatting: ${clauseTypeErrors[part.clause.verb]}, was given ${actual}`,
      offset: mismatch.offset,
    }
  }
  if (elements.length <= clauseCount) return null
  return {
    message: `too many arguments supplied to string.format (expected ${clauseCount}, got ${elements.length})`,
    offset,
  }
}

const printableKinds = new Set<Type['kind']>([
  ...(['list', 'map', 'int', 'uint', 'double', 'bool', 'string'] as const),
  ...(['timestamp', 'bytes', 'duration', 'type', 'null'] as const),
])

const acceptedKinds: Readonly<Record<Clause['verb'], ReadonlySet<Type['kind']>>> = {
  s: printableKinds,
  d: new Set(['int', 'uint']),
  // Strings such as "NaN" and "Infinity" are accepted.
  f: new Set(['double', 'string']),
  e: new Set(['double', 'string']),
  b: new Set(['bool', 'int', 'uint']),
  x: new Set(['int', 'uint', 'string', 'bytes']),
  X: new Set(['int', 'uint', 'string', 'bytes']),
  o: new Set(['int', 'uint']),
}

/** Returns the first subexpression whose type the clause does not accept, or null. */
function findMismatch({ verb }: Clause, expr: Expr, nodeTypes: NodeTypes): Expr | null {
  const type = nodeTypes.get(expr.id) ?? types.error
  if (type.kind !== 'dyn' && !acceptedKinds[verb].has(type.kind)) return expr
  if (verb !== 's') return null
  for (const element of literalElements(expr)) {
    const mismatch = findMismatch({ verb, precision: null }, element, nodeTypes)
    if (mismatch !== null) return mismatch
  }
  return null
}

const literalElements = (expr: Expr): readonly Expr[] =>
  expr.kind === 'list' || expr.kind === 'map' ? childrenOf(expr) : []
