import type { Finding } from '#shared/admission/findings/types.ts'
import { getFailureEffect } from '#shared/admission/health/health.ts'
import type { WebhookHealth } from '#shared/admission/health/types.ts'
import type { WebhookEntry } from '#shared/admission/inventory/webhookInventory.ts'
import { type CommandTarget, formatGatehouseCommand } from '#shared/commands/index.ts'
import type { LoadStatus } from '#shared/ipc/index.ts'
import type { Failure, LinkedObject } from '#shared/kinds/index.ts'
import { type CheckInput, webhookRef } from '#shared/policy/findings/checkInput.ts'
import type { FindingsView } from '#shared/policy/findings/view.ts'
import { pluralize } from '#shared/text/index.ts'
import {
  createFailure,
  findFailingService,
  formatBlockedTitle,
  getAffectedNamespaces,
  toLinkedObject,
} from './failureDetails.ts'

/** Matches the IDs of findings that explain why webhook calls fail. */
const callErrorPattern =
  /^(no-target|address-refused|service-(missing|port-missing|no-endpoints|not-ready)|ca-bundle-(missing|unreadable|expired|not-yet-valid)|serving-certificate-.*|review-versions|webhook-(deadlock|failing.*))$/

/** Returns a failure for each failing webhook that matches requests, plus the related findings. */
export function findWebhookFailures(
  view: Pick<FindingsView, 'findings' | 'webhooks'>,
  input: CheckInput,
): { readonly failures: readonly Failure[]; readonly relatedFindings: ReadonlySet<Finding> } {
  const failingById = new Map(
    view.webhooks.filter(({ status }) => status === 'failing').map(item => [item.id, item]),
  )
  const relatedFindings = new Set<Finding>()
  const callErrorFindings = view.findings.filter(({ id }) => callErrorPattern.test(id))
  const failOpenFindings = view.findings.filter(({ id }) => id === 'engine-fails-open')
  const failures = input.webhooks.webhooks.flatMap(entry => {
    const health = failingById.get(entry.id)
    if (health === undefined || getFailureEffect(entry, health) === null) return []
    const { kind, ref, field = '' } = webhookRef(entry)
    const isAboutWebhook = ({ objects }: Finding): boolean =>
      objects.some(item => item.kind === kind && item.ref.name === ref.name && item.field?.startsWith(field))
    const callErrors = callErrorFindings.filter(isAboutWebhook)
    const failOpens = failOpenFindings.filter(isAboutWebhook)
    for (const finding of [...callErrors, ...failOpens]) relatedFindings.add(finding)
    const policies = failOpens.flatMap(({ objects }) => objects.slice(0, 1).map(toLinkedObject))
    return [toWebhookFailure(entry, health, callErrors, policies, input)]
  })
  return { failures, relatedFindings }
}

function toWebhookFailure(
  entry: WebhookEntry,
  { reason, observedAt }: WebhookHealth,
  findings: readonly Finding[],
  bypassedPolicies: readonly LinkedObject[],
  input: CheckInput,
): Failure {
  const { webhook, matchScope, path, bundle } = entry
  const base = createFailure(webhookRef(entry), findings[0])
  const isBlocking = webhook.failurePolicy.value !== 'Ignore'
  const namespaces = getAffectedNamespaces(matchScope)
  const titlePrefix =
    bypassedPolicies.length === 0
      ? `Webhook ${webhook.name} is`
      : pluralize(bypassedPolicies.length, 'enforcing policy is', 'enforcing policies are')
  return {
    ...base,
    // Webhooks with the same Service and CA share an ID, so that they are reported as one problem.
    id:
      path.service === null
        ? base.id
        : `webhook|${path.serverName}:${path.service.port}|${bundle?.certificates[0]?.fingerprint}`,
    code: 'webhook',
    effect: isBlocking ? 'blocked' : 'bypassed',
    title: isBlocking
      ? formatBlockedTitle(webhook.rules, matchScope, namespaces, input)
      : `${titlePrefix} bypassed`,
    detail: `Webhook ${webhook.name} is failing: ${reason}.`,
    predicted: {
      title: isBlocking
        ? formatBlockedTitle(webhook.rules, matchScope, namespaces, input, 'would be')
        : `Webhook ${webhook.name} would be bypassed`,
      detail: `Webhook ${webhook.name} would fail: ${reason}.`,
    },
    evidence: findings.flatMap(({ evidence }) => evidence).map(text => ({ text, observedAt })),
    errorKey: `webhook|${webhook.name}`,
    dependency: findFailingService(findings),
    service: observedAt ? path.service && toLinkedObject({ kind: 'Service', ref: path.service.ref }) : null,
    affected: bypassedPolicies,
    namespaces,
  }
}

/**
 * Finds webhooks whose status is unknown: the metrics show failed calls, but not when they failed or which of
 * several same-named webhooks failed, or no call has followed an edit.
 */
export function findUnverifiedWebhooks(
  { webhooks: { webhooks }, health }: CheckInput,
  target: CommandTarget | null,
): LoadStatus['unreadable'] {
  const command = formatGatehouseCommand(['problems', '--test-webhooks'], target)
  return webhooks.flatMap(({ webhook: { name, configuration } }, index) => {
    const { needsTest, reason } = health[index] ?? {}
    if (!needsTest) return []
    const message = `Not verified: ${reason}. Test ${name} in Webhooks${command === null ? '.' : `, or run: ${command}`}`
    return [{ kind: `Webhook ${name}`, object: configuration, error: { kind: 'gone', message } }]
  })
}
