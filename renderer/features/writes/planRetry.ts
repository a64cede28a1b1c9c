import { engine } from '#renderer/platform/bridge/index.ts'
import type { Plan } from '#shared/ipc/index.ts'

/** Restarts are planned as in the first review, so that their checks use the workloads' current state. */
export async function planRetry(run: string): Promise<Plan> {
  const plan = await engine.call('writes.planRetry', { run })
  const { id, context, dueRestarts = [] } = plan
  if (dueRestarts.length === 0) return plan
  return engine.call('operations.addRestarts', { context, plan: id, targets: [...dueRestarts] })
}
