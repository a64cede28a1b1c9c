import { forecastDrains, matchesEvictions } from '#main/cluster/forecast/index.ts'
import { waitForSettled } from '#main/cluster/live/index.ts'
import type { UpgradeIssue } from '#shared/ipc/index.ts'
import type { RuleSet } from '../admissionRules.ts'
import type { Check } from '../check.ts'

/** Reports what the diagnosis predicts for the node drains of an upgrade. */
export async function* checkDrains(check: Check, ruleSets: readonly RuleSet[]): AsyncGenerator<UpgradeIssue> {
  const { api, views, signal, incomplete } = check
  const {
    webhooks: statuses,
    pendingCount,
    metrics,
  } = await waitForSettled(
    notify => views['admission.findings']({ context: api.context }, notify),
    view => view.pendingCount === 0,
    signal,
  )
  if (pendingCount > 0) incomplete.add('Timed out checking the status of the webhooks.')
  const metricsError = metrics.state === 'unreadable' && !check.isSnapshot ? metrics.error.message : undefined
  const observed = ruleSets.flatMap(({ object, webhook: entry }) =>
    entry === undefined ? [] : { object, entry, health: statuses.find(({ id }) => id === entry.id) },
  )
  const { pdbs, webhooks, complete, gaps } = await forecastDrains(
    check.forecastDeps,
    { context: api.context, namespace: check.namespace, webhooks: observed, metricsError },
    signal,
  )
  if (!complete) incomplete.add('Timed out checking node drains.')
  for (const reason of gaps) incomplete.add(`Could not check node drains. ${reason}`)
  for (const gap of [...pdbs.gaps, ...webhooks.gaps]) incomplete.add(gap)
  for (const blocker of pdbs.blockers) yield { code: 'pdb-blocks-drain', ...blocker, isBreaking: true }
  for (const blocker of webhooks.blockers)
    yield { code: 'webhook-blocks-drain', ...blocker, isBreaking: true }
  for (const { object, subject } of ruleSets.filter(canDenyEvictions)) {
    if (webhooks.blockers.some(blocker => blocker.object === object)) continue
    const reason = `${subject} matches pods/eviction, so it can deny a drain. Preview a node drain to test it.`
    yield { code: 'admission-matches-eviction', object, reason, isBreaking: false }
  }
}

function canDenyEvictions({ rules, webhook, policy }: RuleSet): boolean {
  if (!matchesEvictions(rules)) return false
  if (webhook !== undefined) return webhook.matchScope.namespaces?.length !== 0
  return policy?.bindings.some(({ actions }) => actions.includes('Deny')) === true
}
