import { type ClusterModel, type GraphResource, nodeNameOf, toPodOutline } from '#main/cluster/model/index.ts'
import { getFailureReason } from '#shared/admission/health/health.ts'
import type { WebhookHealth } from '#shared/admission/health/types.ts'
import type { WebhookEntry } from '#shared/admission/inventory/webhookInventory.ts'
import { formatNameList } from '#shared/admission/model/format.ts'
import { type Rule, ruleMatches } from '#shared/admission/model/rules.ts'
import type { Webhook } from '#shared/admission/model/webhooks.ts'
import { findMatchingPdbs, getDisruptionsAllowed } from '#shared/apiserver/eviction/pdb.ts'
import type { Steps } from '#shared/async/index.ts'
import type { LinkedObject } from '#shared/kinds/index.ts'
import type { Target } from '#shared/kube/index.ts'
import { pluralize } from '#shared/text/index.ts'
import { type DrainReport, isEvictedByDrain, readPdbs } from './drainBudgets.ts'
import {
  type Certainty,
  findServicePath,
  findServingPods,
  findStuckWebhooks,
  type StuckWebhook,
} from './recovery.ts'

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
  model: ClusterModel,
  webhooks: readonly ObservedWebhook[],
  metricsError: string | undefined,
): Steps<DrainReport> {
  const needed = webhooks.flatMap(observed => {
    const purpose = findPurpose(observed.entry)
    return purpose === undefined ? [] : { ...observed, purpose }
  })
  const neededWebhooks = needed.map(({ entry }) => entry.webhook)
  const certain = yield* findStuckAfterDrains(model, neededWebhooks, 'certain')
  const possible = yield* findStuckAfterDrains(model, neededWebhooks, 'possible')
  const blockers: DrainReport['blockers'][number][] = []
  const gaps: string[] = []
  for (const { object, entry, health, purpose } of needed) {
    const { name } = entry.webhook
    const failure = getFailureReason(entry, health)
    const reason =
      failure === undefined
        ? certain.get(entry.webhook)
        : `Webhook ${name} is failing (${failure}). With failurePolicy Fail, it blocks ${purpose}.`
    const gap =
      possible.get(entry.webhook) ?? findBackendGap(model, entry) ?? findStatusGap(health, metricsError)
    if (reason !== undefined) blockers.push({ object, reason })
    else if (gap !== undefined) gaps.push(`Webhook ${name} may block drains. ${gap}`)
  }
  return { blockers, gaps }
}

/** The part of a drain that fails while the webhook is down, if any. */
function findPurpose({ webhook, matchScope }: WebhookEntry): string | undefined {
  if (webhook.failurePolicy.value !== 'Fail') return undefined
  const hasNamespaces = matchScope.namespaces?.length !== 0
  return drainRequests.find(
    request => matches(webhook.rules, request) && (hasNamespaces || request.resource === 'nodes'),
  )?.purpose
}

function* findStuckAfterDrains(
  model: ClusterModel,
  webhooks: readonly Webhook[],
  certainty: Certainty,
): Steps<ReadonlyMap<Webhook, string>> {
  const reasons = new Map<Webhook, string>()
  const exposedPods = new Set(webhooks.flatMap(webhook => findPodsEvictedTogether(model, webhook)))
  for (const [node, pods] of Map.groupBy(exposedPods, nodeNameOf)) {
    yield
    for (const stuck of findStuckWebhooks(model, webhooks, pods, certainty))
      reasons.set(
        stuck.webhook,
        (certainty === 'certain' ? describeStuck : describePossiblyStuck)(stuck, node),
      )
  }
  return reasons
}

/** All Pods of a webhook if one drain can evict them at once, and otherwise none. */
function findPodsEvictedTogether(model: ClusterModel, webhook: Webhook): readonly GraphResource[] {
  const path = findServicePath(model, webhook)
  const pods = path === null ? [] : findServingPods(model, path)
  const outlines = pods.map(toPodOutline)
  if (path === null || new Set(pods.map(nodeNameOf)).size !== 1 || !outlines.every(isEvictedByDrain))
    return []
  // No budget helps a single Pod, which has to leave before the drain can finish.
  if (pods.length === 1) return pods
  const { all, listError } = readPdbs(model, path.ref.namespace)
  const keepsOnePod = (pdb: Target): boolean =>
    outlines.filter(pod => findMatchingPdbs(pod, [pdb]).length > 0).length > getDisruptionsAllowed(pdb)
  return listError !== null || all.some(keepsOnePod) ? [] : pods
}

function describeStuck({ webhook, pods, blockers }: StuckWebhook, node: string): string {
  const { name } = webhook
  if (blockers.length === 0)
    return `Webhook ${name} runs only on node ${node}, and no controller replaces its Pods after a drain. Run it in a Deployment.`
  if (!blockers.includes(webhook))
    return `Webhook ${name} cannot restart after a drain of node ${node}. Its Pods must be admitted by ${formatNameList(blockers.map(blocker => blocker.name))}, which cannot restart either. Add a replica on another node, or exclude its namespace from the blocking webhooks.`
  return pods.length === 1
    ? `Webhook ${name} has one replica and must admit its own Pods, so it cannot restart after a drain of node ${node}. Exclude its namespace, or add a replica on another node.`
    : `Webhook ${name} has all ${pods.length} replicas on node ${node} and must admit its own Pods, so it cannot restart after a drain. Exclude its namespace, spread the replicas, or add a PodDisruptionBudget.`
}

function describePossiblyStuck({ blockers }: StuckWebhook, node: string): string {
  return `A drain of node ${node} stops all Pods of the webhook. Their replacements may have to be admitted by ${formatNameList(blockers.map(({ name }) => name))}, which would be down. That depends on match conditions or on labels that are not known. Add a replica on another node.`
}

function findBackendGap(model: ClusterModel, { webhook, problems }: WebhookEntry): string | undefined {
  const path = findServicePath(model, webhook)
  if (path === null) return undefined
  const error = path.error ?? path.slicesError
  if (error) return error.message
  const podCount = path.pods.filter(({ isReady }) => isReady).length
  const foundCount = findServingPods(model, path).length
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
