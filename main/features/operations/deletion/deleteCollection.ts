import { resourcePath } from '#main/cluster/api/index.ts'
import type { PlannedRequest, PlanRequest } from '#main/features/writes/types.ts'
import type { Operation } from '#shared/ipc/index.ts'
import { parseFieldSelector, parseLabelSelector, pluralOf } from '#shared/kube/index.ts'
import { pluralize } from '#shared/text/index.ts'
import { listKind } from '../listing.ts'
import { createConsequence, warningIf } from '../requests.ts'
import { type OperationContext, operationError } from '../targets.ts'
import { buildDeleteBody } from './options.ts'
import { previewDeletion } from './preview.ts'

type DeleteCollection = Extract<Operation, { readonly type: 'deleteCollection' }>

/** Dependents are checked for at most this many objects. */
const maxPreviewedObjects = 1000

/** Plans a single request that deletes all objects matching the selectors at execution time. */
export async function planDeleteCollection(
  ctx: OperationContext,
  operation: DeleteCollection,
): Promise<PlanRequest> {
  const { info } = ctx
  const { namespace, labelSelector, fieldSelector } = operation
  validate(ctx, operation)
  const options = { namespace, labelSelector, fieldSelector, limit: maxPreviewedObjects }
  const { items, total, isComplete, listError } = await listKind(ctx, info, options)
  if (listError !== null)
    throw operationError('Unreadable', `Cannot list the objects to delete. ${listError}`)
  if (total === 0) throw operationError('NothingToDo', `No ${pluralOf(info)} match the selectors.`)
  const description = `${pluralize(total, info.kind, pluralOf(info))}${namespace === '' ? '' : ` in namespace ${namespace}`}`
  const { consequences } = await previewDeletion(ctx, items, operation)
  return {
    title: `Delete ${description}`,
    requests: [createRequest(ctx, operation, `all matching objects (${description} at review time)`)],
    consequences: [
      createConsequence(
        'danger',
        `${description} currently ${total === 1 ? 'matches' : 'match'} the delete request. Matching objects created between this review and the deletion will also be deleted. This cannot be undone.`,
        items,
        total,
      ),
      ...consequences,
      ...warningIf(!isComplete, `Dependents were checked for only the first ${items.length} objects.`),
    ],
    confirmation: {
      text: String(total),
      reason: 'The delete request currently matches this number of objects.',
    },
  }
}

function validate(
  { info }: OperationContext,
  { namespace, labelSelector, fieldSelector }: DeleteCollection,
): void {
  if (!info.verbs.includes('deletecollection'))
    throw operationError(
      'NoDeleteCollection',
      `The API server does not support deletecollection for ${info.resource}. Select the objects to delete instead.`,
    )
  if (info.namespaced && namespace === '')
    throw operationError(
      'NoNamespace',
      `Select a namespace. The API server can delete ${info.resource} in only one namespace per request.`,
    )
  if (!info.namespaced && namespace !== '')
    throw operationError('NoNamespace', `${info.kind} is cluster-scoped. Do not specify a namespace.`)
  for (const parsed of [parseLabelSelector(labelSelector), parseFieldSelector(fieldSelector)])
    if (!parsed.ok) throw operationError('Invalid', `Invalid selector: ${parsed.problem.message}.`)
}

function createRequest(
  { info }: OperationContext,
  operation: DeleteCollection,
  description: string,
): PlannedRequest {
  const { labelSelector, fieldSelector, namespace } = operation
  return {
    ref: null,
    kind: info.kind,
    title: `delete ${description}`,
    method: 'DELETE',
    path: resourcePath(info, { namespace }),
    query: {
      ...(labelSelector === '' ? {} : { labelSelector }),
      ...(fieldSelector === '' ? {} : { fieldSelector }),
    },
    contentType: 'application/json',
    body: buildDeleteBody(operation),
    dryRun: 'query',
    undo: 'none',
    noUndoReason: 'Deleting by selector cannot be undone.',
  }
}
