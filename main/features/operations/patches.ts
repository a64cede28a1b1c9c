import type { PlannedRequest } from '#main/features/writes/types.ts'
import {
  at,
  type FieldPath,
  formatPath,
  isMapping,
  type PathElement,
  parsePointer,
} from '#shared/kube/index.ts'

/** A JSON Patch operation (RFC 6902). */
export interface PatchStep {
  readonly op: 'test' | 'add' | 'remove' | 'replace'
  readonly path: string
  readonly value?: unknown
}

export type PatchForm = 'json' | 'merge' | 'strategic'

/**
 * Sets a field only if it is unchanged since it was read, to avoid overwriting concurrent writes. The parent
 * must exist. Passing `undefined` removes the field.
 */
export function replaceIfUnchanged(
  object: unknown,
  path: readonly string[],
  after: unknown,
): readonly PatchStep[] {
  const pointer = `/${path.map(escapePointer).join('/')}`
  const before = at(object, ...path)
  const test: PatchStep = { op: 'test', path: pointer, value: before ?? null }
  if (after !== undefined) return [test, { op: 'add', path: pointer, value: after }]
  return before === undefined ? [] : [test, { op: 'remove', path: pointer }]
}

/** Escapes a JSON Pointer segment (RFC 6901). */
function escapePointer(name: string): string {
  return name.replaceAll('~', '~0').replaceAll('/', '~1')
}

/** Returns the fields that a patch sets and removes, so that they can be distinguished from side effects. */
export function askedBy(form: PatchForm, patch: unknown): Pick<PlannedRequest, 'intent' | 'dropped'> {
  if (form !== 'json') return { dropped: nullsIn(patch, []).map(formatPath) }
  const steps = patch as readonly PatchStep[]
  const set = steps.filter(({ op, path }) => (op === 'add' || op === 'replace') && !path.endsWith('/-'))
  const removed = steps.filter(({ op }) => op === 'remove')
  return {
    intent: set.reduce<unknown>((whole, { path, value }) => withField(whole, parsePointer(path), value), {}),
    dropped: removed.map(({ path }) => formatPath(parsePointer(path))),
  }
}

function withField(whole: unknown, [field, ...rest]: readonly string[], value: unknown): unknown {
  if (field === undefined) return value
  const fields = isMapping(whole) ? whole : {}
  return { ...fields, [field]: withField(fields[field], rest, value) }
}

/** Returns the paths that a merge patch removes. List items are identified by name. */
function nullsIn(value: unknown, path: FieldPath): readonly FieldPath[] {
  if (value === null) return [path]
  if (Array.isArray(value))
    return value.flatMap((item: unknown) => {
      const element = elementOf(item)
      return element === null ? [] : nullsIn(item, [...path, element])
    })
  if (!isMapping(value)) return []
  if (value.$patch === 'delete') return [path]
  return Object.entries(value).flatMap(([field, inner]) => nullsIn(inner, [...path, field]))
}

function elementOf(item: unknown): PathElement | null {
  return isMapping(item) && typeof item.name === 'string' ? { key: [['name', item.name]] } : null
}
