import { runtimeTypeName, type Type, types } from '../check/types.ts'
import { childrenOf, type Expr } from '../syntax/ast.ts'
import type { Issue } from '../syntax/issue.ts'
import { CelError } from '../values/value.ts'
import { type Clause, clauseTypeErrors, readTemplate } from './formatTemplate.ts'

type TypeOf = ReadonlyMap<number, Type>

/** Checks `format` calls at compile time if both the format string and the list are literals. */
export function validateFormatCalls(expr: Expr, typeOf: TypeOf): readonly Issue[] {
  const childIssues = childrenOf(expr).flatMap(child => validateFormatCalls(child, typeOf))
  if (expr.kind !== 'call' || expr.name !== 'format') return childIssues
  const [list] = expr.args
  const template = expr.target
  if (template?.kind !== 'literal' || template.literal.type !== 'string' || list?.kind !== 'list')
    return childIssues
  const issue = callIssue(template.literal.value, list.elements, expr.at, typeOf)
  return issue === null ? childIssues : [issue, ...childIssues]
}

function callIssue(template: string, elements: readonly Expr[], at: number, typeOf: TypeOf): Issue | null {
  let used = 0
  for (const part of readTemplate(template, elements.length, 'compile')) {
    if (part instanceof CelError) return { message: part.message, at }
    if (typeof part === 'string') continue
    used += 1
    const element = elements[part.index]
    const mismatch = element === undefined ? null : findMismatch(part.clause, element, typeOf)
    if (mismatch === null) continue
    const actual = runtimeTypeName(typeOf.get(mismatch.id) ?? types.error)
    return {
      message: `error during formatting: ${clauseTypeErrors[part.clause.verb]}, was given ${actual}`,
      at: mismatch.at,
    }
  }
  if (elements.length <= used) return null
  return {
    message: `too many arguments supplied to string.format (expected ${used}, got ${elements.length})`,
    at,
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
function findMismatch({ verb }: Clause, expr: Expr, typeOf: TypeOf): Expr | null {
  const type = typeOf.get(expr.id) ?? types.error
  if (type.kind !== 'dyn' && !acceptedKinds[verb].has(type.kind)) return expr
  if (verb !== 's') return null
  for (const part of literalElements(expr)) {
    const mismatch = findMismatch({ verb, precision: null }, part, typeOf)
    if (mismatch !== null) return mismatch
  }
  return null
}

const literalElements = (expr: Expr): readonly Expr[] =>
  expr.kind === 'list' || expr.kind === 'map' ? childrenOf(expr) : []
