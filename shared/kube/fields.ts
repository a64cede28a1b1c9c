import { isMapping } from './access.ts'
import { tryParseJsonExact } from './json.ts'
import type { KubeObject, ManagedFieldsEntry } from './object.ts'
import { type FieldPath, isScalar, type PathElement, type Scalar } from './path.ts'

/** The metadata of a `managedFields` entry. */
export interface FieldOwner {
  readonly manager: string
  readonly operation: 'Apply' | 'Update'
  readonly apiVersion: string
  /** Empty for the object itself. */
  readonly subresource: string
  /** Milliseconds since the epoch; null if missing or invalid. */
  readonly time: number | null
}

/** The fields one entry of managedFields owns. */
export interface OwnedFields {
  readonly owner: FieldOwner
  readonly paths: readonly FieldPath[]
}

/** A tree of field owners. Fields inside an atomic list or map inherit its owners. */
export interface Ownership {
  readonly owners: readonly FieldOwner[]
  readonly children: ReadonlyMap<string | number, Ownership>
}

interface FieldSetNode {
  readonly element: PathElement | null
  readonly owners: FieldOwner[]
  /** The subset of `owners` that also own all descendants. */
  readonly subtreeOwners: FieldOwner[]
  readonly children: Map<string, FieldSetNode>
}

/** Lists the paths that each `managedFields` entry owns. Malformed entries own nothing. */
export function readOwnedFields(object: KubeObject): readonly OwnedFields[] {
  return entriesOf(object).map(entry => {
    const paths: FieldPath[] = []
    collectPaths(entry.fieldsV1, [], paths)
    return { owner: toFieldOwner(entry), paths }
  })
}

/** Builds an ownership tree that mirrors the object's fields and list indices. */
export function readOwnership(object: KubeObject): Ownership {
  const root = newNode(null)
  for (const entry of entriesOf(object)) addEntry(root, entry.fieldsV1, toFieldOwner(entry))
  return buildOwnership(root, object, [])
}

/** Returns an empty array if the path has no owner. */
export function ownersAt(ownership: Ownership, path: readonly (string | number)[]): readonly FieldOwner[] {
  let node = ownership
  for (const element of path) {
    const child = node.children.get(element)
    if (child === undefined) return []
    node = child
  }
  return node.owners
}

function entriesOf(object: KubeObject): readonly ManagedFieldsEntry[] {
  const entries: unknown = object.metadata?.managedFields
  return Array.isArray(entries) ? entries.filter(isMapping) : []
}

function toFieldOwner(entry: ManagedFieldsEntry): FieldOwner {
  const time = Date.parse(String(entry.time))
  return {
    manager: typeof entry.manager === 'string' ? entry.manager : '',
    operation: entry.operation === 'Apply' ? 'Apply' : 'Update',
    apiVersion: typeof entry.apiVersion === 'string' ? entry.apiVersion : '',
    subresource: typeof entry.subresource === 'string' ? entry.subresource : '',
    time: Number.isNaN(time) ? null : time,
  }
}

/**
 * Parses a structured-merge-diff path element: `f:<name>`, `k:<JSON key>`, `v:<JSON value>` or `i:<index>`.
 * Returns null for anything else, including `.`.
 */
export function parseElement(text: string): PathElement | null {
  const body = text.slice(2)
  if (text.startsWith('f:')) return body
  if (text.startsWith('i:')) return /^\d+$/.test(body) ? Number(body) : null
  if (!text.startsWith('k:') && !text.startsWith('v:')) return null
  const parsed = tryParseJsonExact(body)
  if (text.startsWith('v:')) return isScalar(parsed) ? { value: parsed } : null
  if (!isMapping(parsed)) return null
  const key = Object.entries(parsed).filter((pair): pair is [string, Scalar] => isScalar(pair[1]))
  return { key: key.sort(([a], [b]) => (a < b ? -1 : 1)) }
}

function collectPaths(fieldSet: unknown, path: FieldPath, paths: FieldPath[]): void {
  if (!isMapping(fieldSet)) return
  const names = Object.keys(fieldSet)
  if (path.length > 0 && (names.length === 0 || names.includes('.'))) paths.push(path)
  for (const name of names) {
    const element = parseElement(name)
    if (element !== null) collectPaths(fieldSet[name], [...path, element], paths)
  }
}

function newNode(element: PathElement | null): FieldSetNode {
  return { element, owners: [], subtreeOwners: [], children: new Map() }
}

function addEntry(node: FieldSetNode, fieldSet: unknown, owner: FieldOwner): void {
  if (!isMapping(fieldSet)) return
  const names = Object.keys(fieldSet)
  if (node.element !== null && (names.length === 0 || names.includes('.'))) node.owners.push(owner)
  if (node.element !== null && names.length === 0) node.subtreeOwners.push(owner)
  for (const name of names) {
    const element = parseElement(name)
    if (element === null) continue
    const child = node.children.get(name) ?? newNode(element)
    node.children.set(name, child)
    addEntry(child, fieldSet[name], owner)
  }
}

const noOwners: readonly FieldOwner[] = []

function buildOwnership(
  node: FieldSetNode | null,
  value: unknown,
  inherited: readonly FieldOwner[],
): Ownership {
  const owners = node === null ? inherited : mergeOwners(node.owners, inherited)
  const childOwners = node === null ? inherited : mergeOwners(node.subtreeOwners, inherited)
  const children = new Map<string | number, Ownership>()
  if (node === null && childOwners.length === 0) return { owners, children }
  if (Array.isArray(value)) {
    const findItemNode = node === null ? null : createItemMatcher(node, value)
    for (const [index, item] of value.entries())
      children.set(index, buildOwnership(findItemNode?.(item, index) ?? null, item, childOwners))
  } else if (isMapping(value)) {
    for (const [name, field] of Object.entries(value))
      children.set(name, buildOwnership(node?.children.get(`f:${name}`) ?? null, field, childOwners))
  }
  return { owners, children }
}

function mergeOwners(owners: readonly FieldOwner[], inherited: readonly FieldOwner[]): readonly FieldOwner[] {
  if (inherited.length === 0) return owners.length === 0 ? noOwners : owners
  if (owners.length === 0) return inherited
  return [...new Set([...owners, ...inherited])]
}

/** Indexes the node's children once and returns a lookup from list item to child node. */
function createItemMatcher(
  node: FieldSetNode,
  list: readonly unknown[],
): (item: unknown, index: number) => FieldSetNode | null {
  const byKey = new Map<string, FieldSetNode>()
  const keyFields = new Map<string, readonly string[]>()
  for (const child of node.children.values()) {
    const element = child.element
    if (element === null || typeof element === 'string') continue
    if (typeof element === 'number') byKey.set(`i:${element}`, child)
    else if ('value' in element) byKey.set(`v:${JSON.stringify(element.value)}`, child)
    else {
      const fields = element.key.map(([field]) => field)
      keyFields.set(fields.join('\n'), fields)
      byKey.set(`k:${JSON.stringify(element.key)}`, child)
    }
  }
  if (list.length === 0 || byKey.size === 0) return () => null
  return (item, index) => {
    if (isScalar(item)) return byKey.get(`v:${JSON.stringify(item)}`) ?? byKey.get(`i:${index}`) ?? null
    if (!isMapping(item)) return byKey.get(`i:${index}`) ?? null
    for (const fields of keyFields.values()) {
      const key = fields.map(field => [field, Object.hasOwn(item, field) ? item[field] : null])
      const found = byKey.get(`k:${JSON.stringify(key)}`)
      if (found !== undefined) return found
    }
    return byKey.get(`i:${index}`) ?? null
  }
}
