import { waitForSettled } from '#main/cluster/live/index.ts'
import { getFailureReason } from '#shared/admission/health/health.ts'
import type { WebhookHealth } from '#shared/admission/health/types.ts'
import type { WebhookEntry } from '#shared/admission/inventory/webhookInventory.ts'
import { type Rule, ruleMatches } from '#shared/admission/model/rules.ts'
import { getSkipReason } from '#shared/apiserver/eviction/filters.ts'
import { evaluateEviction } from '#shared/apiserver/eviction/pdb.ts'
import type { UpgradeIssue } from '#shared/ipc/index.ts'
import type { RuleSet } from '../admissionRules.ts'
import { type Check, linkTo, listKind } from '../check.ts'

const eviction = { operation: 'CREATE', resource: 'pods', subresource: 'eviction', purpose: 'evictions' }
const drainRequests = [
  eviction,
  { operation: 'UPDATE', resource: 'nodes', subresource: '', purpose: 'cordoning nodes' },
  { operation: 'DELETE', resource: 'pods', subresource: '', purpose: 'deleting evicted Pods' },
  { operation: 'CREATE', resource: 'pods', subresource: '', purpose: 'replacing evicted Pods' },
]

export async function* checkDisruptionBudgets(check: Check): AsyncGenerator<UpgradeIssue> {
  const pdbs = await listKind(check, 'policy', 'PodDisruptionBudget')
  for (const [namespace, all] of Map.groupBy(pdbs, ({ ref }) => ref.namespace)) {
    const issues = new Map<string, UpgradeIssue>()
    for (const pod of await listKind(check, '', 'Pod', { namespace })) {
      if (getSkipReason(pod, { deleteEmptyDir: true, deleteUnmanaged: true }) !== null) continue
      const verdict = evaluateEviction(pod, { all, pendingPods: [], listError: null })
      if (verdict.type === 'allowed') continue
      const reason = `Blocks the eviction of Pod ${pod.ref.name}. ${verdict.text}`
      for (const pdb of verdict.pdbs)
        if (pdb.object.status === undefined)
          check.incomplete.add(`PodDisruptionBudget ${namespace}/${pdb.ref.name} has no status.`)
        else
          issues.set(pdb.ref.name, {
            code: 'pdb-blocks-drain',
            object: linkTo(pdb),
            reason,
            isBreaking: true,
          })
    }
    yield* issues.values()
  }
}

function matches(rules: readonly Rule[], request: typeof eviction): boolean {
  return rules.some(rule =>
    ruleMatches(rule, { ...request, group: '', version: 'v1', namespaced: request.resource === 'pods' }),
  )
}

/** Why a webhook that is not known to block drains may still do so. */
function findGap(
  { path: { service }, matchScope }: WebhookEntry,
  health: WebhookHealth | undefined,
  metricsError: string | undefined,
): string | undefined {
  const error = service?.error ?? service?.slicesError
  if (error) return error.message
  if (health?.needsTest)
    return `Its status is not verified: ${health.reason}. Run Test in Webhooks, or add --test-webhooks to the check-upgrade command.`
  if (metricsError !== undefined && (health?.status === 'notVerified' || health?.status === 'failedEarlier'))
    return `Could not read its calls from the API server’s metrics. ${metricsError}`
  return service?.ready === 1 && matchScope.namespaces === null ? 'Could not load the namespaces.' : undefined
}

export async function* checkDrainAdmission(
  check: Check,
  ruleSets: readonly RuleSet[],
): AsyncGenerator<UpgradeIssue> {
  const { api, views, signal } = check
  const {
    webhooks: health,
    pendingCount,
    metrics,
  } = await waitForSettled(
    notify => views['admission.findings']({ context: api.context }, notify),
    view => view.pendingCount === 0,
    signal,
  )
  const metricsError = metrics.state === 'unreadable' && !check.isSnapshot ? metrics.error.message : undefined
  for (const { object, subject, rules, webhook: entry, policy } of ruleSets) {
    const hasNamespaces = entry?.matchScope.namespaces?.length !== 0
    const request = drainRequests.find(
      item => matches(rules, item) && (hasNamespaces || item.resource === 'nodes'),
    )
    if (request === undefined) continue
    if (entry?.webhook.failurePolicy.value === 'Fail') {
      const status = health.find(({ id }) => id === entry.id)
      const failure = getFailureReason(entry, status)
      if (failure !== undefined) {
        const reason = `${subject} is failing (${failure}). With failurePolicy Fail, it blocks ${request.purpose}.`
        yield { code: 'webhook-blocks-drain', object, reason, isBreaking: true }
        continue
      }
      if (entry.path.service?.ready === 1 && entry.problems.some(({ id }) => id === 'blocks-own-namespace')) {
        const reason = `${subject} has one replica and must admit its own Pods, so it cannot restart after a drain. Exclude its namespace or add a replica.`
        yield { code: 'webhook-blocks-drain', object, reason, isBreaking: true }
        continue
      }
      const gap = pendingCount > 0 ? 'Timed out checking its status.' : findGap(entry, status, metricsError)
      if (gap !== undefined) check.incomplete.add(`${subject} may block drains. ${gap}`)
    }
    const canDeny = entry !== undefined || policy?.bindings.some(({ actions }) => actions.includes('Deny'))
    if (request === eviction && canDeny) {
      const reason = `${subject} matches pods/eviction, so it can deny a drain. Preview a node drain to test it.`
      yield { code: 'admission-matches-eviction', object, reason, isBreaking: false }
    }
  }
}
