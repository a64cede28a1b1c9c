import { kubectlManager, lastAppliedPath } from '#shared/apiserver/apply/kubectl.ts'
import type { ApplyConflict } from '#shared/apiserver/apply/predict.ts'
import { parseServerPath, valueAt } from '#shared/diff/index.ts'
import { type AppErrorBody, isAppError } from '#shared/errors/index.ts'
import type { FieldConflict } from '#shared/ipc/index.ts'
import { formatPath, type KubeObject, omitUndefined } from '#shared/kube/index.ts'
import type { PlannedRequest } from '../types.ts'
import { formatValue } from './display.ts'
import { appFieldManager } from './request.ts'

/**
 * Message format from structured-merge-diff, merge/conflict.go, and apiserver,
 * fieldmanager/internal/conflict.go.
 */
const conflictPattern = /^(.*): conflict with ("(?:[^"\\]|\\.)*")/

/** A rollout updates a workload's status many times in a row, and each update can cause a version conflict. */
export const maxVersionRetries = 20

/** Whether the object changed after it was read. Field ownership conflicts have causes; these do not. */
export function isVersionConflict(error: unknown): boolean {
  if (!isAppError(error)) return false
  const { status, reason, causes } = error.body
  return status === 409 && reason === 'Conflict' && !causes?.length
}

/** Extracts field ownership conflicts from an apply error. Both objects must already be redacted. */
export function parseConflicts(
  error: AppErrorBody,
  requested: unknown,
  live: KubeObject | null,
): readonly FieldConflict[] {
  if (error.status !== 409) return []
  const byField = new Map<string, FieldConflict>()
  for (const cause of error.causes ?? []) {
    const [, serverPath = '', quotedManager = '""'] = conflictPattern.exec(cause) ?? []
    if (serverPath === '') continue
    const path = parseServerPath(serverPath, [requested, live])
    const field = formatPath(path)
    const managers = [...(byField.get(field)?.managers ?? []), String(JSON.parse(quotedManager))]
    const values = formatConflictValues(requested, live, path)
    byField.set(field, { path, field, managers: [...new Set(managers)], ...values })
  }
  return [...byField.values()]
}

/** Whether a conflict involves only our own field manager or the last-applied annotation. */
export function isOwnConflict({ query }: PlannedRequest, { path, managers }: ApplyConflict): boolean {
  const fieldManager = query?.fieldManager
  return (
    formatPath(path) === formatPath(lastAppliedPath) ||
    managers.every(
      manager => manager === fieldManager || (fieldManager === kubectlManager && manager === appFieldManager),
    )
  )
}

export function formatConflictValues(
  requested: unknown,
  live: unknown,
  path: FieldConflict['path'],
): Pick<FieldConflict, 'draftValue' | 'liveValue'> {
  const [draftValue, liveValue] = [requested, live].map(value => formatValue(valueAt(value, path)))
  return omitUndefined({ draftValue, liveValue })
}
