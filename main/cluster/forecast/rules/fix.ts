/** Predicts whether a write ends a problem. */

import { idOfObject, toLink } from '#main/cluster/diagnosis/index.ts'
import { isUnhealthy } from '#main/cluster/model/index.ts'
import type { Steps } from '#shared/async/index.ts'
import type { AdviceSubject, Break } from '#shared/ipc/index.ts'
import { type Cause, type LinkedObject, referencesOf } from '#shared/kinds/index.ts'
import type { KubeObject } from '#shared/kube/index.ts'
import type { ObjectChange } from '#shared/overlay/index.ts'
import { findUnsatisfiableBudgets, pdbKind } from './budgets.ts'
import { Capacity } from './capacity.ts'
import { compareSettlement, settleChanges } from './change.ts'
import { type ClusterSide, changedObject } from './clusterSide.ts'
import type { ForecastInput, WithGaps } from './context.ts'
import { listLinkCauses } from './links.ts'
import { type Outcome, observedCodes } from './outcomes.ts'
import { findUnrecoverable } from './recovery.ts'
import { findWorkloadRisks } from './risks.ts'
import { isControllerKind, isServingPod, readWorkload } from './workloads.ts'

export interface FixForecast {
  /** `unseen` if the forecast cannot reproduce the problem, as with a crash. */
  readonly effect: 'resolves' | 'partial' | 'none' | 'unseen'
  /** What keeps the corrected Pods from starting. Empty if nothing does. */
  readonly obstacle: string
  readonly breaks: readonly Break[]
}

/** Something that the forecast finds wrong with one of the problem's objects. */
interface Fault extends Pick<Cause, 'id' | 'code'> {
  readonly objectId: string
}

const maxObjects = 50

export function* forecastFix(
  input: ForecastInput,
  change: ObjectChange,
  problem: AdviceSubject,
): Steps<WithGaps<FixForecast>> {
  const skipsSecrets =
    problem.responsibleObject.kind !== 'Secret' &&
    listSecretKeys(change.after).every(key => listSecretKeys(change.before).includes(key))
  const settlement = yield* settleChanges({ ...input, skipsSecrets }, [change])
  const forecast = yield* compareSettlement(settlement)
  const before = yield* findFaults(settlement.before, problem)
  const after = yield* findFaults(settlement.after, problem)
  const targets = before.filter(({ id, code }) => id === problem.id || code === problem.code)
  const remains = (fault: Fault): boolean =>
    after.some(({ id, objectId }) => id === fault.id && objectId === fault.objectId)
  const { id } = settlement.before.linkTo(changedObject(change))
  const losesPods = countServingPods(settlement.after, id) < countServingPods(settlement.before, id)
  const isObstacle = ({ when, steps, blocksRequests }: Break): boolean =>
    when === 'now' &&
    !losesPods &&
    !blocksRequests &&
    steps.slice(-1).every(({ object }) => idOfObject(object) === id)
  // A stalled rollout of a workload that already fails is an obstacle to the fix, not new harm.
  const workload = settlement.before.model.graph.get(id)
  // Creating what a workload lacks can bring its next fault into view.
  const isNextFault = ({ affected }: Break): boolean =>
    change.before === null &&
    affected.every(item => targets.some(({ objectId }) => objectId === idOfObject(item)))
  const obstacles = forecast.breaks.filter(
    workload?.podLabels && isUnhealthy(workload) ? isObstacle : isNextFault,
  )
  const result = {
    // Repairing the Pods of a webhook that depends on itself only brings its old risk back into view.
    breaks: forecast.breaks.filter(
      item => !obstacles.includes(item) && !(workload?.podLabels && item.code === 'webhookRecovery'),
    ),
    obstacle: obstacles[0]?.detail.replaceAll('\n', ' ') ?? '',
    gaps: [...forecast.gaps, ...settlement.before.context.gaps],
  }
  if (obstacles.some(item => item.id === problem.id && !observedCodes.has(item.code)))
    return { ...result, effect: 'none' }
  if (targets.length === 0 || observedCodes.has(problem.code)) return { ...result, effect: 'unseen' }
  if (targets.every(remains)) return { ...result, effect: 'none' }
  // The forecast does not check the Secret keys of a workload that the fix leaves alone.
  const isUnchecked = (item: LinkedObject): boolean =>
    problem.code === 'key' &&
    isControllerKind(toLink(input.model, item).kind) &&
    !targets.some(({ objectId }) => objectId === idOfObject(item))
  const isAllChecked =
    !problem.affected.some(isUnchecked) &&
    problem.affectedCount <= Math.min(problem.affected.length, maxObjects)
  return { ...result, effect: after.length === 0 && isAllChecked ? 'resolves' : 'partial' }
}

function* findFaults(cluster: ClusterSide, problem: AdviceSubject): Steps<readonly Fault[]> {
  const objects = new Map(
    [...problem.chain, ...problem.affected.slice(0, maxObjects)].map(item => [idOfObject(item), item]),
  )
  const failures = (yield* cluster.findFailures()).filter(({ responsibleObject }) =>
    objects.has(idOfObject(responsibleObject)),
  )
  const faults: Fault[] = [...cluster.diagnose(failures).rootCauses.outages.values()].flatMap(outage =>
    outage.failures.map(({ responsibleObject, errorKey }) => ({
      ...outage.cause,
      objectId: `${idOfObject(responsibleObject)}|${errorKey}`,
    })),
  )
  const diagnosis = cluster.diagnose()
  const capacity = new Capacity(cluster)
  const outcomes: Outcome[] =
    problem.code === 'webhookRecovery' ? [...(yield* findUnrecoverable(cluster))] : []
  for (const [objectId, object] of objects) {
    const resource = object.ref === null ? undefined : cluster.find(toLink(cluster.model, object))
    if (resource === undefined) continue
    if (isControllerKind(resource.kind)) outcomes.push(...(yield* findWorkloadRisks(capacity, objectId)))
    else if (resource.kind === pdbKind)
      outcomes.push(...findUnsatisfiableBudgets(cluster, resource.namespace))
    else
      faults.push(
        ...listLinkCauses(cluster, diagnosis, resource).map(({ cause }) => ({ ...cause, objectId })),
      )
  }
  for (const { resource, explain } of outcomes) {
    const cause = explain(diagnosis)?.cause
    if (cause && objects.has(resource.id)) faults.push({ ...cause, objectId: resource.id })
  }
  return faults
}

function countServingPods(cluster: ClusterSide, id: string): number {
  const resource = cluster.model.graph.get(id)
  const workload = resource && isControllerKind(resource.kind) ? readWorkload(cluster, id) : undefined
  return workload?.pods.filter(isServingPod).length ?? 0
}

function listSecretKeys(object: KubeObject | null): readonly string[] {
  return (object === null ? [] : referencesOf(object))
    .filter(({ kind }) => kind.kind === 'Secret')
    .flatMap(({ name, keys = [], subPathKeys = [] }) =>
      [...keys, ...subPathKeys].map(key => `${name}/${key}`),
    )
}
