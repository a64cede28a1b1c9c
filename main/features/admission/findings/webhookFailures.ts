import type { Finding } from '#shared/admission/findings/types.ts'
import type { WebhookHealth } from '#shared/admission/health/types.ts'
import type { WebhookEntry } from '#shared/admission/inventory/webhookInventory.ts'
import type { Coverage } from '#shared/ipc/index.ts'
import type { Failure, LinkedObject } from '#shared/kinds/index.ts'
import { objectOfWebhook, type Scene } from '#shared/policy/findings/scene.ts'
import type { FindingsView } from '#shared/policy/findings/view.ts'
import { counted } from '#shared/text/index.ts'
import { blockedTitle, failureOf, isReached, linked, scopeOf, serviceDependency } from './failureParts.ts'

/** The findings that explain why calls fail. */
const callErrors =
  /^(no-target|address-refused|service-(missing|port-missing|no-endpoints|not-ready)|ca-bundle-(missing|unreadable|expired|not-yet-valid)|serving-certificate-.*|review-versions|webhook-(deadlock|failing.*))$/

/** A failure for each failing webhook that requests can reach, and the findings that these failures cover. */
export function webhookFailures(
  view: FindingsView,
  scene: Scene,
): { readonly failures: readonly Failure[]; readonly covered: ReadonlySet<Finding> } {
  const failing = new Map(
    view.webhooks.filter(({ status }) => status === 'failing').map(each => [each.id, each]),
  )
  const covered = new Set<Finding>()
  const errors = view.findings.filter(({ id }) => callErrors.test(id))
  const bypasses = view.findings.filter(({ id }) => id === 'engine-fails-open')
  const failures = scene.webhooks.webhooks.flatMap(entry => {
    const health = failing.get(entry.id)
    if (health === undefined || entry.webhook.rules.length === 0 || !isReached(entry.reach)) return []
    const { kind, ref, field = '' } = objectOfWebhook(entry)
    const isOwn = ({ objects }: Finding): boolean =>
      objects.some(each => each.kind === kind && each.ref.name === ref.name && each.field?.startsWith(field))
    const [own, bypassed] = [errors.filter(isOwn), bypasses.filter(isOwn)]
    for (const finding of [...own, ...bypassed]) covered.add(finding)
    const policies = bypassed.flatMap(({ objects }) => objects.slice(0, 1).map(linked))
    return [webhookFailure(entry, health, own, policies, scene)]
  })
  return { failures, covered }
}

function webhookFailure(
  entry: WebhookEntry,
  { reason, observedAt }: WebhookHealth,
  findings: readonly Finding[],
  bypassed: readonly LinkedObject[],
  scene: Scene,
): Failure {
  const { webhook, reach, path, bundle } = entry
  const base = failureOf(objectOfWebhook(entry), findings[0])
  const isBlocking = webhook.failurePolicy.value !== 'Ignore'
  const namespaces = scopeOf(reach)
  const skipped =
    bypassed.length === 0
      ? `Webhook ${webhook.name} is`
      : counted(bypassed.length, 'enforcing policy is', 'enforcing policies are')
  return {
    ...base,
    // Configurations that call one Service with one CA fail together.
    id:
      path.service === null
        ? base.id
        : `webhook|${path.serverName}:${path.service.port}|${bundle?.certificates[0]?.fingerprint}`,
    code: 'webhook',
    effect: isBlocking ? 'blocked' : 'bypassed',
    title: isBlocking ? blockedTitle(webhook.rules, reach, namespaces, scene) : `${skipped} bypassed`,
    detail: `Webhook ${webhook.name} is failing: ${reason}.`,
    evidence: findings.flatMap(({ evidence }) => evidence).map(text => ({ text, at: observedAt })),
    errorKey: `webhook|${webhook.name}`,
    dependency: serviceDependency(findings),
    service: observedAt ? path.service && linked({ kind: 'Service', ref: path.service.ref }) : null,
    affected: bypassed,
    namespaces,
  }
}

/**
 * Webhooks with failed calls that the metrics cannot tie to a time or to one webhook. Their current status is
 * unknown.
 */
export function doubtfulWebhooks({ webhooks: { webhooks }, health }: Scene): Coverage['unreadable'] {
  return webhooks.flatMap(({ webhook: { name, configuration } }, index) => {
    const { status, counts, isTotal, reason } = health[index] ?? {}
    if (status !== 'notVerified' || !counts?.failed) return []
    if (!isTotal && webhooks.filter(({ webhook }) => webhook.name === name).length === 1) return []
    const message = `Not verified: ${reason}. Test ${name} in Webhooks, or run gatehouse problems --test-webhooks.`
    return [{ kind: `Webhook ${name}`, object: configuration, error: { kind: 'gone', message } }]
  })
}
