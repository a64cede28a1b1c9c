import type { PlanRequest } from '#main/features/writes/types.ts'
import type { Operation } from '#shared/ipc/index.ts'
import { kindInfo } from '#shared/kinds/index.ts'
import type { ObjectRef } from '#shared/kube/index.ts'
import { planCsrReview } from './certificates.ts'
import { planContainers, planResize } from './containers.ts'
import { planDelete } from './deletion/delete.ts'
import { planDeleteCollection } from './deletion/deleteCollection.ts'
import { planRemoveFinalizers } from './deletion/removeFinalizers.ts'
import { planArgoSuspend, planRefresh, planSync } from './deliveries/argo.ts'
import { planFluxSuspend, planReconcile } from './deliveries/flux.ts'
import { planDrain } from './drain/plan.ts'
import { planSuspend, planTrigger } from './jobs.ts'
import { planKeys } from './keys.ts'
import { planMetadata } from './metadata.ts'
import { planCordon, planTaints } from './nodes.ts'
import { planBind, planEvict } from './pods.ts'
import type { Planner } from './requests.ts'
import { planRetireVersion } from './retire/plan.ts'
import { planRollBack } from './rollBack.ts'
import { planPause, planRestart } from './rollouts.ts'
import { planScale } from './scale.ts'
import { type OperationContext, readTargets } from './targets.ts'
import { planToken } from './token.ts'

type TargetedType = Exclude<Operation['type'], 'deleteCollection'>

const planSuspendByKind: Planner<'suspend' | 'unsuspend'> = (ctx, targets, operation) => {
  const { operations = [] } = kindInfo(ctx.info)
  if (operations.includes('sync')) return planArgoSuspend(ctx, targets, operation)
  return (operations.includes('reconcile') ? planFluxSuspend : planSuspend)(ctx, targets, operation)
}

const planners: { readonly [Type in TargetedType]: Planner<Type> } = {
  annotations: planMetadata,
  approve: planCsrReview,
  bind: planBind,
  containers: planContainers,
  cordon: planCordon,
  delete: planDelete,
  deny: planCsrReview,
  drain: planDrain,
  evict: planEvict,
  keys: planKeys,
  labels: planMetadata,
  pause: planPause,
  reconcile: planReconcile,
  refresh: planRefresh,
  removeFinalizers: planRemoveFinalizers,
  resize: planResize,
  restart: planRestart,
  resume: planPause,
  retireVersion: planRetireVersion,
  retry: planReconcile,
  rollBack: planRollBack,
  scale: planScale,
  suspend: planSuspendByKind,
  sync: planSync,
  taints: planTaints,
  token: planToken,
  trigger: planTrigger,
  uncordon: planCordon,
  unsuspend: planSuspendByKind,
}

/**
 * Plans the requests and side effects of an operation on objects of one kind.
 * @throws AppError if the operation is invalid for the kind, or for its only target
 */
export async function planOperation(
  ctx: OperationContext,
  refs: readonly ObjectRef[],
  operation: Operation,
): Promise<PlanRequest> {
  // deleteCollection lists its own targets by selector.
  if (operation.type === 'deleteCollection') return planDeleteCollection(ctx, operation)
  const plan = planners[operation.type] as Planner<TargetedType>
  return plan(ctx, await readTargets(ctx, refs), operation)
}
