import { createExplanation, type Explanation, idOfObject, toLink } from '#main/cluster/diagnosis/index.ts'
import type { GraphResource } from '#main/cluster/model/index.ts'
import type { Steps } from '#shared/async/index.ts'
import type { ObjectChange } from '#shared/overlay/index.ts'
import type { RequiredWebhook, Side } from './admission.ts'
import type { HeldEviction } from './budgets.ts'
import { Capacity } from './capacity.ts'
import type { ClusterSide } from './clusterSide.ts'
import { deriveSlices, findTouchedServices } from './endpoints.ts'
import { finishRollout, type Rollout, withBlocker } from './rollout.ts'
import { planRollouts } from './rolloutPlans.ts'
import { labelOf } from './workloads.ts'
import { type AppliedWrites, applyWrites } from './writes.ts'

/** The cluster once the built-in controllers have reacted to changes. It is derived without a clock. */
export interface Settlement extends Pick<AppliedWrites, 'changes' | 'origins' | 'workloadIds'> {
  readonly before: ClusterSide
  /** With the changes and the Pods that they stop, before any new Pod is ready. */
  readonly during: ClusterSide
  readonly after: ClusterSide
  readonly rollouts: readonly Rollout[]
  /** Why workloads do not get the Pods that they need now, by ID. */
  readonly blockers: ReadonlyMap<string, Explanation>
  /** The webhook that keeps each workload from creating Pods, by the workload's ID. */
  readonly awaitedWebhooks: ReadonlyMap<string, RequiredWebhook>
  /** The evictions that do not succeed. */
  readonly heldEvictions: readonly HeldEviction[]
  /** The Services whose endpoints may have changed. */
  readonly services: readonly GraphResource[]
}

interface SettleOptions {
  readonly side: Side
  /** Whether to load Secrets to check their keys. */
  readonly readsSecrets: boolean
  /** Workloads that are known not to replace their Pods, by ID. */
  readonly stranded?: ReadonlyMap<string, Explanation>
}

export function* settle(
  before: ClusterSide,
  given: readonly ObjectChange[],
  { side, readsSecrets, stranded }: SettleOptions,
): Steps<Settlement> {
  const applied = yield* applyWrites(before, given, side)
  const { planned, changes, held } = applied
  const rollouts = (yield* planRollouts(before, applied, readsSecrets)).map(rollout =>
    withBlocker(rollout, stranded?.get(rollout.workload.resource.id) ?? null),
  )
  const capacity = new Capacity(planned)
  const blockers = new Map<string, Explanation>()
  const derive = (state: Capacity): Pick<Settlement, 'after' | 'services'> => {
    const withPods = planned.with(state.changes)
    const services = findTouchedServices(before, withPods, [...changes, ...state.changes])
    return { after: withPods.with(deriveSlices(before, withPods, services)), services }
  }
  const finish = function* (ready: readonly Rollout[]): Steps<void> {
    for (const rollout of yield* finishUnblocked(capacity, ready)) {
      const blocker = yield* finishRollout(capacity, rollout)
      if (blocker !== null) blockers.set(rollout.workload.resource.id, withSharedCause(blocker))
    }
  }
  for (const pod of rollouts.flatMap(({ strategy }) => strategy.surplus)) capacity.stop(pod)
  const during = derive(yield* withoutNewPods(capacity, rollouts)).after
  for (const pod of applied.operatorPods) capacity.start(pod)

  // Each workload that starts may serve a webhook that must admit the Pods of another.
  let waiting = rollouts
  let awaitedWebhooks: Settlement['awaitedWebhooks'] = new Map()
  for (let count = Infinity; waiting.length < count; ) {
    count = waiting.length
    const needsWebhooks = waiting.some(({ next }) => next.webhooks.length > 0)
    awaitedWebhooks = needsWebhooks
      ? yield* findAwaitedWebhooks(before, derive(yield* withoutNewPods(capacity, waiting)).after, waiting)
      : new Map()
    yield* finish(waiting.filter(({ workload }) => !awaitedWebhooks.has(workload.resource.id)))
    waiting = waiting.filter(({ workload }) => awaitedWebhooks.has(workload.resource.id))
  }
  yield* finish(
    waiting.map(rollout =>
      withBlocker(
        rollout,
        explainAwaitedWebhook(before, rollout, awaitedWebhooks.get(rollout.workload.resource.id)),
      ),
    ),
  )

  const result = derive(capacity)
  const isStuck = (id: string): boolean =>
    rollouts.some(({ outdated }) => outdated.some(pod => pod.id === id && !capacity.stopped.has(pod)))
  const heldEvictions = [...held]
    .filter(([id, { denial }]) => denial !== null || isStuck(id))
    .map(([, eviction]) => eviction)
  return { ...applied, ...result, before, during, rollouts, blockers, awaitedWebhooks, heldEvictions }
}

/** The workloads that no node fits for the same reasons are one problem, as after a drain. */
function withSharedCause(blocker: Explanation): Explanation {
  const { code, title, detail } = blocker.cause
  return code === 'scheduling'
    ? { ...blocker, cause: { ...blocker.cause, id: `${code}|${title}|${detail}` } }
    : blocker
}

/** The state in which these rollouts have stopped every Pod that they may, and started none. */
function* withoutNewPods(capacity: Capacity, rollouts: readonly Rollout[]): Steps<Capacity> {
  const fork = capacity.fork()
  for (const rollout of rollouts)
    yield* finishRollout(fork, withBlocker(rollout, explainStoppedPods(rollout.workload.resource)))
  return fork
}

export function explainStoppedPods(workload: GraphResource): Explanation {
  return createExplanation('stopped', workload, { title: `${labelOf(workload)} has no ready Pod` })
}

/** Finishes the rollouts that can, and returns the others. One may wait for the room or the Pods of another. */
function* finishUnblocked(capacity: Capacity, rollouts: readonly Rollout[]): Steps<readonly Rollout[]> {
  const blocked: Rollout[] = []
  for (const rollout of rollouts) {
    const attempt = capacity.fork()
    if ((yield* finishRollout(attempt, rollout)) === null) capacity.adopt(attempt)
    else blocked.push(rollout)
  }
  return blocked.length === rollouts.length ? blocked : yield* finishUnblocked(capacity, blocked)
}

function* findAwaitedWebhooks(
  before: ClusterSide,
  cluster: ClusterSide,
  rollouts: readonly Rollout[],
): Steps<Settlement['awaitedWebhooks']> {
  const failures = yield* cluster.findFailures()
  const failing = new Set(
    failures.map(({ responsibleObject, errorKey }) => `${idOfObject(responsibleObject)}|${errorKey}`),
  )
  const awaited = new Map<string, RequiredWebhook>()
  for (const { workload, next } of rollouts) {
    // A webhook that the same plan registers comes too late to block the first Pods.
    const down = next.webhooks.filter(
      ({ configuration, name }) =>
        failing.has(`${idOfObject(configuration)}|webhook|${name}`) &&
        before.objects(toLink(before.model, configuration).kind, '').has(configuration.name),
    )
    const webhook = down.find(({ isCertain }) => isCertain) ?? down[0]
    if (webhook !== undefined) awaited.set(workload.resource.id, webhook)
  }
  return awaited
}

function explainAwaitedWebhook(
  { context }: ClusterSide,
  { workload }: Rollout,
  webhook: RequiredWebhook | undefined,
): Explanation | null {
  if (webhook === undefined) return null
  const { configuration, name, isCertain } = webhook
  if (!isCertain) {
    context.gaps.add(
      `New Pods of ${labelOf(workload.resource)} may have to be admitted by webhook ${name}, which would be down.`,
    )
    return null
  }
  const title = `Webhook ${name} is down and blocks new Pods`
  return {
    ...createExplanation('webhook', configuration, { title, key: title }),
    errorKeys: [`webhook|${name}`],
  }
}
