/** Lays out a CEL expression for reading. Only the white space between tokens changes. */

import type { Token } from './celTokens.ts'

type Item<T> = T | Group<T>

interface Group<T> {
  readonly open: T
  readonly items: readonly Item<T>[]
  readonly close: T
  readonly length: number
}

/** A token, or the white space that the layout puts between two tokens. */
export type Piece<T> = T | string

const lineWidth = 88
const indentUnit = '  '
const maxTokens = 20_000
const maxDepth = 40
/** Lines break at the operators with the lowest precedence first. */
const separatorLevels: readonly (readonly string[])[] = [[','], ['?', ':'], ['||'], ['&&']]

/** An expression that is short, or that its author has already indented, is left as it is. */
export function formatCel<T extends Token>(tokens: readonly T[]): readonly Piece<T>[] {
  const source = tokens.map(({ text }) => text).join('')
  const lines = source.split('\n')
  const isReadable =
    lines.length === 1 ? source.length <= lineWidth : lines.some(line => line.startsWith(' '))
  if (isReadable || tokens.length > maxTokens || tokens.some(({ type }) => type === 'comment')) return tokens
  const items = groupBrackets(tokens)
  return items === null ? tokens : layOut(items, 0)
}

const isGroup = <T extends Token>(item: Item<T>): item is Group<T> => 'items' in item
const isSpace = <T extends Token>(item: Item<T> | undefined): boolean =>
  item !== undefined && !isGroup(item) && item.type === 'space'

/** Null if the brackets are nested too deeply or do not balance. */
function groupBrackets<T extends Token>(tokens: readonly T[]): readonly Item<T>[] | null {
  const stack: { readonly open: T; readonly outer: Item<T>[] }[] = []
  let items: Item<T>[] = []
  for (const token of tokens) {
    if (token.type === 'operator' && '([{'.includes(token.text)) {
      if (stack.push({ open: token, outer: items }) > maxDepth) return null
      items = []
    } else if (token.type === 'operator' && ')]}'.includes(token.text)) {
      const parent = stack.pop()
      if (parent === undefined) return null
      const inner = trim(items)
      items = parent.outer
      items.push({ open: parent.open, items: inner, close: token, length: measure(inner) + 2 })
    } else items.push(token)
  }
  return stack.length === 0 ? trim(items) : null
}

function trim<T extends Token>(items: readonly Item<T>[]): readonly Item<T>[] {
  return items.slice(Number(isSpace(items[0])), isSpace(items.at(-1)) ? -1 : undefined)
}

function measure<T extends Token>(items: readonly Item<T>[]): number {
  return items.reduce(
    (sum, item) => sum + (isGroup(item) ? item.length : isSpace(item) ? 1 : item.text.length),
    0,
  )
}

function flatten<T extends Token>(items: readonly Item<T>[]): Piece<T>[] {
  return items.flatMap((item): Piece<T>[] => {
    if (isGroup(item)) return [item.open, ...flatten(item.items), item.close]
    return [isSpace(item) ? ' ' : item]
  })
}

const newLine = (depth: number): string => `\n${indentUnit.repeat(depth)}`

function layOut<T extends Token>(items: readonly Item<T>[], depth: number): Piece<T>[] {
  if (depth * indentUnit.length + measure(items) <= lineWidth) return flatten(items)
  for (const separators of separatorLevels) {
    const parts = splitAfter(items, separators)
    if (parts.length > 1)
      return parts.flatMap((part, index) => [
        ...(index > 0 ? [newLine(depth)] : []),
        ...layOut(trim(part), depth),
      ])
  }
  return breakBrackets(items, depth)
}

function splitAfter<T extends Token>(
  items: readonly Item<T>[],
  separators: readonly string[],
): readonly (readonly Item<T>[])[] {
  const parts: Item<T>[][] = [[]]
  for (const [index, item] of items.entries()) {
    parts.at(-1)?.push(item)
    const previous = items[index - 1]
    // In `a.?b` and `a[?b]`, the question mark selects an optional value.
    const isOptional = previous === undefined || (!isGroup(previous) && previous.text === '.')
    const isSeparator = !isGroup(item) && item.type === 'operator' && separators.includes(item.text)
    if (isSeparator && !isOptional && index < items.length - 1) parts.push([])
  }
  return parts
}

/** Opens each bracket that does not fit on its line. A macro's variable stays next to the bracket. */
function breakBrackets<T extends Token>(items: readonly Item<T>[], depth: number): Piece<T>[] {
  let column = depth * indentUnit.length
  return items.flatMap((item, index): Piece<T>[] => {
    column += measure([item])
    if (!isGroup(item) || column <= lineWidth || item.length < lineWidth / 4) return flatten([item])
    const previous = items[index - 1]
    const isMacro = previous !== undefined && !isGroup(previous) && previous.type === 'macro'
    const [variable = [], ...rest] = splitAfter(item.items, [','])
    const [head, body] = isMacro && rest.length > 0 ? [variable, trim(rest.flat())] : [[], item.items]
    column = depth * indentUnit.length + 1
    return [
      item.open,
      ...flatten(head),
      newLine(depth + 1),
      ...layOut(body, depth + 1),
      newLine(depth),
      item.close,
    ]
  })
}
