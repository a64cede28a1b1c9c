import { type Change, changesOf, compare, type Shape, withoutBookkeeping } from '#shared/diff/index.ts'
import type { AttributedChange, ChangeCause } from '#shared/ipc/index.ts'
import {
  type FieldPath,
  formatPath,
  isMapping,
  type KubeObject,
  keyOfItem,
  ownersAt,
  quantityNumber,
  readOwnership,
} from '#shared/kube/index.ts'
import type { AdmissionChange } from '../types.ts'
import { valueAt } from './fields.ts'
import { shownValue } from './shown.ts'

export interface Attribution {
  /** The requested object, or null if the request specifies no fields. */
  readonly intent: unknown
  /** Whether the intent is the full object, so that omitted fields are removed. */
  readonly isWhole: boolean
  readonly dropped: readonly string[]
  readonly manager: string
  /** Null if admission was not traced, so its changes cannot be distinguished from defaults. */
  readonly admission: readonly AdmissionChange[] | null
  readonly shape: Shape
}

const mostChanges = 2000

/** Diffs the objects and attributes each change to its cause. Both objects must already be redacted. */
export function attributedChanges(
  live: KubeObject | null,
  result: KubeObject,
  attribution: Attribution,
): readonly AttributedChange[] {
  const { shape } = attribution
  const before = live === null ? identityOf(result) : withoutBookkeeping(live)
  const changes = changesOf(compare(before, withoutBookkeeping(result), { shape }))
  const ownership = readOwnership(result)
  const owners = (path: FieldPath): readonly string[] => {
    const places = indicesOf(result, path)
    return places === null ? [] : ownersAt(ownership, places).map(({ manager }) => manager)
  }
  return changes
    .flatMap(change => parted(change, attribution))
    .slice(0, mostChanges)
    .map(change => told(change, causeOf(change, attribution, owners)))
}

/** The baseline for a new object, so that its type and name are not listed as changes. */
function identityOf({ apiVersion, kind, metadata: { name, namespace } }: KubeObject): object {
  return { apiVersion, kind, metadata: { name, ...(namespace === undefined ? {} : { namespace }) } }
}

/** Splits an added subtree so that requested and server-added parts are attributed separately. */
function parted(change: Change, attribution: Attribution): readonly Change[] {
  if (change.kind !== 'added' || change.path.length > 12) return [change]
  const asked = valueAt(attribution.intent, change.path)
  if (asked === undefined || isSame(asked, change.after)) return [change]
  return partsOf(change.after, change.path, attribution.shape)
    .flatMap(([path, after, index]) => parted({ kind: 'added', path, after, index }, attribution))
    .concat(isParted(change.after, change.path, attribution.shape) ? [] : [change])
}

type Part = readonly [path: FieldPath, value: unknown, index: number | null]

function partsOf(value: unknown, path: FieldPath, shape: Shape): readonly Part[] {
  if (isMapping(value)) return Object.entries(value).map(([name, inner]) => [[...path, name], inner, null])
  const keys = keysAt(path, shape)
  if (!Array.isArray(value) || keys === null) return []
  const items = value.map((item: unknown, index): Part | null => {
    const element = keyOfItem(item, keys.fields, keys.defaults)
    return element === null ? null : [[...path, element], item, index]
  })
  return items.includes(null) ? [] : items.filter(item => item !== null)
}

const isParted = (value: unknown, path: FieldPath, shape: Shape): boolean =>
  partsOf(value, path, shape).length > 0

function keysAt(path: FieldPath, shape: Shape) {
  const pairing = shapeAt(path, shape).pairing()
  return pairing?.type === 'map' ? { fields: pairing.keys, defaults: pairing.defaults } : null
}

function shapeAt(path: FieldPath, shape: Shape): Shape {
  return path.reduce<Shape>(
    (inner, element) => (typeof element === 'string' ? inner.field(element) : inner.item()),
    shape,
  )
}

function causeOf(
  change: Change,
  { intent, isWhole, dropped, manager, admission }: Attribution,
  owners: (path: FieldPath) => readonly string[],
): ChangeCause {
  const field = formatPath(change.path)
  const mine = { by: 'mine', text: 'your change' } as const
  const asked = valueAt(intent, change.path)
  const isGone =
    asked === null || (isWhole && asked === undefined) || dropped.some(each => isWithin(field, each))
  if (change.kind === 'removed' ? isGone : isSame(asked, change.after)) return mine
  if (change.kind === 'moved' && asked !== undefined) return mine
  const acting = (admission ?? []).filter(each => isWithin(field, each.field) || isWithin(each.field, field))
  const names = [...new Set(acting.flatMap(({ by }) => by ?? []))]
  const isChangedByMe = asked !== undefined && !isSame(asked, sidesOf(change)[0])
  const after = (who: string): string => (isChangedByMe ? `you, then ${who}` : who)
  if (names.length > 0) return { by: 'admission', text: after(names.join(', then ')) }
  // An atomic value can include server defaults and still be the user's change.
  if (change.kind === 'removed' ? asked === undefined : isContained(change.after, asked)) return mine
  if (asked !== undefined) return { by: 'unknown', text: after('API server') }
  const others = owners(change.path).filter(owner => owner !== manager)
  if (others.length > 0) return { by: 'other', text: [...new Set(others)].join(', ') }
  if (change.path[0] === 'status') return { by: 'defaulting', text: 'set by API server' }
  if (admission === null || acting.length > 0) return { by: 'unknown', text: 'defaulting or admission' }
  return { by: 'defaulting', text: 'default' }
}

/** Whether a formatted field path equals `outer` or is nested under it. */
export function isWithin(field: string, outer: string): boolean {
  return field.startsWith(outer) && /^[.[]?$/.test(field.charAt(outer.length))
}

function told(change: Change, cause: ChangeCause): AttributedChange {
  const [before, after] = sidesOf(change).map(shownValue)
  return {
    path: change.path,
    field: formatPath(change.path),
    kind: change.kind === 'moved' ? 'changed' : change.kind,
    ...(before === undefined ? {} : { before }),
    ...(after === undefined ? {} : { after }),
    cause,
  }
}

function sidesOf(change: Change): readonly [unknown, unknown] {
  switch (change.kind) {
    case 'added':
      return [undefined, change.after]
    case 'removed':
      return [change.before, undefined]
    case 'changed':
    case 'moved':
      return [change.before, change.after]
  }
}

/** Semantic equality: compares quantities by value and ignores key order. */
export function isSame(a: unknown, b: unknown): boolean {
  if (a === b) return true
  if (Array.isArray(a) && Array.isArray(b))
    return a.length === b.length && a.every((item, index) => isSame(item, b[index]))
  if (isMapping(a) && isMapping(b)) {
    const names = Object.keys(a).filter(name => a[name] !== undefined && a[name] !== null)
    const others = Object.keys(b).filter(name => b[name] !== undefined && b[name] !== null)
    return (
      names.length === others.length &&
      names.every(name => Object.hasOwn(b, name) && isSame(a[name], b[name]))
    )
  }
  return isSameAmount(a, b)
}

/** Whether `value` contains everything in `requested`. It may also have server-added fields. */
export function isContained(value: unknown, asked: unknown): boolean {
  if (isMapping(value) && isMapping(asked))
    return Object.entries(asked).every(([name, inner]) => inner === null || isContained(value[name], inner))
  if (Array.isArray(value) && Array.isArray(asked))
    return value.length === asked.length && asked.every((item, index) => isContained(value[index], item))
  return isSame(value, asked)
}

function isSameAmount(a: unknown, b: unknown): boolean {
  if ((typeof a !== 'string' && typeof a !== 'number') || (typeof b !== 'string' && typeof b !== 'number'))
    return false
  const amount = quantityNumber(String(a))
  return amount !== null && amount === quantityNumber(String(b)) && /\d/.test(String(a))
}

/** Converts keyed path elements to indices. Returns null if an item does not exist. */
function indicesOf(object: unknown, path: FieldPath): readonly (string | number)[] | null {
  const places: (string | number)[] = []
  for (const [at, element] of path.entries()) {
    if (typeof element === 'string') {
      places.push(element)
      continue
    }
    const list = valueAt(object, path.slice(0, at))
    const item = valueAt(object, path.slice(0, at + 1))
    const index = Array.isArray(list) ? list.indexOf(item) : -1
    if (index < 0) return null
    places.push(index)
  }
  return places
}
