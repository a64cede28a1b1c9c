import { findBlockingPdbs, findBlockingWebhooks, matchesEvictions } from '#main/cluster/diagnosis/index.ts'
import { waitForSettled } from '#main/cluster/live/index.ts'
import { describeLoadGaps, readModel } from '#main/cluster/model/index.ts'
import { backgroundSlicer } from '#main/cluster/watch/index.ts'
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
  const { value, status } = await readModel(check, async model => ({
    pdbs: await backgroundSlicer.run(findBlockingPdbs(model, check.namespace)),
    webhooks: await backgroundSlicer.run(findBlockingWebhooks(model, observed, metricsError)),
  }))
  const { pdbs, webhooks } = value
  for (const reason of describeLoadGaps(status)) incomplete.add(`Could not check node drains. ${reason}`)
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
