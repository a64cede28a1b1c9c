import { type AppError, appError } from '#shared/errors/index.ts'
import type {
  FieldVersion,
  KindSchema,
  SchemaField,
  SchemaFieldDetails,
  VersionDifference,
} from '#shared/ipc/index.ts'
import { splitFilterTerms } from '#shared/text/index.ts'
import { childrenOf, describeNode, isRecursive, nodeAt, rootNode, type SchemaNode } from './schemaNode.ts'

const maxResults = 300
const maxDifferences = 1000
/** Limits one traversal. The largest built-in kind has about 3,000 nodes. */
const maxNodes = 60_000
const maxDepth = 60

/**
 * Returns a field and its children.
 * @throws AppError `gone` if the field does not exist
 */
export function getFieldDetails(schema: KindSchema, path: readonly string[]): SchemaFieldDetails {
  const node = nodeAt(schema, path)
  if (node === null) throw fieldNotFoundError(schema, path)
  return {
    field: describeNode(schema, node),
    fields: childrenOf(schema, node).map(child => describeNode(schema, child)),
  }
}

function fieldNotFoundError(schema: KindSchema, path: readonly string[]): AppError {
  const validDepth = path.findLastIndex((_segment, index) => nodeAt(schema, path.slice(0, index)) !== null)
  const parent = nodeAt(schema, path.slice(0, Math.max(0, validDepth)))
  const names = parent === null ? [] : childrenOf(schema, parent).map(({ name }) => name)
  const parentPath = path.slice(0, validDepth).join('.')
  const heading = validDepth === 0 ? 'Top-level fields' : `Fields of ${parentPath}`
  const hint = names.length === 0 ? `${parentPath} has no fields.` : `${heading}: ${names.join(', ')}.`
  return appError('gone', `Field ${path.join('.')} not found. ${hint}`, 'NoField')
}

/** Yields all fields breadth-first, without descending into recursive types. */
export function* walkFields(schema: KindSchema): Generator<SchemaNode> {
  let level: readonly SchemaNode[] = [rootNode(schema)]
  let visited = 0
  for (let depth = 0; depth < maxDepth && level.length > 0; depth++) {
    const next: SchemaNode[] = []
    for (const node of level) {
      if (node.path.length > 0) yield node
      if (++visited > maxNodes) return
      if (node.path.length === 0 || !isRecursive(schema, node)) next.push(...childrenOf(schema, node))
    }
    level = next
  }
}

/** Returns the fields whose path or documentation contains every search term, name matches first. */
export function searchFields(schema: KindSchema, query: string): readonly SchemaField[] {
  const terms = splitFilterTerms(query)
  if (terms.length === 0) return []
  const nameMatches: SchemaField[] = []
  const docMatches: SchemaField[] = []
  for (const node of walkFields(schema)) {
    const path = toDottedPath(node.path).toLowerCase()
    const name = node.name.toLowerCase()
    const isNameMatch = terms.every(term => path.includes(term)) && terms.some(term => name.includes(term))
    if (isNameMatch) nameMatches.push(describeNode(schema, node))
    else if (docMatches.length < maxResults) {
      const field = describeNode(schema, node)
      const documentation = field.documentation.toLowerCase()
      if (terms.every(term => documentation.includes(term))) docMatches.push(field)
    }
    if (nameMatches.length >= maxResults) break
  }
  return [...nameMatches, ...docMatches].slice(0, maxResults)
}

/** Joins a path with dots, omitting list and map markers. */
export function toDottedPath(path: readonly string[]): string {
  return path.filter(segment => segment !== '[]' && segment !== '{}').join('.')
}

/** Looks up a field in one API version. `schema` is null if the version is not served or has no schema. */
export function getFieldVersion(
  version: string,
  schema: KindSchema | null,
  path: readonly string[],
): FieldVersion {
  const node = schema === null ? null : nodeAt(schema, path)
  const type = node === null || schema === null ? '' : describeNode(schema, node).type
  return { version, isServed: schema !== null, type }
}

/** Compares two versions breadth-first, without descending into added or removed fields. */
export function diffSchemas(from: KindSchema, to: KindSchema): readonly VersionDifference[] {
  const differences: VersionDifference[] = []
  let level: readonly (readonly [SchemaNode, SchemaNode])[] = [[rootNode(from), rootNode(to)]]
  for (let depth = 0; depth < maxDepth && level.length > 0; depth++) {
    const next: (readonly [SchemaNode, SchemaNode])[] = []
    for (const [before, after] of level) {
      const oldChildren = new Map(childrenOf(from, before).map(node => [node.name, node]))
      const newChildren = new Map(childrenOf(to, after).map(node => [node.name, node]))
      for (const name of [...new Set([...oldChildren.keys(), ...newChildren.keys()])].sort()) {
        const oldNode = oldChildren.get(name)
        const newNode = newChildren.get(name)
        if (oldNode === undefined && newNode !== undefined)
          differences.push({ path: newNode.path, change: 'added', detail: '' })
        else if (newNode === undefined && oldNode !== undefined)
          differences.push({ path: oldNode.path, change: 'removed', detail: '' })
        else if (oldNode !== undefined && newNode !== undefined) {
          const detail = describeChange(describeNode(from, oldNode), describeNode(to, newNode))
          if (detail !== '') differences.push({ path: newNode.path, change: 'changed', detail })
          if (!isRecursive(from, oldNode) && !isRecursive(to, newNode)) next.push([oldNode, newNode])
        }
        if (differences.length >= maxDifferences) return differences
      }
    }
    level = next
  }
  return differences
}

function describeChange(a: SchemaField, b: SchemaField): string {
  const diff = (before: string, after: string, label: string): readonly string[] =>
    before === after ? [] : [`${label} ${before || 'none'} → ${after || 'none'}`]
  return [
    ...diff(a.type, b.type, 'type'),
    ...(a.isRequired === b.isRequired ? [] : [b.isRequired ? 'now required' : 'no longer required']),
    ...diff(a.defaultValue, b.defaultValue, 'default'),
    ...diff(a.choices.join(', '), b.choices.join(', '), 'values'),
    ...diff(a.constraints.join(', '), b.constraints.join(', '), 'constraints'),
    ...diff(a.listType, b.listType, 'list type'),
  ].join('; ')
}
