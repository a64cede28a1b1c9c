import type { FollowUps, PlannedRequest, PlanRequest } from '#main/features/writes/types.ts'
import { isAppError, isCanceled } from '#shared/errors/index.ts'
import { type ObjectRef, resourceKey } from '#shared/kube/index.ts'
import { createConsequence } from './requests.ts'

/**
 * Plans the restarts that follow an edit of ConfigMaps or Secrets.
 * @param planRestart plans the restart of workloads of one kind
 */
export async function planRestartsAfterEdit(
  targets: readonly ObjectRef[],
  planRestart: (refs: readonly ObjectRef[]) => Promise<PlanRequest>,
): Promise<FollowUps> {
  const kinds = Map.groupBy(targets, ({ resource }) => resourceKey(resource))
  const plans = await Promise.all([...kinds.values()].map(refs => planRestart(refs).catch(toWarning)))
  return {
    requests: plans.flatMap(({ requests }) => requests),
    consequences: plans.flatMap(({ consequences = [] }) => consequences),
    needs: writesConfiguration,
  }
}

/** The only workload of a kind can be paused or unreadable. The other kinds can still restart. */
function toWarning(error: unknown): Pick<PlanRequest, 'requests' | 'consequences'> {
  if (!isAppError(error) || isCanceled(error)) throw error
  return { requests: [], consequences: [createConsequence('warning', error.message)] }
}

function writesConfiguration(restart: PlannedRequest, { ref }: PlannedRequest): boolean {
  return (
    ref?.resource.group === '' &&
    ['configmaps', 'secrets'].includes(ref.resource.resource) &&
    ref.namespace === restart.ref?.namespace
  )
}
