type Operand = { readonly path: JsonPath } | { readonly literal: unknown }

interface Filter {
  readonly type: 'filter'
  readonly left: Operand
  /** Absent when the filter only tests that a field exists. */
  readonly comparison?: { readonly operator: string; readonly right: Operand }
}

type Step =
  | { readonly type: 'field'; readonly name: string }
  | { readonly type: 'index'; readonly index: number }
  | {
      readonly type: 'slice'
      readonly start: number
      readonly end: number | undefined
      readonly stride: number
    }
  | { readonly type: 'all' }
  | { readonly type: 'descendants' }
  | { readonly type: 'union'; readonly paths: readonly JsonPath[] }
  /** `['a.b']`: kubectl reads this as the path `.a.b`. A key with that exact name is accepted too. */
  | { readonly type: 'quoted'; readonly name: string; readonly path: JsonPath }
  | Filter

export type JsonPath = readonly Step[]

/** Thrown if a path cannot be applied to the data, such as for an out-of-range index. */
export class JsonPathError extends Error {}

/** Paths also come from CRDs, so their size and the work they cause are limited. */
const maxLength = 2000
const maxColumnResults = 100_000
const maxResults = 20_000_000

/** Matches a string literal in single or double quotes. */
export const quotedPattern: string = String.raw`"(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*'`
const stepPattern = [
  String.raw`\.\.(?!\.)`,
  String.raw`\.?(?<name>(?:\\.|[^\s.,[\]\\{}()@$"'])+)`,
  String.raw`\[\?\((?<filter>(?:${quotedPattern}|[^)"'])*)\)\]`,
  String.raw`\[(?<subscript>(?:${quotedPattern}|[^\]"'])*)\]`,
  String.raw`\.(?=\[|$)|[\s@$]`,
].join('|')

/** Parses one expression in the Kubernetes dialect of JSONPath, with or without braces. Null if invalid. */
export function parseJsonPath(text: string): JsonPath | null {
  if (text.length > maxLength) return null
  const source = text.trim().replace(/^\{(.*)\}$/, '$1')
  const pattern = new RegExp(stepPattern, 'y')
  const steps: (Step | null)[] = []
  while (pattern.lastIndex < source.length) {
    const match = pattern.exec(source)
    if (match === null) return null
    steps.push(...parseSteps(match))
  }
  return steps.every(step => step !== null) ? steps : null
}

function parseSteps(match: RegExpExecArray): readonly (Step | null)[] {
  const { name, filter, subscript } = match.groups ?? {}
  if (match[0] === '..') return [{ type: 'descendants' }]
  if (name === '*') return [{ type: 'all' }]
  if (name !== undefined) return [{ type: 'field', name: name.replaceAll('\\', '') }]
  if (filter !== undefined) return [parseFilter(filter)]
  if (subscript === undefined) return []
  const parts = subscript.split(',').map(part => parseSubscript(part.trim()))
  return [parts.every(part => part !== null) ? { type: 'union', paths: parts.map(part => [part]) } : null]
}

function parseSubscript(text: string): Step | null {
  if (text === '*') return { type: 'all' }
  if (/^(-?\d+)?$/.test(text)) return { type: 'index', index: Number(text) }
  const name = /^(['"])(.*)\1$/.exec(text)?.[2]
  if (name !== undefined)
    return { type: 'quoted', name, path: parseJsonPath(name) ?? [{ type: 'field', name }] }
  const [slice, start = 0, end, step = 1] = /^(-?\d+)?:(-?\d+)?(?::([1-9]\d*)?)?$/.exec(text) ?? []
  if (slice === undefined) return null
  return {
    type: 'slice',
    start: Number(start),
    end: end === undefined ? end : Number(end),
    stride: Number(step),
  }
}

function parseFilter(text: string): Filter | null {
  const [, leftText = '', operator, rightText = ''] = /^([^!<>=]+)(?:([!=]=|[<>]=?)(.+))?$/.exec(text) ?? []
  const left = parseOperand(leftText.trim())
  if (left === null) return null
  if (operator === undefined) return { type: 'filter', left }
  const right = parseOperand(rightText.trim())
  return right && { type: 'filter', left, comparison: { operator, right } }
}

function parseOperand(text: string): Operand | null {
  if (text === 'true' || text === 'false') return { literal: text === 'true' }
  if (/^[+-]?\d+$/.test(text)) return { literal: BigInt(text) }
  if (/^[+-]?\d+\.\d*$/.test(text)) return { literal: Number(text) }
  const literal = unquote(text)
  if (literal !== null) return { literal }
  const path = /^[@$.]/.test(text) ? parseJsonPath(text) : null
  return path && { path }
}

const escapes: Readonly<Record<string, string>> = {
  n: '\n',
  t: '\t',
  r: '\r',
  a: '\x07',
  b: '\b',
  f: '\f',
  v: '\v',
}

/** The value of a string literal with Go's escapes, or null if the text is not one. */
export function unquote(text: string): string | null {
  if (!new RegExp(`^(?:${quotedPattern})$`).test(text)) return null
  return text.slice(1, -1).replace(/\\(x[\da-fA-F]{2}|u[\da-fA-F]{4}|[0-7]{3}|.)/g, (_, code: string) => {
    if (code.length === 1) return escapes[code] ?? code
    return String.fromCharCode(
      /^\d/.test(code) ? Number.parseInt(code, 8) : Number.parseInt(code.slice(1), 16),
    )
  })
}

/** All values at a path. Missing fields are skipped. @throws JsonPathError */
export function findAll(path: JsonPath, root: unknown): readonly unknown[] {
  return new Evaluator(maxResults).run(path, [root])
}

/** Returns the first match for a printer column, or undefined on no match or an evaluation error. */
export function findFirst(path: JsonPath, root: unknown): unknown {
  try {
    return new Evaluator(maxColumnResults).run(path, [root])[0]
  } catch (error) {
    if (error instanceof JsonPathError) return undefined
    throw error
  }
}

class Evaluator {
  #remainingResults: number

  constructor(limit: number) {
    this.#remainingResults = limit
  }

  run(path: JsonPath, roots: readonly unknown[]): readonly unknown[] {
    let values = roots
    for (const step of path) {
      const inputs = values
      values =
        step.type === 'union'
          ? step.paths.flatMap(part => this.run(part, inputs))
          : inputs.flatMap(value => this.#countResults(this.#apply(step, value)))
    }
    return values
  }

  #countResults(values: readonly unknown[]): readonly unknown[] {
    this.#remainingResults -= values.length + 1
    if (this.#remainingResults < 0) throw new JsonPathError('the expression matches too many values')
    return values
  }

  #apply(step: Exclude<Step, { type: 'union' }>, value: unknown): readonly unknown[] {
    if (typeof value !== 'object' || value === null) return []
    switch (step.type) {
      case 'field':
        return fieldOf(value, step.name)
      case 'quoted':
        return Object.hasOwn(value, step.name) ? fieldOf(value, step.name) : this.run(step.path, [value])
      case 'index':
        return [requireList(value, step.index).at(step.index)]
      case 'slice':
        return requireList(value)
          .slice(step.start, step.end)
          .filter((_, index) => index % step.stride === 0)
      case 'all':
        return Object.values(value)
      case 'descendants':
        return [value, ...Object.values(value).flatMap(child => this.#apply(step, child))]
      case 'filter':
        return requireList(value).filter(item => this.#matchesFilter(step, item))
    }
  }

  #matchesFilter({ left, comparison }: Filter, item: unknown): boolean {
    const read = (operand: Operand) =>
      'path' in operand ? this.run(operand.path, [item]) : [operand.literal]
    const leftValues = read(left)
    if (comparison === undefined) return leftValues.length > 0
    const rightValues = read(comparison.right)
    if (leftValues.length === 0 || rightValues.length === 0) return false
    if (leftValues.length > 1 || rightValues.length > 1)
      throw new JsonPathError('a filter can compare only single values')
    return compare(leftValues[0], comparison.operator, rightValues[0])
  }
}

function fieldOf(value: object, name: string): readonly unknown[] {
  return !Array.isArray(value) && Object.hasOwn(value, name) ? [Reflect.get(value, name)] : []
}

/** @param index must exist in the list, if given */
function requireList(value: object, index?: number): readonly unknown[] {
  if (!Array.isArray(value)) throw new JsonPathError('only a list can be indexed or filtered')
  if (index !== undefined && (index >= value.length || index < -value.length))
    throw new JsonPathError(`array index out of bounds: index ${index}, length ${value.length}`)
  return value
}

function compare(left: unknown, operator: string, right: unknown): boolean {
  const [leftType, rightType] = [left, right].map(value =>
    typeof value === 'bigint' ? 'number' : typeof value,
  )
  if (leftType !== rightType || leftType === 'object')
    throw new JsonPathError(`cannot compare ${leftType} with ${rightType}`)
  const [a, b] = [left as string | number, right as string | number]
  if (a < b) return ['<', '<=', '!='].includes(operator)
  if (a > b) return ['>', '>=', '!='].includes(operator)
  return ['==', '<=', '>='].includes(operator)
}
