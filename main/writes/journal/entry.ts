import type { AppErrorBody } from '../../../shared/errors/index.ts'
import type { KubeObject, ObjectRef } from '../../../shared/kube/index.ts'
import { isObject } from '../plan/ask.ts'
import { withoutOwners } from '../plan/fields.ts'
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

/** What is written down of a write that was sent. */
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

/** Servers repeat in their messages what was sent. */
function messageOf({ message, status, reason }: AppErrorBody, isSecret: boolean): string {
  return isSecret && status !== undefined ? `The server refused it: ${reason ?? ''} ${status}` : message
}

function beforeOf(
  { method }: PlannedRequest,
  { answer, before }: { readonly answer: unknown; readonly before: KubeObject | null },
): Before {
  const after = method !== 'DELETE' && isObject(answer) ? answer : null
  return {
    object: before && withoutOwners(before),
    managedFields: before?.metadata.managedFields,
    uid: after?.metadata.uid ?? '',
    after: after && withoutOwners(after),
  }
}

/** The object whose name the server chose. */
function createdBy(request: PlannedRequest, before: Before | null): ObjectRef | null {
  const place = placeOfRequest(request)
  if (request.method !== 'POST' || place?.name !== '' || !before?.after || before.uid === '') return null
  const { group, version, resource, namespace } = place
  return { resource: { group, version, resource }, namespace, name: before.after.metadata.name }
}

/** Subresources that are written back as they were. */
const reversible = new Set(['', 'scale', 'status'])

function whyNoUndo(request: PlannedRequest, result: Result, before: Before | null): string | null {
  if (result.outcome === 'failed') return 'It was not carried out.'
  if (result.outcome !== 'done' || before === null) return 'Nobody knows whether it was carried out.'
  if (request.undo === 'none') return request.noUndo ?? 'It cannot be made undone.'
  if (request.ref === null) return 'It was of no single object.'
  if (!reversible.has(placeOfRequest(request)?.subresource ?? '')) return 'It cannot be made undone.'
  const { object, after, uid } = before
  if (object === null && !result.sent.isCreated) return 'What was there before could not be read.'
  if (object === null && uid === '') return 'The server did not tell which object it made.'
  if (request.method !== 'DELETE' && object !== null && after === null)
    return 'The answer was lost, so that it is not known what the write left.'
  if (JSON.stringify(before).length > mostBeforeBytes) return 'The object is too large to be kept.'
  return null
}
