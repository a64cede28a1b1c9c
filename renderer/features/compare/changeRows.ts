import type { Change } from '#shared/diff/index.ts'
import { type FieldPath, formatPath, type KubeObject, readOwnedFields } from '#shared/kube/index.ts'

/** Returns one row per change, with its path, both values and the field managers on either side. */
export function buildChangeRows(
  changes: readonly Change[],
  sides: readonly KubeObject[],
): readonly (readonly string[])[] {
  const owners = sides
    .flatMap(readOwnedFields)
    .map(({ owner, paths }) => ({ ...owner, owns: createOwnershipMatcher(paths) }))
  return changes.map(change => {
    const { path, kind } = change
    const values = [
      'before' in change ? change.before : undefined,
      'after' in change ? change.after : undefined,
    ]
    const texts = kind === 'moved' ? ['', 'reordered'] : values.map(formatValue)
    const managers = new Set(owners.filter(({ owns }) => owns(path)).map(({ manager }) => manager))
    return [formatPath(path), ...texts, [...managers].join(', ')]
  })
}

/** Longer values are truncated. The YAML diff shows them in full. */
const maxValueLength = 80

function formatValue(value: unknown): string {
  const text = JSON.stringify(value) ?? 'absent'
  return text.length > maxValueLength ? `${text.slice(0, maxValueLength)}…` : text
}

/** Matches the managed paths, their ancestors, and the descendants of managed leaf paths. */
function createOwnershipMatcher(paths: readonly FieldPath[]): (path: FieldPath) => boolean {
  const getAncestors = (path: FieldPath) => path.map((_, length) => formatPath(path.slice(0, length)))
  const [owned, ancestors] = [new Set(paths.map(formatPath)), new Set(paths.flatMap(getAncestors))]
  return path => {
    const text = formatPath(path)
    return (
      owned.has(text) ||
      ancestors.has(text) ||
      getAncestors(path).some(ancestor => owned.has(ancestor) && !ancestors.has(ancestor))
    )
  }
}
