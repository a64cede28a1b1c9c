import { measureCommonEnds } from '#shared/diff/index.ts'
import { isMapping, isNumeric } from '#shared/kube/index.ts'
import { pluralize, truncate } from '#shared/text/index.ts'
import { getPatternError, matchesPattern } from './patterns.ts'
import type { ProblemList } from './problems.ts'
import type { FieldSchema } from './schema.ts'
import type { ListNode, MapEntry, MapNode, ScalarNode, TreeNode } from './tree.ts'

/** Bounds the work, since aliases can cause nodes to be visited repeatedly. */
const maxNodes = 1_000_000
/** Patterns are not checked against longer strings. */
const maxPatternInputLength = 100_000

/** Validates a document's nodes against a schema. A partial document may omit required fields. */
export class SchemaChecker {
  readonly #problems: ProblemList

  readonly #isPartial: boolean
  #remainingNodes = maxNodes

  constructor(problems: ProblemList, isPartial: boolean) {
    this.#problems = problems
    this.#isPartial = isPartial
  }

  /** @param alias the alias that led to `node`; problems are reported there instead */
  check(node: TreeNode | null, schema: FieldSchema, name: string, alias: TreeNode | null = null): void {
    if (node === null || this.#problems.isFull || this.#remainingNodes-- <= 0) return
    const errorNode = alias ?? node
    if (node.type === 'alias') this.check(node.target, schema, name, errorNode)
    else if (node.type === 'map') this.#checkMap(node, schema, name, errorNode)
    else if (node.type === 'list') this.#checkList(node, schema, name, errorNode)
    else this.#checkScalar(node, schema, name, errorNode)
  }

  #checkMap(node: MapNode, schema: FieldSchema, name: string, errorNode: TreeNode): void {
    if (this.#reportTypeMismatch(['object'], 'a mapping', schema, name, errorNode)) return
    const alias = errorNode === node ? null : errorNode
    for (const entry of node.entries) {
      if (entry.isMerge || entry.name === null) continue
      const childSchema = schema.field(entry.name)
      if (childSchema !== null) this.check(entry.value, childSchema, entry.name, alias)
      else if (!schema.allowsUnknownFields && entry.name !== '')
        this.#reportUnknownField(entry, schema, alias)
    }
    if (this.#isPartial || node.entries.some(entry => entry.isMerge)) return
    for (const requiredName of schema.required)
      if (!node.entries.some(entry => entry.name === requiredName))
        this.#problems.add(
          'warning',
          `${name === '' ? 'The object' : name} is missing the required field ${requiredName}.`,
          getErrorRange(node, errorNode),
        )
  }

  #reportUnknownField(entry: MapEntry, schema: FieldSchema, alias: TreeNode | null): void {
    const suggestion = schema.propertyNames.find(field => isLikelyTypo(field, entry.name ?? ''))
    const hint = suggestion === undefined ? '' : ` Did you mean ${suggestion}?`
    const { from, to } = alias ?? entry.key
    const isPlainKey = entry.key.type === 'scalar' && entry.key.style === 'plain' && alias === null
    this.#problems.add(
      'warning',
      `Unknown field ${entry.name}.${hint}`,
      { from, to },
      suggestion !== undefined && isPlainKey
        ? { title: `Change to ${suggestion}`, edits: [{ from, to, insert: suggestion }] }
        : undefined,
    )
  }

  #checkList(node: ListNode, schema: FieldSchema, name: string, errorNode: TreeNode): void {
    if (this.#reportTypeMismatch(['array'], 'a list', schema, name, errorNode)) return
    this.#report(itemCountErrors(node.items.length, schema), name, getErrorRange(node, errorNode))
    const childSchema = schema.item()
    if (childSchema !== null)
      for (const { value } of node.items)
        this.check(value, childSchema, name, errorNode === node ? null : errorNode)
  }

  #checkScalar(node: ScalarNode, schema: FieldSchema, name: string, errorNode: TreeNode): void {
    const { value } = node
    if (value === null) return
    const actual = `the ${typeName(value)} ${truncate(node.text, 60)}`
    if (this.#reportTypeMismatch(typesOf(value), actual, schema, name, errorNode)) return
    if (schema.enumValues !== null && !schema.enumValues.includes(value)) {
      const choices = schema.enumValues.map(choice => String(choice))
      const suggestion = choices.find(choice => isLikelyTypo(choice, node.text))
      const fix =
        suggestion === undefined || errorNode !== node
          ? undefined
          : {
              title: `Change to ${suggestion}`,
              edits: [{ from: node.contentFrom, to: node.to, insert: suggestion }],
            }
      this.#problems.add(
        'error',
        `${name} must be ${formatChoices(choices)}, not ${truncate(node.text, 60)}.`,
        errorNode,
        fix,
      )
    }
    if (typeof value === 'string') this.#report(stringErrors(value, schema), name, errorNode)
    else if (isNumeric(value)) this.#report(numberErrors(value, schema), name, errorNode)
  }

  #report(errors: Iterable<string>, name: string, range: Pick<TreeNode, 'from' | 'to'>): void {
    for (const error of errors) this.#problems.add('error', `${name} ${error}.`, range)
  }

  /** Reports a type mismatch and returns whether there was one. */
  #reportTypeMismatch(
    types: readonly string[],
    actual: string,
    schema: FieldSchema,
    name: string,
    errorNode: TreeNode,
  ): boolean {
    const allowed = allowedTypes(schema)
    if (allowed.length === 0 || types.some(type => allowed.includes(type))) return false
    const labels = allowed.map(type => typeLabels.get(type) ?? type)
    const fix =
      errorNode.type === 'scalar' &&
      errorNode.style === 'plain' &&
      errorNode.tag === null &&
      allowed.includes('string')
        ? {
            title: 'Add quotes',
            edits: [
              { from: errorNode.contentFrom, to: errorNode.to, insert: JSON.stringify(errorNode.text) },
            ],
          }
        : undefined
    const range = errorNode.type === 'scalar' ? errorNode : getErrorRange(errorNode, errorNode)
    this.#problems.add(
      'error',
      `${name === '' ? 'The object' : name} must be ${labels.join(' or ')}, not ${actual}.`,
      range,
      fix,
    )
    return true
  }
}

const typeLabels: ReadonlyMap<string, string> = new Map([
  ['object', 'a mapping'],
  ['array', 'a list'],
  ['string', 'a string'],
  ['integer', 'an integer'],
  ['number', 'a number'],
  ['boolean', 'true or false'],
])

/** Returns an empty array if the schema does not restrict the type. */
function allowedTypes({ type, isIntOrString, keywords }: FieldSchema): readonly string[] {
  if (isIntOrString) return ['integer', 'string']
  if (type !== '') return [type]
  const variants = keywords.oneOf ?? keywords.anyOf
  if (!Array.isArray(variants)) return []
  const types = variants.map(variant =>
    isMapping(variant) && typeof variant.type === 'string' ? variant.type : '',
  )
  return types.includes('') ? [] : types
}

function typesOf(value: unknown): readonly string[] {
  if (typeof value === 'string') return ['string']
  if (typeof value === 'boolean') return ['boolean']
  return typeof value === 'bigint' || Number.isInteger(value) ? ['integer', 'number'] : ['number']
}

function typeName(value: unknown): string {
  return typeof value === 'bigint' ? 'number' : typeof value
}

/** Returns a short range at the start of the node, to avoid underlining a whole mapping. */
function getErrorRange(node: TreeNode, errorNode: TreeNode): { readonly from: number; readonly to: number } {
  if (errorNode !== node) return errorNode
  if (node.type !== 'map' || node.entries[0] === undefined)
    return { from: node.from, to: Math.min(node.to, node.from + 1) }
  return node.isFlow ? { from: node.from, to: node.from + 1 } : node.entries[0].key
}

function formatChoices(choices: readonly string[]): string {
  const visible = choices.slice(0, 8).map(choice => (choice === '' ? '""' : choice))
  const omittedCount = choices.length - visible.length
  if (omittedCount > 0) return `${visible.join(', ')} or one of ${omittedCount} other values`
  return visible.length < 2 ? visible.join('') : `${visible.slice(0, -1).join(', ')} or ${visible.at(-1)}`
}

function* itemCountErrors(
  count: number,
  { keywords: { minItems, maxItems } }: FieldSchema,
): Generator<string> {
  if (typeof minItems === 'number' && count < minItems)
    yield `must have at least ${pluralize(minItems, 'item')}`
  if (typeof maxItems === 'number' && count > maxItems)
    yield `must have at most ${pluralize(maxItems, 'item')}, but has ${count}`
}

function* stringErrors(value: string, { keywords, format }: FieldSchema): Generator<string> {
  const { pattern, minLength, maxLength } = keywords
  if (typeof minLength === 'number' && value.length < minLength)
    yield `must have at least ${pluralize(minLength, 'character')}`
  if (typeof maxLength === 'number' && value.length > maxLength && [...value].length > maxLength)
    yield `must have at most ${pluralize(maxLength, 'character')}`
  // Unsupported patterns are left for the API server to check.
  const hasPattern = typeof pattern === 'string' && getPatternError(pattern) === null
  if (hasPattern && value.length < maxPatternInputLength && !matchesPattern(pattern, value))
    yield `does not match the pattern ${truncate(pattern, 60)}`
  if (format === 'byte' && !/^[A-Za-z0-9+/\s]*={0,2}\s*$/.test(value)) yield 'must be base64-encoded'
}

function* numberErrors(value: number | bigint, { keywords, format }: FieldSchema): Generator<string> {
  const { minimum, maximum, exclusiveMinimum, exclusiveMaximum } = keywords
  if (typeof minimum === 'number' && (exclusiveMinimum === true ? value <= minimum : value < minimum))
    yield `must be ${exclusiveMinimum === true ? 'greater than' : 'at least'} ${minimum}`
  if (typeof maximum === 'number' && (exclusiveMaximum === true ? value >= maximum : value > maximum))
    yield `must be ${exclusiveMaximum === true ? 'less than' : 'at most'} ${maximum}`
  if (format === 'int32' && (value > 2 ** 31 - 1 || value < -(2 ** 31)))
    yield `must be a 32-bit integer. ${value} is out of range`
}

/** Whether two names differ only in case or by one insertion, deletion, substitution or swap. */
function isLikelyTypo(a: string, b: string): boolean {
  if (a === b || Math.abs(a.length - b.length) > 1 || b.length < 3) return false
  if (a.toLowerCase() === b.toLowerCase()) return true
  const { prefixLength, suffixLength } = measureCommonEnds(a, b)
  const restA = a.slice(prefixLength, a.length - suffixLength)
  const restB = b.slice(prefixLength, b.length - suffixLength)
  if (restA.length <= 1 && restB.length <= 1) return true
  return restA.length === 2 && restB === `${restA[1]}${restA[0]}`
}
