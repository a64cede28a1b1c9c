import { resourcePath } from '#main/cluster/api/index.ts'
import type { PlannedRequest } from '#main/features/writes/types.ts'
import type { Operation } from '#shared/ipc/index.ts'
import { parseFieldSelector, parseLabelSelector, pluralOf } from '#shared/kube/index.ts'
import { counted } from '#shared/text/index.ts'
import { listKind } from '../listing.ts'
import { consequence, type PlannedOperation } from '../requests.ts'
import { refusal, type Setup } from '../targets.ts'
import { deleteOptions } from './options.ts'
import { previewDeletion } from './preview.ts'

type DeleteCollection = Extract<Operation, { readonly type: 'deleteCollection' }>

/** Dependents are checked for at most this many objects. */
const mostPreviewed = 1000

/** Plans a single request that deletes all objects matching the selectors at execution time. */
export async function planDeleteCollection(setup: Setup, wish: DeleteCollection): Promise<PlannedOperation> {
  const { info } = setup
  const { namespace, labelSelector, fieldSelector } = wish
  check(setup, wish)
  const { found, total, isComplete, unreadable } = await listKind(setup, info, {
    namespace,
    labelSelector,
    fieldSelector,
    most: mostPreviewed,
  })
  if (unreadable !== null) throw refusal('Unreadable', `Cannot list the objects to delete. ${unreadable}`)
  if (total === 0) throw refusal('NothingToDo', `No ${pluralOf(info)} match the selectors.`)
  const what = `${counted(total, info.kind, pluralOf(info))}${namespace === '' ? '' : ` in namespace ${namespace}`}`
  const { consequences } = await previewDeletion(setup, found, wish)
  return {
    title: `Delete ${what}`,
    requests: [requestOf(setup, wish, `all matching objects (${what} at review time)`)],
    consequences: [
      consequence(
        'danger',
        `${what} currently ${total === 1 ? 'matches' : 'match'} the delete request. Matching objects created between this review and the deletion will also be deleted. This cannot be undone.`,
        found,
        total,
      ),
      ...consequences,
      ...(isComplete
        ? []
        : [consequence('warning', `Dependents were checked for only the first ${found.length} objects.`)]),
    ],
    typed: {
      text: String(total),
      why: 'The delete request currently matches this number of objects.',
    },
  }
}

function check({ info }: Setup, { namespace, labelSelector, fieldSelector }: DeleteCollection): void {
  if (!info.verbs.includes('deletecollection'))
    throw refusal(
      'NoDeleteCollection',
      `The API server does not support deletecollection for ${info.resource}. Select the objects to delete instead.`,
    )
  if (info.namespaced && namespace === '')
    throw refusal(
      'NoNamespace',
      `Select a namespace. The API server can delete ${info.resource} in only one namespace per request.`,
    )
  if (!info.namespaced && namespace !== '')
    throw refusal('NoNamespace', `${info.kind} is cluster-scoped. Do not specify a namespace.`)
  for (const parsed of [parseLabelSelector(labelSelector), parseFieldSelector(fieldSelector)])
    if (!parsed.ok) throw refusal('Invalid', `Invalid selector: ${parsed.problem.message}.`)
}

function requestOf({ info }: Setup, wish: DeleteCollection, what: string): PlannedRequest {
  const { labelSelector, fieldSelector, namespace } = wish
  return {
    ref: null,
    kind: info.kind,
    title: `delete ${what}`,
    method: 'DELETE',
    path: resourcePath(info, { namespace }),
    query: {
      ...(labelSelector === '' ? {} : { labelSelector }),
      ...(fieldSelector === '' ? {} : { fieldSelector }),
    },
    contentType: 'application/json',
    body: deleteOptions(wish),
    dryRun: 'query',
    undo: 'none',
    noUndo: 'Deleting by selector cannot be undone.',
  }
}
