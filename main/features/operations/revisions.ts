import { readRevisions, type WorkloadRevision } from '#shared/changes/index.ts'
import { kindInfo, selectorAt } from '#shared/kinds/index.ts'
import { printLabelSelector } from '#shared/kube/index.ts'
import { listByGroupKind } from './listing.ts'
import { type OperationContext, operationError, type Target } from './targets.ts'

/**
 * Lists the revisions that a workload can roll back to, newest first.
 * @throws AppError if the kind has no revisions or they cannot be listed
 */
export async function listRevisions(
  ctx: OperationContext,
  target: Target,
): Promise<readonly WorkloadRevision[]> {
  const { revisionKind } = kindInfo(ctx.info)
  if (revisionKind === undefined)
    throw operationError('WrongKind', 'Only Deployments, StatefulSets and DaemonSets have revisions.')
  const { items, listError } = await listByGroupKind(ctx, revisionKind, {
    namespace: target.ref.namespace,
    labelSelector: printLabelSelector(selectorAt(target.object, 'spec', 'selector') ?? []),
  })
  if (listError !== null) throw operationError('Unreadable', `Cannot list revisions. ${listError}`)
  return readRevisions(
    target.object,
    items.map(({ object }) => object),
  )
}
