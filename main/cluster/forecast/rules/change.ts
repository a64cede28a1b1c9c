import { listProblems } from '#main/cluster/diagnosis/index.ts'
import { type GraphResource, linkByName, namespaceKind } from '#main/cluster/model/index.ts'
import { formatNameList } from '#shared/admission/model/format.ts'
import { mapSteps, type Steps } from '#shared/async/index.ts'
import type { Forecast } from '#shared/ipc/index.ts'
import type { ObjectChange } from '#shared/overlay/index.ts'
import { findBlindAutoscalers, findRivalAutoscalers } from './autoscalers.ts'
import { findUnsatisfiableBudgets } from './budgets.ts'
import { Capacity } from './capacity.ts'
import { findAbandonedClients } from './clients.ts'
import { ClusterSide, changedObject } from './clusterSide.ts'
import { findEndedFailures, findNewFailures, findSettledOutcomes, withDeadlock } from './compare.ts'
import {
  ForecastContext,
  type ForecastInput,
  notPredicted,
  type WithGaps,
  webhookResponses,
} from './context.ts'
import { describeRequestedDeployments } from './deliveries.ts'
import { findOrphanedFinalizers, findStorageInUse } from './finalizers.ts'
import { findExpiredJobs } from './halts.ts'
import { compareLinks } from './links.ts'
import { addNotes } from './notes.ts'
import { withOrigin } from './origin.ts'
import { type Comparison, type Outcome, observedCodes, toBreaks } from './outcomes.ts'
import { findUnrecoverable, listPodWebhookServices } from './recovery.ts'
import { findBrokenRestarts } from './restarts.ts'
import { blocksPods, findWorkloadRisks } from './risks.ts'
import { isSelfContained, platformKinds } from './selfContained.ts'
import { type Settlement, settle } from './settle.ts'
import { describeStrayBackends, findFrozenServices } from './traffic.ts'
import { isWidened } from './widenedWebhooks.ts'
import { isControllerKind, readWorkload } from './workloads.ts'

/** Compares the problems that the cluster would have after the changes with those that it has now. */
export function* forecastChange(
  input: ForecastInput,
  changes: readonly ObjectChange[],
): Steps<WithGaps<Forecast>> {
  return yield* compareSettlement(yield* settleChanges(input, changes))
}

export function settleChanges(input: ForecastInput, changes: readonly ObjectChange[]): Steps<Settlement> {
  const before = new ClusterSide(new ForecastContext(input, changes))
  return settle(before, changes, { side: 'after', readsSecrets: true })
}

export function* compareSettlement(settlement: Settlement): Steps<WithGaps<Forecast>> {
  const { before, after } = settlement
  const { context } = before
  const oldFailures = yield* before.findFailures()
  const failures = yield* after.findFailures()
  const links = yield* compareLinks(settlement)
  const isContained = isSelfContained(settlement)
  const earlierGaps = new Set(context.gaps)
  const workloads = yield* compareWorkloads(settlement)
  // The next Pod is unchanged, so its gaps do not affect the forecast.
  if (isContained) for (const gap of context.gaps) if (!earlierGaps.has(gap)) context.gaps.delete(gap)
  const finalizers = Object.groupBy(findOrphanedFinalizers(settlement), ({ resource }) =>
    isDeleted(after, resource) ? 'now' : 'later',
  )
  const now = [
    ...findSettledOutcomes(settlement),
    ...links.broken,
    ...findAbandonedClients(settlement),
    ...findStorageInUse(settlement),
    ...findBlindAutoscalers(before, after, settlement.rollouts),
    ...findRivalAutoscalers(before, after),
    ...findExpiredJobs(after),
    ...(finalizers.now ?? []),
  ]
  const later = [
    ...workloads.broken,
    ...findBrokenRestarts(settlement),
    ...findFrozenServices(settlement),
    ...withoutExisting(compareBudgets(settlement), now),
    ...(finalizers.later ?? []),
  ]
  const knownFailures = oldFailures.filter(failure => !isWidened(failure, settlement))
  // A policy that stops applying breaks nothing. The admission check lists it under Weakens.
  const newFailures = findNewFailures(knownFailures, failures).filter(
    ({ effect, code }) => effect !== 'bypassed' || code === 'webhook',
  )
  const breaks = [
    ...(yield* toBreaks(after, 'now', now, newFailures)),
    ...(yield* toBreaks(after, 'later', yield* compareRecovery(settlement))),
    ...(yield* toBreaks(after, 'later', later)),
  ]
  const repaired = [...links.repaired, ...workloads.repaired].filter(
    ({ id }) => !now.some(({ resource }) => resource.id === id),
  )
  const { problems } = yield* listProblems(
    before.diagnose(findEndedFailures(oldFailures, failures)),
    repaired,
    true,
  )
  addNotes(
    settlement,
    findNewFailures([...oldFailures, ...failures], yield* settlement.during.findFailures()),
  )
  return {
    breaks: yield* mapSteps(breaks, problem => withOrigin(withDeadlock(problem, settlement), settlement)),
    resolves: problems.filter(({ code }) => !observedCodes.has(code)),
    notes: context.notes,
    notPredicted: [...listNotPredicted(settlement), ...context.notPredicted],
    gaps: [
      ...describeRequestedDeployments(context.changes),
      ...describeStrayBackends(settlement),
      ...context.gaps,
    ],
    ...(isContained && { unneededKinds: platformKinds }),
  }
}

function listNotPredicted({ rollouts }: Settlement): readonly string[] {
  const names = new Set(rollouts.flatMap(({ next }) => next.webhooks.map(({ name }) => name)))
  return names.size === 0
    ? notPredicted
    : notPredicted.map(topic =>
        topic === webhookResponses ? `${topic} (new Pods need ${formatNameList([...names], 3)})` : topic,
      )
}

function isDeleted({ model }: ClusterSide, { id, namespace, symptom }: GraphResource): boolean {
  return (
    symptom?.type === 'deleting' ||
    [id, linkByName(model, namespaceKind, '', namespace).id].some(item => model.graph.isDeleted(item))
  )
}

function* compareWorkloads({ before, after, workloadIds, blockers }: Settlement): Steps<Comparison> {
  const current = new Capacity(before)
  const planned = new Capacity(after)
  const diagnosis = before.diagnose()
  const keyOf = ({ type, explain }: Outcome): string => `${type}|${explain(diagnosis)?.cause.id}`
  const checksDeploy = !onlyMovesPods(before.context.changes)
  const broken: Outcome[] = []
  const repaired: GraphResource[] = []
  for (const id of [...workloadIds].sort()) {
    if (blockers.has(id) || after.model.graph.get(id) === undefined) continue
    const risks = yield* findWorkloadRisks(planned, id, checksDeploy)
    const old = before.model.graph.get(id)
    const cause = old && diagnosis.causeOf(old)
    const oldRisks = risks.length > 0 || cause ? yield* findWorkloadRisks(current, id, checksDeploy) : []
    broken.push(
      ...risks.filter(
        risk =>
          !oldRisks.some(
            item => keyOf(item) === keyOf(risk) || (item.type === 'replace' && risk.type === 'surge'),
          ),
      ),
    )
    const isWaiting =
      risks.some(blocksPods) || readWorkload(after, id)?.pods.some(({ pod }) => pod?.phase === 'Pending')
    if (old && cause && oldRisks.some(blocksPods) && !isWaiting) repaired.push(old)
  }
  return { broken, repaired }
}

function onlyMovesPods(changes: readonly ObjectChange[]): boolean {
  return changes.every(change => ['Pod', 'Node'].includes(changedObject(change).kind))
}

function withoutExisting(outcomes: readonly Outcome[], existing: readonly Outcome[]): readonly Outcome[] {
  return outcomes.filter(({ resource }) => !existing.some(item => item.resource.id === resource.id))
}

function compareBudgets({ before, after, blockers }: Settlement): readonly Outcome[] {
  // A budget that lacks Pods only because they cannot start is not a problem of its own.
  const blocked = new Set([...blockers.keys()].map(id => after.model.graph.get(id)?.namespace))
  const links = before.context.changes.map(change => before.linkTo(changedObject(change)))
  const namespaces = new Set(
    links
      .filter(({ kind }) => isControllerKind(kind) || ['policy', 'autoscaling'].includes(kind.group))
      .map(({ namespace }) => namespace),
  )
  return [...namespaces]
    .filter(name => !blocked.has(name))
    .flatMap(name =>
      withoutExisting(findUnsatisfiableBudgets(after, name), findUnsatisfiableBudgets(before, name)),
    )
}

function* compareRecovery({ before, after, services }: Settlement): Steps<readonly Outcome[]> {
  const changedKinds = before.context.changes.map(change => changedObject(change).kind)
  const changesMatching = changedKinds.some(
    kind => kind === 'Namespace' || kind.endsWith('WebhookConfiguration'),
  )
  const changesBackend =
    !onlyMovesPods(before.context.changes) &&
    listPodWebhookServices(after).some(({ id }) => services.some(service => service.id === id))
  const outcomes = changesMatching || changesBackend ? yield* findUnrecoverable(after) : []
  return outcomes.length === 0 ? [] : withoutExisting(outcomes, yield* findUnrecoverable(before))
}
