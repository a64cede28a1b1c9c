import {
  type Change,
  compare,
  listChanges,
  type MergeSchema,
  valueAt,
  withoutServerMetadata,
} from '#shared/diff/index.ts'
import type { AttributedChange, ChangeCause } from '#shared/ipc/index.ts'
import {
  type FieldPath,
  formatPath,
  getItemKey,
  isMapping,
  type KubeObject,
  ownersAt,
  quantityToNumber,
  readOwnership,
} from '#shared/kube/index.ts'
import type { AdmissionChange } from '../types.ts'
import { formatValue } from './display.ts'

export interface AttributionOptions {
  /** The requested object, or null if the request specifies no fields. */
  readonly desired: unknown
  /** Whether `desired` is the full object. If so, the fields that it omits are being removed. */
  readonly isFullObject: boolean
  readonly droppedFields: readonly string[]
  readonly manager: string
  /** Null if admission was not traced, so its changes cannot be distinguished from defaults. */
  readonly admissionChanges: readonly AdmissionChange[] | null
  readonly schema: MergeSchema
}

const maxChanges = 2000

/** Diffs the objects and attributes each change to its cause. Both objects must already be redacted. */
export function attributeChanges(
  live: KubeObject | null,
  result: KubeObject,
  options: AttributionOptions,
): readonly AttributedChange[] {
  const { schema } = options
  const before = live === null ? pickIdentity(result) : withoutServerMetadata(live)
  const changes = listChanges(compare(before, withoutServerMetadata(result), { schema }))
  const ownership = readOwnership(result)
  const getOwners = (path: FieldPath): readonly string[] => {
    const indexPath = toIndexPath(result, path)
    return indexPath === null ? [] : ownersAt(ownership, indexPath).map(({ manager }) => manager)
  }
  return changes
    .flatMap(change => splitAddition(change, options))
    .slice(0, maxChanges)
    .map(change => toAttributedChange(change, findCause(change, options, getOwners)))
}

/** The baseline for a new object, so that its type and name are not listed as changes. */
function pickIdentity({ apiVersion, kind, metadata: { name, namespace } }: KubeObject): object {
  return { apiVersion, kind, metadata: { name, ...(namespace === undefined ? {} : { namespace }) } }
}

/** Splits an added subtree, up to depth 12, to attribute requested and server-added parts separately. */
function splitAddition(change: Change, options: AttributionOptions): readonly Change[] {
  if (change.kind !== 'added' || change.path.length > 12) return [change]
  const requested = valueAt(options.desired, change.path)
  if (requested === undefined || isEquivalent(requested, change.after)) return [change]
  const children = getChildren(change.after, change.path, options.schema)
  if (children.length === 0) return [change]
  return children.flatMap(([path, after, index]) =>
    splitAddition({ kind: 'added', path, after, index }, options),
  )
}

type Child = readonly [path: FieldPath, value: unknown, index: number | null]

function getChildren(value: unknown, path: FieldPath, schema: MergeSchema): readonly Child[] {
  if (isMapping(value)) return Object.entries(value).map(([name, child]) => [[...path, name], child, null])
  const listType = schemaAt(path, schema).listType()
  if (!Array.isArray(value) || listType?.type !== 'map') return []
  const items = value.map((item: unknown, index): Child | null => {
    const element = getItemKey(item, listType.keys, listType.defaults)
    return element === null ? null : [[...path, element], item, index]
  })
  return items.includes(null) ? [] : items.filter(item => item !== null)
}

function schemaAt(path: FieldPath, schema: MergeSchema): MergeSchema {
  return path.reduce<MergeSchema>(
    (parent, element) => (typeof element === 'string' ? parent.field(element) : parent.item()),
    schema,
  )
}

function findCause(
  change: Change,
  { desired, isFullObject, droppedFields, manager, admissionChanges }: AttributionOptions,
  getOwners: (path: FieldPath) => readonly string[],
): ChangeCause {
  const field = formatPath(change.path)
  const userCause = { by: 'mine', text: 'your change' } as const
  const requested = valueAt(desired, change.path)
  const isRemovalRequested =
    requested === null ||
    (isFullObject && requested === undefined) ||
    droppedFields.some(item => isWithin(field, item))
  if (change.kind === 'removed' ? isRemovalRequested : isEquivalent(requested, change.after)) return userCause
  if (change.kind === 'moved' && requested !== undefined) return userCause
  const mutations = (admissionChanges ?? []).filter(
    item => isWithin(field, item.field) || isWithin(item.field, field),
  )
  const mutatorNames = [...new Set(mutations.flatMap(({ changedBy }) => changedBy ?? []))]
  const isChangedByUser = requested !== undefined && !isEquivalent(requested, getBeforeAndAfter(change)[0])
  const formatActor = (actor: string): string => (isChangedByUser ? `you, then ${actor}` : actor)
  if (mutatorNames.length > 0) return { by: 'admission', text: formatActor(mutatorNames.join(', then ')) }
  // Attribute the change to the user if the result is the requested value plus server defaults.
  if (change.kind === 'removed' ? requested === undefined : containsAll(change.after, requested))
    return userCause
  if (requested !== undefined) return { by: 'unknown', text: formatActor('API server') }
  const otherManagers = getOwners(change.path).filter(owner => owner !== manager)
  if (otherManagers.length > 0) return { by: 'other', text: [...new Set(otherManagers)].join(', ') }
  if (change.path[0] === 'status') return { by: 'defaulting', text: 'set by API server' }
  if (admissionChanges === null || mutations.length > 0)
    return { by: 'unknown', text: 'defaulting or admission' }
  return { by: 'defaulting', text: 'default' }
}

/** Whether a formatted field path equals `outer` or is nested under it. */
export function isWithin(field: string, outer: string): boolean {
  return field.startsWith(outer) && /^[.[]?$/.test(field.charAt(outer.length))
}

function toAttributedChange(change: Change, cause: ChangeCause): AttributedChange {
  const [before, after] = getBeforeAndAfter(change).map(formatValue)
  return {
    path: change.path,
    field: formatPath(change.path),
    kind: change.kind === 'moved' ? 'changed' : change.kind,
    ...(before === undefined ? {} : { before }),
    ...(after === undefined ? {} : { after }),
    cause,
  }
}

function getBeforeAndAfter(change: Change): readonly [unknown, unknown] {
  return [
    change.kind === 'added' ? undefined : change.before,
    change.kind === 'removed' ? undefined : change.after,
  ]
}

/** Semantic equality: compares quantities by value and ignores key order. */
export function isEquivalent(a: unknown, b: unknown): boolean {
  if (a === b) return true
  if (Array.isArray(a) && Array.isArray(b))
    return a.length === b.length && a.every((item, index) => isEquivalent(item, b[index]))
  if (isMapping(a) && isMapping(b)) {
    const keysA = Object.keys(a).filter(name => a[name] !== undefined && a[name] !== null)
    const keysB = Object.keys(b).filter(name => b[name] !== undefined && b[name] !== null)
    if (keysA.length !== keysB.length) return false
    return keysA.every(name => Object.hasOwn(b, name) && isEquivalent(a[name], b[name]))
  }
  return isSameQuantity(a, b)
}

/** Whether `value` contains everything in `requested`. It may also have server-added fields. */
export function containsAll(value: unknown, requested: unknown): boolean {
  if (isMapping(value) && isMapping(requested))
    return Object.entries(requested).every(
      ([name, inner]) => inner === null || containsAll(value[name], inner),
    )
  if (Array.isArray(value) && Array.isArray(requested))
    return (
      value.length === requested.length && requested.every((item, index) => containsAll(value[index], item))
    )
  return isEquivalent(value, requested)
}

function isSameQuantity(a: unknown, b: unknown): boolean {
  if ((typeof a !== 'string' && typeof a !== 'number') || (typeof b !== 'string' && typeof b !== 'number'))
    return false
  const quantity = quantityToNumber(String(a))
  return quantity !== null && quantity === quantityToNumber(String(b)) && /\d/.test(String(a))
}

/** Converts keyed path elements to indices. Returns null if an item does not exist. */
function toIndexPath(object: unknown, path: FieldPath): readonly (string | number)[] | null {
  const indexPath: (string | number)[] = []
  for (const [depth, element] of path.entries()) {
    if (typeof element === 'string') {
      indexPath.push(element)
      continue
    }
    const list = valueAt(object, path.slice(0, depth))
    const item = valueAt(object, path.slice(0, depth + 1))
    const index = Array.isArray(list) ? list.indexOf(item) : -1
    if (index < 0) return null
    indexPath.push(index)
  }
  return indexPath
}
