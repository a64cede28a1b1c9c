import type { Change } from '#shared/diff/index.ts'
import { type FieldPath, formatPath, type KubeObject, readOwnedFields } from '#shared/kube/index.ts'

/** Returns one row per change, with its path, both values and the field managers on either side. */
export function changeRows(
  changes: readonly Change[],
  sides: readonly KubeObject[],
): readonly (readonly string[])[] {
  const owners = sides.flatMap(readOwnedFields).map(({ owner, paths }) => ({ ...owner, owns: owning(paths) }))
  return changes.map(change => {
    const { path, kind } = change
    const values = [
      'before' in change ? change.before : undefined,
      'after' in change ? change.after : undefined,
    ]
    const texts = kind === 'moved' ? ['', 'reordered'] : values.map(textOf)
    const managers = new Set(owners.filter(({ owns }) => owns(path)).map(({ manager }) => manager))
    return [formatPath(path), ...texts, [...managers].join(', ')]
  })
}

/** Longer values are truncated. The YAML diff shows them in full. */
const longest = 80

function textOf(value: unknown): string {
  const text = JSON.stringify(value) ?? 'absent'
  return text.length > longest ? `${text.slice(0, longest)}…` : text
}

/** Matches the managed paths, their ancestors, and the descendants of managed leaf paths. */
function owning(paths: readonly FieldPath[]): (path: FieldPath) => boolean {
  const above = (path: FieldPath) => path.map((_, length) => formatPath(path.slice(0, length)))
  const [own, outer] = [new Set(paths.map(formatPath)), new Set(paths.flatMap(above))]
  return path => {
    const text = formatPath(path)
    return own.has(text) || outer.has(text) || above(path).some(each => own.has(each) && !outer.has(each))
  }
}
