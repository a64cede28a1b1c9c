import { type MergeSchema, mergeThreeWay } from '#shared/diff/index.ts'
import { type AppError, appError } from '#shared/errors/index.ts'
import { type FieldPath, formatPath, type KubeObject, withoutManagedFields } from '#shared/kube/index.ts'
import type { PlannedRequest } from '../types.ts'

/**
 * Builds a PUT body that is rebased onto the latest version just before sending. It fails only if another
 * client changed the same field.
 */
export function buildUpdate(
  desired: KubeObject,
  live: KubeObject,
  schema: MergeSchema,
): Pick<PlannedRequest, 'body' | 'refreshBody'> {
  const body = JSON.stringify(desired)
  const refreshBody = (current: KubeObject): string => {
    if (current.metadata.resourceVersion === live.metadata.resourceVersion) return body
    const base = withoutManagedFields(live)
    const theirs = withoutManagedFields(current)
    const { merged, conflicts } = mergeThreeWay({ base, mine: desired, theirs, shape: schema })
    if (conflicts.length > 0) throw concurrentChangeError(conflicts.map(({ path }) => path))
    return JSON.stringify(merged)
  }
  return { body, refreshBody }
}

const maxListedFields = 5

/**
 * Returns the error for an object that another client changed after the user reviewed the plan.
 * @param paths empty if the object was deleted or replaced
 */
export function concurrentChangeError(paths: readonly FieldPath[]): AppError {
  const fields = [...new Set(paths.map(formatPath))]
  const moreSuffix = fields.length > maxListedFields ? ` and ${fields.length - maxListedFields} more` : ''
  const action =
    fields.length === 0
      ? 'deleted the object'
      : `changed ${fields.slice(0, maxListedFields).join(', ')}${moreSuffix}`
  const message = `Not applied: another client ${action} in the meantime. Review the change again.`
  return appError('conflict', message, 'EditConflict')
}
