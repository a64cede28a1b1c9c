import { assertNever } from '#shared/errors/index.ts'
import type { Operation } from '#shared/ipc/index.ts'
import type { ObjectRef } from '#shared/kube/index.ts'
import { planCsrReview } from './certificates.ts'
import { planContainers, planResize } from './containers.ts'
import { planDelete } from './deletion/delete.ts'
import { planDeleteCollection } from './deletion/deleteCollection.ts'
import { planRemoveFinalizers } from './deletion/removeFinalizers.ts'
import { planDrain } from './drain/plan.ts'
import { planSuspend, planTrigger } from './jobs.ts'
import { planKeys } from './keys.ts'
import { planMetadata } from './metadata.ts'
import { planCordon, planTaints } from './nodes.ts'
import { planBind, planEvict } from './pods.ts'
import type { PlannedOperation } from './requests.ts'
import { planRollBack } from './rollBack.ts'
import { planPause, planRestart } from './rollouts.ts'
import { planScale } from './scale.ts'
import { type OperationContext, readTargets, type Targets } from './targets.ts'
import { planToken } from './token.ts'

/**
 * Plans the requests and side effects of an operation on objects of one kind.
 * @throws AppError if the operation is invalid for the kind, or for its only target
 */
export async function planOperation(
  ctx: OperationContext,
  refs: readonly ObjectRef[],
  operation: Operation,
): Promise<PlannedOperation> {
  // deleteCollection lists its own targets by selector.
  if (operation.type === 'deleteCollection') return planDeleteCollection(ctx, operation)
  return planTargeted(ctx, await readTargets(ctx, refs), operation)
}

type TargetedOperation = Exclude<Operation, { readonly type: 'deleteCollection' }>

async function planTargeted(
  ctx: OperationContext,
  targets: Targets,
  operation: TargetedOperation,
): Promise<PlannedOperation> {
  switch (operation.type) {
    case 'scale':
      return planScale(ctx, targets, operation)
    case 'restart':
      return planRestart(ctx, targets)
    case 'pause':
    case 'resume':
      return planPause(ctx, targets, operation.type === 'pause')
    case 'rollBack':
      return planRollBack(ctx, targets, operation.revision)
    case 'cordon':
    case 'uncordon':
      return planCordon(ctx, targets, operation.type === 'cordon')
    case 'drain':
      return planDrain(ctx, targets, operation)
    case 'labels':
    case 'annotations':
      return planMetadata(ctx, targets, operation)
    case 'taints':
      return planTaints(ctx, targets, operation)
    case 'evict':
      return planEvict(ctx, targets, operation)
    case 'resize':
      return planResize(ctx, targets, operation)
    case 'containers':
      return planContainers(ctx, targets, operation)
    case 'token':
      return planToken(ctx, targets, operation)
    case 'approve':
    case 'deny':
      return planCsrReview(ctx, targets, operation)
    case 'bind':
      return planBind(ctx, targets, operation.node)
    case 'suspend':
    case 'unsuspend':
      return planSuspend(ctx, targets, operation.type === 'suspend')
    case 'trigger':
      return planTrigger(ctx, targets, operation.jobName)
    case 'keys':
      return planKeys(ctx, targets, operation)
    case 'delete':
      return planDelete(ctx, targets, operation)
    case 'removeFinalizers':
      return planRemoveFinalizers(ctx, targets, operation.finalizers)
    default:
      return assertNever(operation)
  }
}
