import type { AppErrorBody } from '#shared/errors/index.ts'
import { type ObjectRef, withoutManagedFields } from '#shared/kube/index.ts'
import { containsSecretData } from '#shared/secrets/index.ts'
import { isSecretRequest } from '../plan/display.ts'
import { isKubeObject } from '../plan/dryRun.ts'
import { parseRequestPath } from '../plan/request.ts'
import type { PlannedStep } from '../plan/step.ts'
import type { SendResult } from '../runs/send.ts'
import type { PlannedRequest, WritesDependencies } from '../types.ts'
import { maxUndoBytes, type StoredEntry, type UndoData } from './writeHistory.ts'

type WriteResult =
  | { readonly outcome: 'done'; readonly sent: SendResult }
  | { readonly outcome: 'failed' | 'unknown'; readonly error: AppErrorBody }

const maxFields = 200

/** In the stored format, `before` holds all undo data. */
export function createHistoryEntry(
  { step, request }: PlannedStep,
  result: WriteResult,
  planSteps: readonly PlannedStep[],
  deps: WritesDependencies,
): Omit<StoredEntry, 'id'> {
  const { context, kind, title } = step
  const { method, path } = request
  const undoData = result.outcome === 'done' ? toUndoData(request, result.sent) : null
  const ref = step.ref ?? getCreatedRef(request, undoData)
  const isSecret = isSecretRequest(request) || containsSecretData(undoData)
  const noUndoReason = getNoUndoReason({ ...request, ref }, result, undoData)
  const canUndo = noUndoReason === null && undoData !== null
  const followUpOf = request.isFollowUp
    ? step.dependsOn.flatMap(index => planSteps[index]?.step.ref ?? [])
    : []
  return {
    ...{ at: deps.clock.now(), context, contextName: deps.contextName(context), ref, kind, title },
    ...{ method, path, outcome: result.outcome },
    message: result.outcome === 'done' ? '' : getRedactedMessage(result.error, isSecret),
    fields: step.changes.slice(0, maxFields).map(({ field }) => field),
    canUndo,
    ...(noUndoReason === null ? {} : { noUndoReason }),
    ...(canUndo ? { before: undoData, isSecret } : {}),
    ...(canUndo && followUpOf.length > 0 ? { followUpOf } : {}),
  }
}

/** Server messages can quote the request, including Secret values. */
function getRedactedMessage({ message, status, reason }: AppErrorBody, isSecret: boolean): string {
  return isSecret && status !== undefined
    ? `The API server rejected the request: ${reason ?? ''} ${status}`
    : message
}

function toUndoData({ method }: PlannedRequest, { response, before }: SendResult): UndoData {
  const after = method !== 'DELETE' && isKubeObject(response) ? response : null
  return {
    object: before && withoutManagedFields(before),
    managedFields: before?.metadata.managedFields,
    uid: after?.metadata.uid ?? '',
    after: after && withoutManagedFields(after),
  }
}

/** Returns the created object's ref if the server generated its name. */
function getCreatedRef(request: PlannedRequest, undoData: UndoData | null): ObjectRef | null {
  const target = parseRequestPath(request)
  if (request.method !== 'POST' || target?.name !== '' || !undoData?.after || undoData.uid === '') return null
  const { group, version, resource, namespace } = target
  return { resource: { group, version, resource }, namespace, name: undoData.after.metadata.name }
}

/** Subresources that can be undone by writing back their previous state. */
const reversibleSubresources = new Set(['', 'scale', 'status'])

function getNoUndoReason(
  request: PlannedRequest,
  result: WriteResult,
  undoData: UndoData | null,
): string | null {
  if (result.outcome === 'failed') return 'The change was not applied.'
  if (result.outcome !== 'done' || undoData === null)
    return 'Undo is unavailable because the result of the change is unknown.'
  if (request.undo === 'none') return request.noUndoReason ?? 'This change cannot be undone.'
  if (request.ref === null) return 'Undo is available only for changes to a single object.'
  if (!reversibleSubresources.has(parseRequestPath(request)?.subresource ?? ''))
    return 'This change cannot be undone.'
  const { object, after, uid } = undoData
  if (object === null && !result.sent.isCreated)
    return 'Undo is unavailable because the previous state could not be read.'
  if (object === null && uid === '')
    return 'Undo is unavailable because the response did not identify the created object.'
  if (request.method !== 'DELETE' && object !== null && after === null)
    return 'Undo is unavailable because the response was lost.'
  if (JSON.stringify(undoData).length > maxUndoBytes)
    return 'Undo is unavailable because the object is too large to store.'
  return null
}
