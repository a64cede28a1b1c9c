import { type GraphResource, nodeNameOf, toPodOutline, toServiceSources } from '#main/cluster/model/index.ts'
import { getFailureReason } from '#shared/admission/health/health.ts'
import type { WebhookHealth } from '#shared/admission/health/types.ts'
import { resolveCallPath } from '#shared/admission/inventory/callPath.ts'
import type { WebhookEntry } from '#shared/admission/inventory/webhookInventory.ts'
import { type Rule, ruleMatches } from '#shared/admission/model/rules.ts'
import type { Webhook } from '#shared/admission/model/webhooks.ts'
import type { Steps } from '#shared/async/index.ts'
import type { LinkedObject } from '#shared/kinds/index.ts'
import { Overlay } from '#shared/overlay/index.ts'
import { pluralize } from '#shared/text/index.ts'
import { ClusterSide } from './clusterSide.ts'
import { ForecastContext, type ForecastInput } from './context.ts'
import { type DrainReport, isEvictedByDrain } from './drainBudgets.ts'
import { findBackendPods, linkToBackend } from './recovery.ts'
import { toDeletion, toEviction } from './removals.ts'
import { type Settlement, settle } from './settle.ts'
import { findController } from './workloads.ts'

/** A webhook with what is known about its calls. */
export interface ObservedWebhook {
  readonly object: LinkedObject
  readonly entry: WebhookEntry
  readonly health: WebhookHealth | undefined
}

const eviction = { operation: 'CREATE', resource: 'pods', subresource: 'eviction', purpose: 'evictions' }
const drainRequests = [
  eviction,
  { operation: 'UPDATE', resource: 'nodes', subresource: '', purpose: 'cordoning nodes' },
  { operation: 'DELETE', resource: 'pods', subresource: '', purpose: 'deleting evicted Pods' },
  { operation: 'CREATE', resource: 'pods', subresource: '', purpose: 'replacing evicted Pods' },
]

function matches(rules: readonly Rule[], request: typeof eviction): boolean {
  return rules.some(rule =>
    ruleMatches(rule, { ...request, group: '', version: 'v1', namespaced: request.resource === 'pods' }),
  )
}

export function matchesEvictions(rules: readonly Rule[]): boolean {
  return matches(rules, eviction)
}

/**
 * Finds the webhooks that a drain needs, and that fail now or would not come back after one.
 * @param metricsError why the calls of the API server could not be observed
 */
export function* findBlockingWebhooks(
  input: ForecastInput,
  webhooks: readonly ObservedWebhook[],
  metricsError: string | undefined,
): Steps<DrainReport> {
  const needed = webhooks.flatMap(observed => {
    const purpose = findPurpose(observed.entry)
    return purpose === undefined ? [] : { ...observed, purpose }
  })
  const neededWebhooks = needed.map(({ entry }) => entry.webhook)
  const cluster = new ClusterSide(new ForecastContext(input))
  const stuck = yield* findStuckAfterDrains(cluster, neededWebhooks)
  const blockers: DrainReport['blockers'][number][] = []
  const gaps: string[] = []
  for (const { object, entry, health, purpose } of needed) {
    const { name } = entry.webhook
    const failure = getFailureReason(entry, health)
    const reason =
      failure === undefined
        ? stuck.get(entry.webhook)
        : `Webhook ${name} is failing (${failure}). With failurePolicy Fail, it blocks ${purpose}.`
    const gap = findBackendGap(cluster, entry) ?? findStatusGap(health, metricsError)
    if (reason !== undefined) blockers.push({ object, reason })
    else if (gap !== undefined) gaps.push(`Webhook ${name} may block drains. ${gap}`)
  }
  return { blockers, gaps: [...gaps, ...cluster.context.gaps] }
}

/** The part of a drain that fails while the webhook is down, if any. */
function findPurpose({ webhook, matchScope }: WebhookEntry): string | undefined {
  if (webhook.failurePolicy.value !== 'Fail') return undefined
  const hasNamespaces = matchScope.namespaces?.length !== 0
  return drainRequests.find(
    request => matches(webhook.rules, request) && (hasNamespaces || request.resource === 'nodes'),
  )?.purpose
}

function findPods(cluster: ClusterSide, webhook: Webhook): readonly GraphResource[] {
  const backend = linkToBackend(cluster, webhook)
  return backend === undefined ? [] : findBackendPods(cluster, [backend])
}

/** The node is not cordoned here, because it takes Pods again after its upgrade. */
function* findStuckAfterDrains(
  cluster: ClusterSide,
  webhooks: readonly Webhook[],
): Steps<ReadonlyMap<Webhook, string>> {
  const reasons = new Map<Webhook, string>()
  const exposed = webhooks
    .map(webhook => ({ webhook, pods: findPods(cluster, webhook) }))
    .filter(
      ({ pods }) =>
        new Set(pods.map(nodeNameOf)).size === 1 && pods.map(toPodOutline).every(isEvictedByDrain),
    )
  for (const [node, group] of Map.groupBy(exposed, ({ pods }) => pods.map(nodeNameOf)[0] ?? '')) {
    // No budget helps a single Pod, which has to leave before the drain can finish.
    const { changes } = new Overlay(
      group.flatMap(({ pods }) => pods.map(pods.length === 1 ? toDeletion : toEviction)),
    )
    const settlement = yield* settle(cluster, changes, { side: 'before', readsSecrets: false })
    for (const { webhook, pods } of group)
      if (findPods(settlement.after, webhook).length === 0)
        reasons.set(webhook, describeStuck(webhook, pods, node, settlement))
  }
  return reasons
}

function describeStuck(
  { name }: Webhook,
  pods: readonly GraphResource[],
  node: string,
  { before, blockers, awaitedWebhooks }: Settlement,
): string {
  const ids = pods.flatMap(pod => [findController(before, pod)?.id ?? '', pod.owners[0]?.id ?? ''])
  const [blocker] = ids.flatMap(id => blockers.get(id) ?? [])
  const [awaited] = ids.flatMap(id => awaitedWebhooks.get(id) ?? [])
  if (blocker === undefined)
    return `Webhook ${name} runs only on node ${node}, and no controller replaces its Pods after a drain. Run it in a Deployment.`
  if (!awaited?.isCertain)
    return `Webhook ${name} cannot restart after a drain of node ${node}. ${blocker.cause.title}.`
  if (awaited.name !== name)
    return `Webhook ${name} cannot restart after a drain of node ${node}. Its Pods must be admitted by ${awaited.name}, which cannot restart either. Add a replica on another node, or exclude its namespace from the blocking webhooks.`
  return pods.length === 1
    ? `Webhook ${name} has one replica and must admit its own Pods, so it cannot restart after a drain of node ${node}. Exclude its namespace, or add a replica on another node.`
    : `Webhook ${name} has all ${pods.length} replicas on node ${node} and must admit its own Pods, so it cannot restart after a drain. Exclude its namespace, spread the replicas, or add a PodDisruptionBudget.`
}

function findBackendGap(cluster: ClusterSide, { webhook, problems }: WebhookEntry): string | undefined {
  const path = resolveCallPath(webhook, toServiceSources(cluster.model.sources)).service
  if (path === null) return undefined
  const error = path.error ?? path.slicesError
  if (error) return error.message
  const podCount = path.pods.filter(({ isReady }) => isReady).length
  const foundCount = findPods(cluster, webhook).length
  if (path.ready > 0 && foundCount === 0 && problems.some(({ id }) => id === 'blocks-own-namespace'))
    return `It must admit its own Pods, so it cannot restart if a drain evicts them all. Could not find the Pods behind its ${pluralize(path.ready, 'ready endpoint')}.`
  return foundCount < podCount ? 'Could not find all its Pods.' : undefined
}

function findStatusGap(
  health: WebhookHealth | undefined,
  metricsError: string | undefined,
): string | undefined {
  if (health?.needsTest)
    return `Its status is not verified: ${health.reason}. Run Test in Webhooks, or add --test-webhooks to the check-upgrade command.`
  if (metricsError !== undefined && (health?.status === 'notVerified' || health?.status === 'failedEarlier'))
    return `Could not read its calls from the API server’s metrics. ${metricsError}`
  return undefined
}
