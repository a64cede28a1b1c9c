import { mergeThreeWay, type Shape } from '#shared/diff/index.ts'
import { AppError } from '#shared/errors/index.ts'
import { type FieldPath, formatPath, type KubeObject, withoutManagedFields } from '#shared/kube/index.ts'
import type { PlannedRequest } from '../types.ts'

/**
 * Builds a PUT body. Controllers write constantly, so it is merged into the latest version before sending,
 * and fails only if the same field changed.
 */
export function updateTo(
  wanted: KubeObject,
  live: KubeObject,
  shape: Shape,
): Pick<PlannedRequest, 'body' | 'renewed'> {
  const body = JSON.stringify(wanted)
  const renewed = (present: KubeObject): string => {
    if (present.metadata.resourceVersion === live.metadata.resourceVersion) return body
    const sides = { base: withoutManagedFields(live), mine: wanted, theirs: withoutManagedFields(present) }
    const { merged, conflicts } = mergeThreeWay({ ...sides, shape })
    if (conflicts.length > 0) throw changedSince(conflicts.map(({ path }) => path))
    return JSON.stringify(merged)
  }
  return { body, renewed }
}

const named = 5

/**
 * The error for changes that the user has not reviewed.
 * @param paths empty if the object was deleted or replaced
 */
export function changedSince(paths: readonly FieldPath[]): AppError {
  const fields = [...new Set(paths.map(formatPath))]
  const more = fields.length > named ? ` and ${fields.length - named} more` : ''
  const what =
    fields.length === 0 ? 'deleted the object' : `changed ${fields.slice(0, named).join(', ')}${more}`
  return new AppError({
    kind: 'conflict',
    reason: 'ChangedSince',
    message: `Not applied: another client ${what} in the meantime. Review the change again.`,
  })
}
