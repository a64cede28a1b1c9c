import { completeChain } from '#main/cluster/diagnosis/index.ts'
import { byId, isUnhealthy } from '#main/cluster/model/index.ts'
import { mapSteps, type Steps } from '#shared/async/index.ts'
import type { Risks } from '#shared/ipc/index.ts'
import { at } from '#shared/kube/index.ts'
import { Capacity } from './capacity.ts'
import { ClusterSide } from './clusterSide.ts'
import { ForecastContext, type ForecastInput, notPredicted } from './context.ts'
import { findDeployBlocker, findFinishBlocker } from './nextPod.ts'
import { type Outcome, observedCodes, toBreaks } from './outcomes.ts'
import { findUnrecoverable } from './recovery.ts'
import { findReplacementBlocker } from './rollout.ts'
import { listWorkloads, readWorkload, type Workload } from './workloads.ts'

/** What would fail at a workload's next Pod replacement or deploy. */
export function* findWorkloadRisks(
  capacity: Capacity,
  id: string,
  checksDeploy = true,
): Steps<readonly Outcome[]> {
  yield
  const workload = readWorkload(capacity.cluster, id)
  if (workload === undefined) return []
  const { resource } = workload
  const replacement = yield* findReplacementBlocker(capacity, workload)
  const deploy = checksDeploy ? findDeployBlocker(capacity.cluster, workload) : null
  const outcomes: Outcome[] = []
  // Without a surge Pod, a replacement can use the room that the old Pod leaves.
  const current = replacement && findPausedRevision(capacity.cluster, workload)
  const fatal = replacement && (yield* findReplacementBlocker(capacity, current ?? workload, false))
  if (fatal !== null)
    outcomes.push({
      type: resource.kind.kind === 'CronJob' ? 'run' : 'replace',
      resource,
      status: 'New Pods cannot start',
      explain: () => fatal,
    })
  else if (replacement !== null)
    outcomes.push({
      type: 'surge',
      resource,
      status: current ? 'Stalls when resumed' : 'Next rollout stalls',
      explain: () => replacement,
    })
  if (deploy !== null)
    outcomes.push({ type: 'deploy', resource, status: 'Updates are denied', explain: () => deploy })
  const finish = checksDeploy ? findFinishBlocker(capacity.cluster, workload) : null
  if (finish !== null)
    outcomes.push({ type: 'finish', resource, status: 'Pods keep their finalizer', explain: () => finish })
  return outcomes
}

/** A paused Deployment replaces its Pods from the template of their ReplicaSet. */
function findPausedRevision(cluster: ClusterSide, { object, pods: [pod] }: Workload): Workload | undefined {
  const owner = at(object, 'spec', 'paused') === true ? pod?.owners[0] : undefined
  return owner?.kind.kind === 'ReplicaSet' ? readWorkload(cluster, owner.id) : undefined
}

/** Whether a risk keeps new Pods from starting. */
export function blocksPods({ type }: Outcome): boolean {
  return type !== 'deploy' && type !== 'finish'
}

export function* forecastRisks(input: ForecastInput): Steps<Omit<Risks, 'complete'>> {
  const context = new ForecastContext(input)
  const cluster = new ClusterSide(context)
  const capacity = new Capacity(cluster)
  const diagnosis = cluster.diagnose()
  const outcomes: Outcome[] = []
  for (const resource of listWorkloads(cluster, '').toSorted(byId))
    for (const outcome of yield* findWorkloadRisks(capacity, resource.id)) {
      const cause = diagnosis.causeOf(resource)
      const isListed =
        blocksPods(outcome) &&
        cause !== null &&
        (isUnhealthy(resource)
          ? !observedCodes.has(cause.code)
          : cause.id === outcome.explain(diagnosis)?.cause.id)
      if (!isListed) outcomes.push(outcome)
    }
  const risks = [
    ...(yield* toBreaks(cluster, 'later', yield* findUnrecoverable(cluster))),
    ...(yield* toBreaks(cluster, 'later', outcomes)),
  ]
  return {
    risks: yield* mapSteps(risks, risk => completeChain(input.model, risk)),
    notPredicted: [...notPredicted, 'keys in Secrets'],
    gaps: [...context.gaps],
  }
}
