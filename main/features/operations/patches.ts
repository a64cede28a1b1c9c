import type { PatchType } from '#main/features/writes/plan/request.ts'
import type { PlannedRequest } from '#main/features/writes/types.ts'
import { withValue } from '#shared/diff/index.ts'
import {
  at,
  type FieldPath,
  formatPath,
  formatPointer,
  isMapping,
  type PathElement,
  parsePointer,
} from '#shared/kube/index.ts'

/** A JSON Patch operation (RFC 6902). */
export interface JsonPatchOperation {
  readonly op: 'test' | 'add' | 'remove' | 'replace'
  readonly path: string
  readonly value?: unknown
}

/**
 * Sets a field only if it is unchanged since it was read, to avoid overwriting concurrent writes. The parent
 * must exist. Passing `undefined` removes the field.
 */
export function replaceIfUnchanged(
  object: unknown,
  path: readonly string[],
  newValue: unknown,
): readonly JsonPatchOperation[] {
  const pointer = formatPointer(path)
  const oldValue = at(object, ...path)
  const test: JsonPatchOperation = { op: 'test', path: pointer, value: oldValue ?? null }
  if (newValue !== undefined) return [test, { op: 'add', path: pointer, value: newValue }]
  return oldValue === undefined ? [] : [test, { op: 'remove', path: pointer }]
}

/** Returns the fields that a patch sets and removes, so that they can be distinguished from side effects. */
export function getPatchIntent(
  type: PatchType,
  patch: unknown,
): Pick<PlannedRequest, 'requestedObject' | 'droppedFields'> {
  if (type !== 'json') return { droppedFields: findRemovedPaths(patch, []).map(formatPath) }
  const operations = patch as readonly JsonPatchOperation[]
  const writes = operations.filter(
    ({ op, path }) => (op === 'add' || op === 'replace') && !path.endsWith('/-'),
  )
  const removals = operations.filter(({ op }) => op === 'remove')
  return {
    requestedObject: writes.reduce<unknown>(
      (object, { path, value }) => withValue(object, parsePointer(path), value),
      {},
    ),
    droppedFields: removals.map(({ path }) => formatPath(parsePointer(path))),
  }
}

/** Returns the paths that a merge patch removes. List items are identified by name. */
function findRemovedPaths(value: unknown, path: FieldPath): readonly FieldPath[] {
  if (value === null) return [path]
  if (Array.isArray(value))
    return value.flatMap((item: unknown) => {
      const element = toPathElement(item)
      return element === null ? [] : findRemovedPaths(item, [...path, element])
    })
  if (!isMapping(value)) return []
  if (value.$patch === 'delete') return [path]
  return Object.entries(value).flatMap(([field, child]) => findRemovedPaths(child, [...path, field]))
}

function toPathElement(item: unknown): PathElement | null {
  return isMapping(item) && typeof item.name === 'string' ? { key: [['name', item.name]] } : null
}
