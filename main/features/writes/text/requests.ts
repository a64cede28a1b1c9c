import { resourcePath } from '#main/cluster/api/index.ts'
import type { WriteMethod } from '#shared/ipc/index.ts'
import { appFieldManager, formatObjectName } from '../plan/request.ts'
import { buildUpdate, concurrentChangeError } from '../plan/update.ts'
import type { PlannedRequest } from '../types.ts'
import { buildApplyRequests } from './apply.ts'
import { withLocalFields } from './portable.ts'
import { toStatusRequest } from './status.ts'
import type { WriteTarget } from './types.ts'

export interface WriteOptions {
  readonly method: Exclude<WriteMethod, { type: 'patch' }>
  readonly fieldValidation: string
  readonly subresource?: 'status' | undefined
}

/**
 * Builds the request for one object, preceded by a field ownership change if needed.
 * @throws AppError `invalid` for an invalid name, or `conflict` if an edited field changed concurrently
 */
export function buildRequests(
  document: WriteTarget,
  { method, fieldValidation, subresource }: WriteOptions,
): readonly PlannedRequest[] {
  const { object, ref, resolvedKind, namespace, live, edit, schema, isStatusIgnored } = document
  const displayName = formatObjectName(object.kind, { namespace, name: object.metadata.name ?? '' })
  const verb = method.type === 'overwrite' && live === null ? 'create' : method.type
  const request: PlannedRequest = {
    ref,
    kind: object.kind,
    objectLabel: displayName,
    title: `${verb} ${displayName}`,
    dryRun: 'query',
    method: verb === 'create' ? 'POST' : 'PUT',
    path: resourcePath(resolvedKind, verb === 'create' || ref === null ? { namespace } : ref),
    query: { fieldManager: appFieldManager, fieldValidation },
    contentType: 'application/json',
    isStatusIgnored: isStatusIgnored && method.type !== 'create' && subresource === undefined,
  }
  if (verb === 'create') return [{ ...request, body: JSON.stringify(object) }]
  if (subresource === 'status') {
    const body = JSON.stringify({ status: object.status })
    const contentType = 'application/merge-patch+json'
    return isStatusIgnored ? [toStatusRequest({ ...request, method: 'PATCH', contentType, body })] : []
  }
  if (edit !== null && edit.concurrentChanges.length > 0) throw concurrentChangeError(edit.concurrentChanges)
  if (method.type === 'apply') return buildApplyRequests(document, method, request, displayName)
  if (edit !== null && live !== null) return [{ ...request, ...buildUpdate(edit.desired, live, schema) }]
  if (method.type === 'overwrite' && live !== null)
    return [{ ...request, ...buildUpdate(withLocalFields(object, live), live, schema) }]
  const metadata = { resourceVersion: live?.metadata.resourceVersion, ...object.metadata }
  return [{ ...request, body: JSON.stringify({ ...object, metadata }) }]
}
