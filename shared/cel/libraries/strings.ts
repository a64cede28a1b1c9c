import { shortEscapes } from '#shared/text/index.ts'
import { types } from '../check/types.ts'
import type { FunctionDefinition } from '../run/functions.ts'
import { StringList } from '../values/containers.ts'
import { showValue } from '../values/show.ts'
import { CelError, type ListValue, type Result, typeNameOf, type Value } from '../values/value.ts'
import { deepTraversal, oneTraversal, resultTraversal, twoTraversals } from './costs.ts'
import { global, member } from './define.ts'

const { int, string } = types
const strings = types.list(string)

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
  const head = parts.slice(0, Number(limit) - 1)
  return [...head, parts.slice(Number(limit) - 1).join(separator)]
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
  const head = characters.slice(0, Math.max(count - 1, 0))
  const prefix = count === 0 ? '' : replacement + head.map(character => character + replacement).join('')
  return prefix + characters.slice(head.length).join('')
}

/** Go's whitespace. Unlike JavaScript's, it includes U+0085 and excludes the byte order mark. */
const space = '[\\t\\n\\v\\f\\r \\u0085\\u00a0\\u1680\\u2000-\\u200a\\u2028\\u2029\\u202f\\u205f\\u3000]'
const trimPattern = new RegExp(`^${space}+|${space}+$`, 'g')

/** The API server prints null as its protobuf enum value, 0. */
const formatElement = (value: Value): string => (value === null ? '0' : showValue(value))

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
  member('join', 'list_join', [strings], string, join, resultTraversal),
  member('join', 'list_join_string', [strings, string], string, join, resultTraversal),
]

/** `join` from library version 0, used before Kubernetes 1.29. */
export const oldJoinFunctions = joinOverloads(
  createJoin(element => `unsupported type conversion from '${typeNameOf(element)}' to string`),
)

/** `join` from library version 2. */
export const joinFunctions = joinOverloads(
  createJoin(element => `join: invalid input: ${formatElement(element)}`),
)

/** cel-go's strings library, version 0, which is available in every Kubernetes version. */
export const stringFunctions: readonly FunctionDefinition[] = [
  member('charAt', 'string_char_at_int', [string, int], string, charAt),
  member('indexOf', 'string_index_of_string', [string, string], int, indexOf, deepTraversal),
  member('indexOf', 'string_index_of_string_int', [string, string, int], int, indexOf, deepTraversal),
  member('lastIndexOf', 'string_last_index_of_string', [string, string], int, lastIndexOf, deepTraversal),
  member(
    'lastIndexOf',
    'string_last_index_of_string_int',
    [string, string, int],
    int,
    lastIndexFrom,
    deepTraversal,
  ),
  member(
    'lowerAscii',
    'string_lower_ascii',
    [string],
    string,
    (text: string) => text.replace(/[A-Z]/g, letter => letter.toLowerCase()),
    oneTraversal,
  ),
  member(
    'upperAscii',
    'string_upper_ascii',
    [string],
    string,
    (text: string) => text.replace(/[a-z]/g, letter => letter.toUpperCase()),
    oneTraversal,
  ),
  member('replace', 'string_replace_string_string', [string, string, string], string, replace, twoTraversals),
  member(
    'replace',
    'string_replace_string_string_int',
    [string, string, string, int],
    string,
    replace,
    twoTraversals,
  ),
  member('split', 'string_split_string', [string, string], strings, split, twoTraversals),
  member('split', 'string_split_string_int', [string, string, int], strings, split, twoTraversals),
  member('substring', 'string_substring_int', [string, int], string, substring, oneTraversal),
  member('substring', 'string_substring_int_int', [string, int, int], string, substringRange, oneTraversal),
  member(
    'trim',
    'string_trim',
    [string],
    string,
    (text: string) => text.replace(trimPattern, ''),
    oneTraversal,
  ),
]

/** Added in library version 2. */
export const quoteFunction: FunctionDefinition = global(
  'strings.quote',
  'strings_quote',
  [string],
  string,
  quoteCel,
  { cost: oneTraversal.cost },
)

/** Quotes a CEL string literal. Only characters that have a short escape are escaped. */
export function quoteCel(text: string): string {
  return `"${text.replace(/["\\\x07\b\f\n\r\t\v]/g, character => shortEscapes.get(character) ?? character)}"`
}
