import {
  at,
  type FieldPath,
  isMapping,
  isScalar,
  type KeyElement,
  type PathElement,
  type Scalar,
  tryParseJsonExact,
} from '#shared/kube/index.ts'

/** Returns undefined if the path does not exist. */
export function valueAt(value: unknown, path: FieldPath): unknown {
  return path.reduce(getChild, value)
}

function getChild(value: unknown, element: PathElement): unknown {
  if (typeof element === 'string') return at(value, element)
  if (!Array.isArray(value)) return undefined
  const index = findItemIndex(value, element)
  return index < 0 ? undefined : (value as readonly unknown[])[index]
}

function findItemIndex(list: readonly unknown[], element: Exclude<PathElement, string>): number {
  if (typeof element === 'number') return element < list.length ? element : -1
  if ('value' in element) return list.indexOf(element.value)
  return list.findIndex(item => matchesKey(item, element))
}

/** An omitted key field matches null, or `TCP` for `protocol`, the only key with a server default. */
function matchesKey(item: unknown, { key }: KeyElement): boolean {
  if (!isMapping(item)) return false
  return key.every(([field, value]) => {
    if (Object.hasOwn(item, field)) return item[field] === value
    return value === null || (field === 'protocol' && value === 'TCP')
  })
}

/** Returns a copy with the value set, creating any missing parents. */
export function withValue(value: unknown, path: FieldPath, newValue: unknown): unknown {
  const [element, ...rest] = path
  if (element === undefined) return newValue
  if (typeof element === 'string') {
    const fields = isMapping(value) ? value : {}
    return { ...fields, [element]: withValue(fields[element], rest, newValue) }
  }
  const list: readonly unknown[] = Array.isArray(value) ? value : []
  const index = findItemIndex(list, element)
  const item = withValue(index < 0 ? newItem(element) : list[index], rest, newValue)
  return index < 0 ? [...list, item] : list.with(index, item)
}

function newItem(element: Exclude<PathElement, string>): unknown {
  if (typeof element === 'number') return undefined
  return 'value' in element ? element.value : Object.fromEntries(element.key)
}

/** Copies one field from `other`, keeping a list item's position. Removes the field if `other` has none. */
export function withFieldFrom(value: unknown, other: unknown, path: FieldPath): unknown {
  const [parentPath, childPath] = [path.slice(0, -1), path.slice(-1)]
  const parent = valueAt(value, parentPath)
  const otherParent = valueAt(other, parentPath)
  const newValue = valueAt(other, path)
  const exists = valueAt(parent, childPath) !== undefined
  if (newValue === undefined)
    return exists ? withValue(value, parentPath, withoutValue(parent, childPath)) : value
  if (exists || !Array.isArray(parent) || !Array.isArray(otherParent)) return withValue(value, path, newValue)
  return withValue(value, parentPath, parent.toSpliced(otherParent.indexOf(newValue), 0, newValue))
}

/** Returns a copy without the value, and without any non-root parents that become empty. */
export function withoutValue(value: unknown, path: FieldPath): unknown {
  const [element, ...rest] = path
  if (element === undefined) return undefined
  if (typeof element === 'string') {
    if (!isMapping(value) || !Object.hasOwn(value, element)) return value
    const { [element]: child, ...others } = value
    const remaining = withoutValue(child, rest)
    return remaining === undefined || becameEmpty(remaining, child)
      ? others
      : { ...value, [element]: remaining }
  }
  if (!Array.isArray(value)) return value
  const list: readonly unknown[] = value
  const index = findItemIndex(list, element)
  if (index < 0) return value
  const remaining = withoutValue(list[index], rest)
  return remaining === undefined || becameEmpty(remaining, list[index])
    ? list.toSpliced(index, 1)
    : list.with(index, remaining)
}

function becameEmpty(remaining: unknown, before: unknown): boolean {
  if (remaining === before) return false
  if (Array.isArray(remaining)) return remaining.length === 0
  return isMapping(remaining) && Object.keys(remaining).length === 0
}

/**
 * Parses a path like `.spec.containers[name="web"].image`. Dots in field names are not escaped, so the
 * objects are used to find where a name ends. Source: sigs.k8s.io/structured-merge-diff,
 * fieldpath/element.go.
 */
export function parseServerPath(text: string, objects: readonly unknown[]): FieldPath {
  const path: PathElement[] = []
  let rest = text
  let nodes = objects
  while (rest !== '') {
    const { element, length } = rest.startsWith('.') ? parseField(rest, nodes) : parseItem(rest)
    path.push(element)
    nodes = nodes.map(node => getChild(node, element))
    rest = rest.slice(length)
  }
  return path
}

function parseField(
  text: string,
  nodes: readonly unknown[],
): { readonly element: string; readonly length: number } {
  const names = nodes.flatMap(node => (isMapping(node) ? Object.keys(node) : []))
  const matches = names.filter(
    name => text.startsWith(`.${name}`) && /^(?:$|[.[])/.test(text.slice(name.length + 1)),
  )
  const [longest] = matches.sort((a, b) => b.length - a.length)
  const element = longest ?? /^\.([^.[]*)/.exec(text)?.[1] ?? ''
  return { element, length: element.length + 1 }
}

const itemPattern = /^\[((?:[^"\]]|"(?:[^"\\]|\\.)*")*)\]/
const pairPattern = /([^=,]*)=("(?:[^"\\]|\\.)*"|[^,]*)(?:,|$)/g

function parseItem(text: string): { readonly element: PathElement; readonly length: number } {
  const [match = text, body = ''] = itemPattern.exec(text) ?? []
  if (/^\d+$/.test(body)) return { element: Number(body), length: match.length }
  const pairs = [...body.matchAll(pairPattern)].map(
    ([, field = '', value = '']) => [field, parseScalar(value)] as const,
  )
  const [first] = pairs
  if (first?.[0] === '') return { element: { value: first[1] }, length: match.length }
  return { element: { key: pairs.toSorted(([a], [b]) => (a < b ? -1 : 1)) }, length: match.length }
}

function parseScalar(text: string): Scalar {
  const value = tryParseJsonExact(text)
  return isScalar(value) ? value : text
}
