import { type CompiledExpression, childrenOf, type Expr } from '#shared/cel/index.ts'
import { unescapeName } from '#shared/cel/kubernetes/index.ts'
import { at, type Fields, fieldsOf, isMapping, numberAt, numberOf, stringsOf } from '#shared/kube/index.ts'

/**
 * The API server's static cost estimate for a CRD validation rule. Functions and sizes that are not modeled
 * here count as the minimum, so the result never exceeds the API server's estimate.
 */

const maxRequestBytes = 3 * 1024 * 1024

const minScalarBytes: Readonly<Record<string, number>> = { boolean: 4, integer: 1, number: 1 }
const minFormatBytes: Readonly<Record<string, number>> = { duration: 3, date: 12, 'date-time': 21 }
const isIntOrString = (schema: Fields): boolean => schema['x-kubernetes-int-or-string'] === true

function hasCelType(schema: Fields): boolean {
  const element = schema.items ?? schema.additionalProperties
  return isIntOrString(schema) || (schema.type !== undefined && (!isMapping(element) || hasCelType(element)))
}

/** The length of the shortest JSON value that a schema accepts, including quotes, brackets and separators. */
function minBytes(schema: Fields): number {
  if (isIntOrString(schema)) return 1
  if (schema.type === 'string') return numberAt(minFormatBytes, String(schema.format)) ?? 2
  if (schema.type !== 'object') return numberAt(minScalarBytes, String(schema.type)) ?? 2
  return [...new Set(stringsOf(schema.required))].reduce((sum, name) => {
    const property = at(schema.properties, name)
    return isMapping(property) && property.default === undefined && hasCelType(property)
      ? sum + name.length + minBytes(property) + 4
      : sum
  }, 2)
}

/** How many values of a schema fit in one request. */
export const maxOccurrences = (schema: Fields): number => Math.floor(maxRequestBytes / (minBytes(schema) + 1))

/** The maximum length of a list or map, or of a string in bytes (up to 4 per character). */
function maxSize(schema: Fields): number {
  const maxElements = (element: unknown, overhead: number): number =>
    Math.floor((maxRequestBytes - 2) / (minBytes(fieldsOf(element)) + overhead))
  if (schema.type === 'array') return numberOf(schema.maxItems) ?? maxElements(schema.items, 1)
  if (isMapping(schema.additionalProperties))
    return numberOf(schema.maxProperties) ?? maxElements(schema.additionalProperties, 6)
  if ((schema.type !== 'string' && !isIntOrString(schema)) || at(minFormatBytes, String(schema.format)))
    return 0
  const length = numberOf(schema.maxLength)
  if (length !== null) return schema.format === 'byte' ? length : length * 4
  const values = stringsOf(schema.enum)
  return values.length > 0
    ? values.reduce((max, value) => Math.max(max, value.length), 0)
    : maxRequestBytes - 2
}

interface Estimate {
  readonly cost: number
  readonly size: number
  /** Set if the value is a part of the validated object. */
  readonly schema?: Fields
}

type Scope = ReadonlyMap<string, unknown>
const accumulator = Symbol('accumulator')

const toEstimate = (cost: number, schema: unknown): Estimate =>
  isMapping(schema) ? { cost, size: Math.max(0, maxSize(schema)), schema } : { cost, size: 0 }

const totalCost = (estimates: readonly Estimate[]): number =>
  estimates.reduce((sum, { cost }) => sum + cost, 0)
const scanCost = (size: number): number => Math.ceil(size * 0.1)

/** The cost of a call without its operands, and the size of its result. Cost factors are the API server's. */
function callCost(
  name: string,
  sizes: readonly number[],
  kinds: readonly string[],
  itemSize: number,
): readonly [number, number?] {
  const [first = 0, second = 0, third = 0] = sizes
  const isText = kinds[0] === 'string' || kinds[0] === 'bytes'
  if (/^_(&&|\|\|)_$/.test(name)) return [0]
  if (/^_[=!]=_$/.test(name) || (isText && /^_[<>]=?_$/.test(name)))
    return [scanCost(Math.min(first, second))]
  if (name === '_+_' && (isText || kinds[0] === 'list'))
    return [isText ? scanCost(first + second) : 1, first + second]
  if (name === '@in') return [kinds[1] === 'list' ? second : kinds[1] === 'map' ? 1 : 0]
  if (/^\.(matches|find|findAll)$/.test(name))
    return [scanCost(first + 1) * Math.ceil(second * 0.25), name === '.matches' ? 1 : first]
  if (/^\.(startsWith|endsWith)$/.test(name)) return [scanCost(second)]
  if (name === '.contains' && isText) return [scanCost(first) * scanCost(second)]
  if (/^\.(lowerAscii|upperAscii|substring|trim)$/.test(name)) return [scanCost(first), first]
  if (name === '.split') return [Math.ceil(first * 0.2), sizes.length === 2 ? first : 0]
  if (/^(url|ip|cidr|isIP|isCIDR|quantity|isQuantity|semver|isSemver|\.format)$/.test(name))
    return [scanCost(first)]
  if (name === '.replace')
    return [scanCost(first * 2), third > second && second > 0 ? Math.ceil(first / second) * third : first]
  if (/^\.(isSorted|sum|max|min|indexOf|lastIndexOf)$/.test(name))
    return [kinds[0] === 'list' ? first * (1 + scanCost(itemSize)) : scanCost(first)]
  if (name === '.join') {
    const size = first * itemSize + Math.max(0, first - 1) * second
    return [scanCost(size), size]
  }
  if (name.startsWith('sets.')) return [1 + first * second * (name === 'sets.equivalent' ? 2 : 1)]
  if (name === '.distinct' || name === '.sort') return [11 + 2 * first ** 2, first]
  if (name === '.validate') return [scanCost(second) * 32]
  if (name === 'string' && (kinds[0] === 'bytes' || kinds[0] === 'dyn')) return [scanCost(first), first]
  if (name === 'bytes' && kinds[0] === 'string') return [scanCost(first), first * 4]
  return name === 'dyn' ? [1, first] : [1]
}

/** The API server assumes the largest size for the results of these functions. */
const unboundedResults =
  /^string$|^\.(format|orValue|value|charAt|get(Scheme|Host|Hostname|Port|EscapedPath))$/
/** Later releases may have bounds, so none of those sizes is assumed for them. */
const unboundedUntilMinor = 36
const scalarKinds = ['bool', 'int', 'uint', 'double', 'duration', 'timestamp']

export function estimateCost({ checked }: CompiledExpression, schema: Fields, minor: number): number {
  if (checked === undefined) return 0
  const kindOf = (expr: Expr): string => checked.types.get(expr.id)?.kind ?? 'dyn'

  function estimateCall(expr: Extract<Expr, { kind: 'call' }>, scope: Scope): Estimate {
    const reference = checked?.references.get(expr.id)
    const qualifiedName = reference?.type === 'function' ? reference.name : expr.name
    const isMember = expr.target !== null && qualifiedName === expr.name
    const operands = isMember ? childrenOf(expr) : expr.args
    const estimates = operands.map(operand => estimate(operand, scope))
    const [first, second, third] = estimates
    if (expr.name === '_?_:_' && first && second && third)
      return { cost: first.cost + Math.max(second.cost, third.cost), size: Math.max(second.size, third.size) }
    if (expr.name === '_[_]')
      return toEstimate(totalCost(estimates) + 1, first?.schema?.items ?? first?.schema?.additionalProperties)
    const name = isMember ? `.${expr.name}` : qualifiedName
    const [cost, size] = callCost(
      name,
      estimates.map(part => part.size),
      operands.map(kindOf),
      at(first?.schema?.items, 'type') === 'string' ? maxSize(fieldsOf(first?.schema?.items)) : 0,
    )
    const unknownSize = minor <= unboundedUntilMinor && unboundedResults.test(name) ? 2 ** 64 : 0
    return {
      cost: totalCost(estimates) + cost,
      size: size ?? (scalarKinds.includes(kindOf(expr)) ? 1 : unknownSize),
    }
  }

  function estimateLoop(expr: Extract<Expr, { kind: 'comprehension' }>, scope: Scope): Estimate {
    const range = estimate(expr.range, scope)
    const outer = new Map(scope).set(expr.accumulator, accumulator)
    // The API server gives the items of a computed list the size of `self`.
    const isComputed =
      ['list', 'comprehension'].includes(expr.range.kind) || at(expr.range, 'name') === 'split'
    const item = isComputed && minor <= unboundedUntilMinor ? schema : range.schema?.items
    const inner = new Map(outer).set(expr.variable, expr.secondVariable === null ? item : null)
    if (expr.secondVariable !== null)
      inner.set(expr.secondVariable, range.schema?.items ?? range.schema?.additionalProperties)
    const fixedCost = totalCost([range, estimate(expr.initial, scope), estimate(expr.result, outer)])
    const iterationCost = totalCost([estimate(expr.condition, inner), estimate(expr.step, inner)])
    return {
      cost: fixedCost + range.size * iterationCost,
      size: expr.initial.kind === 'list' ? range.size : 0,
    }
  }

  function estimate(expr: Expr, scope: Scope): Estimate {
    switch (expr.kind) {
      case 'literal':
        return { cost: 0, size: expr.literal.type === 'string' ? [...expr.literal.value].length : 1 }
      case 'ident':
        if (scope.get(expr.name) === accumulator) return { cost: 1, size: Number(kindOf(expr) === 'int') }
        return toEstimate(Number(scope.has(expr.name)), scope.get(expr.name))
      case 'select': {
        const { cost, schema: parent } = estimate(expr.operand, scope)
        if (expr.testOnly) return { cost, size: 1 }
        const isField = ['struct', 'map'].includes(kindOf(expr.operand))
        return toEstimate(
          cost + Number(isField),
          at(parent?.properties, unescapeName(expr.field) ?? expr.field),
        )
      }
      case 'call':
        return estimateCall(expr, scope)
      case 'comprehension':
        return estimateLoop(expr, scope)
      default: {
        const cost = totalCost(childrenOf(expr).map(child => estimate(child, scope)))
        return expr.kind === 'list'
          ? { cost: cost + 10, size: expr.elements.length }
          : { cost: cost + 30, size: 0 }
      }
    }
  }

  return estimate(checked.expr, new Map(['self', 'oldSelf'].map(name => [name, schema]))).cost
}
