import type { AppErrorBody } from '#shared/errors/index.ts'
import { type KubeObject, type ObjectRef, withoutManagedFields } from '#shared/kube/index.ts'
import { isObject } from '../plan/ask.ts'
import { placeOfRequest } from '../plan/place.ts'
import { isOfSecret } from '../plan/shown.ts'
import type { PlannedStep } from '../plan/step.ts'
import type { PlannedRequest, WritesSources } from '../types.ts'
import { type Before, mostBeforeBytes, type StoredEntry } from './journal.ts'

type Result =
  | {
      readonly outcome: 'done'
      readonly sent: {
        readonly answer: unknown
        readonly before: KubeObject | null
        readonly isCreated: boolean
      }
    }
  | { readonly outcome: 'failed' | 'unknown'; readonly error: AppErrorBody }

const mostFields = 200

export function entryOf(
  { step, request }: PlannedStep,
  result: Result,
  sources: WritesSources,
): Omit<StoredEntry, 'id'> {
  const { context, kind, title } = step
  const { method, path } = request
  const before = result.outcome === 'done' ? beforeOf(request, result.sent) : null
  const ref = step.ref ?? createdBy(request, before)
  const isSecret = isOfSecret(request, sources)
  const noUndo = whyNoUndo({ ...request, ref }, result, before)
  const isKept = noUndo === null && before !== null
  return {
    ...{ at: sources.clock.now(), context, contextName: sources.contextName(context), ref, kind, title },
    ...{ method, path, outcome: result.outcome },
    message: result.outcome === 'done' ? '' : messageOf(result.error, isSecret),
    fields: step.changes.slice(0, mostFields).map(({ field }) => field),
    canUndo: isKept,
    ...(noUndo === null ? {} : { noUndo }),
    ...(isKept ? { before, isSecret } : {}),
  }
}

/** Server messages can quote the request, including Secret values. */
function messageOf({ message, status, reason }: AppErrorBody, isSecret: boolean): string {
  return isSecret && status !== undefined
    ? `The API server rejected the request: ${reason ?? ''} ${status}`
    : message
}

function beforeOf(
  { method }: PlannedRequest,
  { answer, before }: { readonly answer: unknown; readonly before: KubeObject | null },
): Before {
  const after = method !== 'DELETE' && isObject(answer) ? answer : null
  return {
    object: before && withoutManagedFields(before),
    managedFields: before?.metadata.managedFields,
    uid: after?.metadata.uid ?? '',
    after: after && withoutManagedFields(after),
  }
}

/** Returns the created object's ref if the server generated its name. */
function createdBy(request: PlannedRequest, before: Before | null): ObjectRef | null {
  const place = placeOfRequest(request)
  if (request.method !== 'POST' || place?.name !== '' || !before?.after || before.uid === '') return null
  const { group, version, resource, namespace } = place
  return { resource: { group, version, resource }, namespace, name: before.after.metadata.name }
}

/** Subresources that can be undone by writing back their previous state. */
const reversible = new Set(['', 'scale', 'status'])

function whyNoUndo(request: PlannedRequest, result: Result, before: Before | null): string | null {
  if (result.outcome === 'failed') return 'The change was not applied.'
  if (result.outcome !== 'done' || before === null)
    return 'Undo is unavailable because the result of the change is unknown.'
  if (request.undo === 'none') return request.noUndo ?? 'This change cannot be undone.'
  if (request.ref === null) return 'Undo is available only for changes to a single object.'
  if (!reversible.has(placeOfRequest(request)?.subresource ?? '')) return 'This change cannot be undone.'
  const { object, after, uid } = before
  if (object === null && !result.sent.isCreated)
    return 'Undo is unavailable because the previous state could not be read.'
  if (object === null && uid === '')
    return 'Undo is unavailable because the response did not identify the created object.'
  if (request.method !== 'DELETE' && object !== null && after === null)
    return 'Undo is unavailable because the response was lost.'
  if (JSON.stringify(before).length > mostBeforeBytes)
    return 'Undo is unavailable because the object is too large to store.'
  return null
}
