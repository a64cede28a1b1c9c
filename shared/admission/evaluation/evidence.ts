import type { ObjectPath } from '#shared/apiserver/request/types.ts'
import { childrenOf, type Expr, MapValue, type NodeObservation } from '#shared/cel/index.ts'
import type { DeclaredVariables } from '#shared/cel/kubernetes/index.ts'
import { at, textAt } from '#shared/kube/index.ts'

/** A field path. Computed keys are replaced by null, because they may contain Secret data. */
type Path = readonly (string | number | null)[]
/** Maps each variable in scope to the field paths it refers to. */
type Scope = ReadonlyMap<string, readonly Path[]>

const maxPaths = 8
/** Variables can refer to each other, so the work is bounded. */
const maxVisits = 5000
const rootScope: Scope = new Map([['object', [[]]]])

interface Evaluation {
  readonly object: unknown
  readonly variables: DeclaredVariables
  readonly trace: ReadonlyMap<number, NodeObservation>
}

/** The fields of `object` that the given operands of an evaluated expression read. A field may not exist. */
export function findAccessedFields(
  root: Expr,
  operands: readonly Expr[],
  evaluation: Evaluation,
): readonly ObjectPath[] {
  const paths = new FieldFinder(evaluation)
    .find(root, new Set(operands), rootScope)
    .map(path => (path.includes(null) ? path.slice(0, path.indexOf(null)) : path) as ObjectPath)
  const unique = [...new Map(paths.map(path => [JSON.stringify(path), path])).values()].slice(0, maxPaths)
  const isAncestor = (path: ObjectPath): boolean =>
    unique.some(other => other.length > path.length && path.every((key, index) => other[index] === key))
  return unique.filter(path => path.length > 0 && !isAncestor(path))
}

class FieldFinder {
  readonly #evaluation: Evaluation
  #visits = 0

  constructor(evaluation: Evaluation) {
    this.#evaluation = evaluation
  }

  find(expr: Expr, operands: ReadonlySet<Expr>, scope: Scope): readonly Path[] {
    if (operands.has(expr)) return this.#findAccesses(expr, scope)
    if (expr.kind !== 'comprehension')
      return childrenOf(expr).flatMap(child => this.find(child, operands, scope))
    const loopScope = new Map(scope)
      .set(expr.variable, [])
      .set(expr.secondVariable ?? expr.variable, this.#getElementPaths(expr, scope))
    return [...this.find(expr.range, operands, scope), ...this.find(expr.step, operands, loopScope)]
  }

  /** Every field that an expression reads. */
  #findAccesses(expr: Expr, scope: Scope): readonly Path[] {
    const directPaths = this.#resolvePaths(expr, scope)
    if (directPaths.length > 0 || this.#visits > maxVisits) return directPaths
    const variable = this.#findVariable(expr)
    if (variable !== undefined) return this.#findAccesses(variable, rootScope)
    const children = expr.kind === 'comprehension' ? [expr.range] : childrenOf(expr)
    return children.flatMap(child => this.#findAccesses(child, scope))
  }

  /** The fields that the value of an expression comes from. A concatenation has several. */
  #resolvePaths(expr: Expr, scope: Scope): readonly Path[] {
    if (++this.#visits > maxVisits) return []
    const variable = this.#findVariable(expr)
    if (variable !== undefined) return this.#resolvePaths(variable, rootScope)
    const collectPaths = (...operands: readonly (Expr | null | undefined)[]): readonly Path[] =>
      operands.flatMap(operand => (operand ? this.#resolvePaths(operand, scope) : [])).slice(0, maxPaths)
    if (expr.kind === 'ident') return scope.get(expr.name) ?? []
    if (expr.kind === 'select') return collectPaths(expr.operand).map(path => [...path, expr.field])
    if (expr.kind === 'comprehension') return expr.macro === 'filter' ? collectPaths(expr.range) : []
    if (expr.kind !== 'call') return []
    const [first, second, third] = expr.args
    switch (expr.name) {
      case '_[_]':
      case '_[?_]':
      case '_?._':
        return collectPaths(first).map(path => [
          ...path,
          second?.kind === 'ident' ? getLoopKey(path, collectPaths(second)) : getLiteralKey(second),
        ])
      case '_+_':
        return collectPaths(first, second)
      case '_?_:_':
        return collectPaths(second, third)
      case 'orValue':
      case 'value':
        return collectPaths(expr.target)
      default:
        return []
    }
  }

  #findVariable(expr: Expr): Expr | undefined {
    const isVariable =
      expr.kind === 'select' && expr.operand.kind === 'ident' && expr.operand.name === 'variables'
    return isVariable ? this.#evaluation.variables.find(expr.field)?.expr : undefined
  }

  /**
   * Returns the paths of the element at which a macro such as `all` stopped. If the list is computed (e.g.
   * filtered), the element is looked up in the original list by its `name`.
   */
  #getElementPaths(macro: Expr & { kind: 'comprehension' }, scope: Scope): readonly Path[] {
    const { object, trace } = this.#evaluation
    const element = trace.get(macro.id)?.element
    if (element === undefined) return []
    const rangePaths = this.#resolvePaths(macro.range, scope)
    const { key, value } = element
    if (typeof key === 'string') return rangePaths.map(range => [...range, key])
    const name = value instanceof MapValue ? value.get('name') : undefined
    const isDirect = macro.range.kind === 'select' && this.#findVariable(macro.range) === undefined
    return rangePaths.flatMap((range): readonly Path[] => {
      if (isDirect) return [[...range, Number(key)]]
      const list = valueAtPath(object, range)
      if (!Array.isArray(list)) return []
      if (typeof name !== 'string') return [[...range, null]]
      const index = list.findIndex(item => textAt(item, 'name') === name)
      return index < 0 ? [] : [[...range, index]]
    })
  }
}

function getLiteralKey(expr: Expr | undefined): string | number | null {
  if (expr?.kind !== 'literal') return null
  const { literal } = expr
  if (literal.type === 'string') return literal.value
  return literal.type === 'int' ? Number(literal.value) : null
}

/** The key in `map[key]`, where `key` is the variable of a macro over the same map. */
function getLoopKey(mapPath: Path, [element = []]: readonly Path[]): string | number | null {
  const isEntry =
    element.length === mapPath.length + 1 && mapPath.every((key, index) => element[index] === key)
  return isEntry ? (element.at(-1) ?? null) : null
}

function valueAtPath(object: unknown, path: Path): unknown {
  return path.reduce<unknown>(
    (value, key) => (Array.isArray(value) ? value[Number(key ?? -1)] : at(value, String(key))),
    object,
  )
}
