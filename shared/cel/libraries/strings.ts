import { shortEscapes } from '#shared/text/index.ts'
import { types } from '../check/types.ts'
import type { FunctionDefinition } from '../run/functions.ts'
import { StringList } from '../values/containers.ts'
import { formatElement } from '../values/goFormat.ts'
import { CelError, type ListValue, type Result, typeNameOf, type Value } from '../values/value.ts'
import { deepTraversalCost, oneTraversalCost, resultSizeCost, twoTraversalsCost } from './costs.ts'
import { globalFunction, memberFunction } from './define.ts'

const { int, string } = types
const stringList = types.list(string)

const outOfRange = (index: bigint): CelError => new CelError(`index out of range: ${index}`)

/** Indexes are in code points, as in the API server. */
function charAt(text: string, index: bigint): Result {
  const characters = [...text]
  if (index < 0n || index > characters.length) return outOfRange(index)
  return characters[Number(index)] ?? ''
}

function indexOf(text: string, search: string, from = 0n): Result {
  if (search === '') return from
  if (from < 0n) return outOfRange(from)
  const characters = [...text]
  if (from >= characters.length) return -1n
  const before = characters.slice(0, Number(from)).join('')
  const offset = text.indexOf(search, before.length)
  return offset < 0 ? -1n : BigInt([...text.slice(0, offset)].length)
}

function lastIndexOf(text: string, search: string): Result {
  const length = BigInt([...text].length)
  if (search === '') return length
  return length === 0n ? -1n : lastIndexFrom(text, search, length - 1n)
}

function lastIndexFrom(text: string, search: string, from: bigint): Result {
  if (search === '') return from
  if (from < 0n) return outOfRange(from)
  const characters = [...text]
  if (from >= characters.length) return -1n
  const offset = text.lastIndexOf(search, characters.slice(0, Number(from)).join('').length)
  return offset < 0 ? -1n : BigInt([...text.slice(0, offset)].length)
}

function substring(text: string, start: bigint): Result {
  const characters = [...text]
  if (start < 0n || start > characters.length) return outOfRange(start)
  return characters.slice(Number(start)).join('')
}

function substringRange(text: string, start: bigint, end: bigint): Result {
  const characters = [...text]
  if (start > end) return new CelError(`invalid substring range. start: ${start}, end: ${end}`)
  if (start < 0n || start > characters.length) return outOfRange(start)
  if (end < 0n || end > characters.length) return outOfRange(end)
  return characters.slice(Number(start), Number(end)).join('')
}

/** Like Go's `strings.SplitN`. An empty separator splits into characters. */
function splitN(text: string, separator: string, limit: bigint): readonly string[] {
  if (limit === 0n) return []
  const parts = separator === '' ? [...text] : text.split(separator)
  if (limit < 0n || BigInt(parts.length) <= limit) return parts
  const leadingParts = parts.slice(0, Number(limit) - 1)
  return [...leadingParts, parts.slice(Number(limit) - 1).join(separator)]
}

function split(text: string, separator: string, limit = -1n): Result {
  return new StringList(splitN(text, separator, limit))
}

/** Limits result size, because repeated calls can grow a string exponentially. */
const maxResultLength = 2 ** 26

const tooLong = (): CelError => new CelError('the result is too long')

function replace(text: string, old: string, replacement: string, limit = -1n): Result {
  const maxReplacements = old === '' ? text.length + 1 : text.length / old.length
  if (text.length + maxReplacements * replacement.length > maxResultLength) return tooLong()
  if (old !== '') return splitN(text, old, limit < 0n ? -1n : limit + 1n).join(replacement)
  // An empty pattern matches between all characters and at both ends.
  const characters = [...text]
  const count = limit < 0n ? characters.length + 1 : Math.min(Number(limit), characters.length + 1)
  const leading = characters.slice(0, Math.max(count - 1, 0))
  const prefix = count === 0 ? '' : replacement + leading.map(character => character + replacement).join('')
  return prefix + characters.slice(leading.length).join('')
}

/** Go's whitespace. Unlike JavaScript's, it includes U+0085 and excludes the byte order mark. */
const space = '[\\t\\n\\v\\f\\r \\u0085\\u00a0\\u1680\\u2000-\\u200a\\u2028\\u2029\\u202f\\u205f\\u3000]'
const trimPattern = new RegExp(`^${space}+|${space}+$`, 'g')

const createJoin =
  (formatError: (element: Value) => string) =>
  (list: ListValue, separator = ''): Result => {
    const texts: string[] = []
    let length = 0
    for (const element of list) {
      if (typeof element !== 'string') return new CelError(formatError(element))
      length += element.length + separator.length
      if (length > maxResultLength) return tooLong()
      texts.push(element)
    }
    return texts.join(separator)
  }

const joinOverloads = (
  join: (list: ListValue, separator?: string) => Result,
): readonly FunctionDefinition[] => [
  memberFunction('join', [stringList], string, join, resultSizeCost),
  memberFunction('join', [stringList, string], string, join, resultSizeCost),
]

/** `join` from library version 0, used before Kubernetes 1.29. */
export const legacyJoinFunctions = joinOverloads(
  createJoin(element => `unsupported type conversion from '${typeNameOf(element)}' to string`),
)

/** `join` from library version 2. */
export const joinFunctions = joinOverloads(
  createJoin(element => `join: invalid input: ${formatElement(element)}`),
)

/** cel-go's strings library, version 0, which is available in every Kubernetes version. */
export const stringFunctions: readonly FunctionDefinition[] = [
  memberFunction('charAt', [string, int], string, charAt),
  memberFunction('indexOf', [string, string], int, indexOf, deepTraversalCost),
  memberFunction('indexOf', [string, string, int], int, indexOf, deepTraversalCost),
  memberFunction('lastIndexOf', [string, string], int, lastIndexOf, deepTraversalCost),
  memberFunction('lastIndexOf', [string, string, int], int, lastIndexFrom, deepTraversalCost),
  memberFunction(
    'lowerAscii',
    [string],
    string,
    (text: string) => text.replace(/[A-Z]/g, letter => letter.toLowerCase()),
    oneTraversalCost,
  ),
  memberFunction(
    'upperAscii',
    [string],
    string,
    (text: string) => text.replace(/[a-z]/g, letter => letter.toUpperCase()),
    oneTraversalCost,
  ),
  memberFunction('replace', [string, string, string], string, replace, twoTraversalsCost),
  memberFunction('replace', [string, string, string, int], string, replace, twoTraversalsCost),
  memberFunction('split', [string, string], stringList, split, twoTraversalsCost),
  memberFunction('split', [string, string, int], stringList, split, twoTraversalsCost),
  memberFunction('substring', [string, int], string, substring, oneTraversalCost),
  memberFunction('substring', [string, int, int], string, substringRange, oneTraversalCost),
  memberFunction('trim', [string], string, (text: string) => text.replace(trimPattern, ''), oneTraversalCost),
]

/** Added in library version 2. */
export const quoteFunction: FunctionDefinition = globalFunction('strings.quote', [string], string, quoteCel, {
  cost: oneTraversalCost.cost,
})

/** Quotes a CEL string literal. Only characters that have a short escape are escaped. */
export function quoteCel(text: string): string {
  return `"${text.replace(/["\\\x07\b\f\n\r\t\v]/g, character => shortEscapes.get(character) ?? character)}"`
}
