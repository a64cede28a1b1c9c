import type { FoundFailures } from '#main/cluster/forecast/index.ts'
import type { EntryFinding } from '#shared/admission/findings/types.ts'
import { getCallIdentifiers, getWebhookHealth } from '#shared/admission/health/health.ts'
import { resolveCallPath } from '#shared/admission/inventory/callPath.ts'
import {
  checkCaBundle,
  checkCallPath,
  checkReviewVersions,
} from '#shared/admission/inventory/webhookFindings.ts'
import type { WebhookInputs } from '#shared/admission/inventory/webhookInventory.ts'
import { readWebhooks, type Webhook } from '#shared/admission/model/webhooks.ts'
import { getOrCreate, mapSteps, type Steps } from '#shared/async/index.ts'
import { isEqual, itemsOf, type KubeObject } from '#shared/kube/index.ts'
import { buildCheckInput } from '#shared/policy/findings/checkInput.ts'
import { checkWebhookEntries } from '#shared/policy/findings/checks/entries.ts'
import type { FailingWebhooks } from '../findings/failingWebhooks.ts'
import { readWebhookInputs } from '../webhooks.ts'
import { findStored, isBundleInjected, type TlsTarget, type TrustContext } from './caInjection.ts'
import { createEmptySources, type FailureOptions, filterList, toFailures } from './failureChecks.ts'
import type { SourcePair } from './readCache.ts'
import { checkTrust, describeUnverifiedTrust } from './trust.ts'

type Target = Webhook & TlsTarget

interface Context extends TrustContext {
  readonly current: ReadonlyMap<string, Target>
  readonly before: WebhookInputs
  readonly after: WebhookInputs
  readonly failing: FailingWebhooks
}

const targetsByObject = new WeakMap<KubeObject, readonly Target[]>()

function getTargets(object: KubeObject): readonly Target[] {
  return getOrCreate(targetsByObject, object, () =>
    readWebhooks(object).map(webhook => ({ ...webhook, id: getCallIdentifiers(webhook).id, object })),
  )
}

function listTargets({ configurations }: WebhookInputs): readonly Target[] {
  return Object.values(configurations).flatMap(itemsOf).flatMap(getTargets)
}

export function* checkPlannedWebhooks(
  { current, planned }: SourcePair,
  options: FailureOptions,
  failing: FailingWebhooks,
): Steps<FoundFailures> {
  const before = readWebhookInputs(current, options.decodeCaBundle)
  const after = readWebhookInputs(planned, options.decodeCaBundle)
  const targets = new Map(listTargets(before).map(target => [target.id, target]))
  const context = {
    before,
    after,
    failing,
    current: targets,
    changes: options.overlay.changes,
    planned,
  }
  const errors = new Map(
    yield* mapSteps(listTargets(after), target => [target.id, findCallErrors(target, context)] as const),
  )
  // An inventory is slow to build, so it gets only the configurations that fail.
  const hasErrors = (object: KubeObject): boolean =>
    getTargets(object).some(({ id }) => errors.get(id)?.length)
  const { mutating, validating } = after.configurations
  const configurations = {
    mutating: filterList(mutating, hasErrors),
    validating: filterList(validating, hasErrors),
  }
  const base = yield* buildCheckInput({ ...createEmptySources(planned, options), ...after, configurations })
  const webhooks = base.webhooks.webhooks.map(entry => ({
    ...entry,
    problems: [
      ...entry.problems.filter(({ id }) => id === 'webhook-deadlock'),
      ...(errors.get(getCallIdentifiers(entry.webhook).id) ?? []),
    ],
  }))
  const health = yield* mapSteps(webhooks, entry => getWebhookHealth(entry, [], base.sources))
  const input = { ...base, health, webhooks: { ...base.webhooks, webhooks } }
  return {
    failures: toFailures(checkWebhookEntries(input), input),
    gaps: listTargets(after).flatMap(target => describeUnverifiedTrust(target, context) ?? []),
  }
}

function findCallErrors(target: Target, context: Context): readonly EntryFinding[] {
  const { after, planned } = context
  const bundle = target.caBundle === '' ? null : after.decodeCaBundle(target.caBundle)
  const isManifest = after.servedApis.mayLackCrds === true && target.isManifest
  const errors = [
    ...checkCallPath(target, resolveCallPath(target, after)),
    ...(isBundleInjected(target, context) ? [] : checkCaBundle(target, bundle, planned.now, isManifest)),
    ...checkReviewVersions(target),
  ].filter(({ failure }) => failure !== undefined)
  const error = errors.length === 0 && compareWithCurrent(target, context)
  return error ? [error] : errors
}

function compareWithCurrent(target: Target, context: Context): EntryFinding | null {
  const { before, after } = context
  const stored = findStored(target, context.current)
  if (stored === undefined) return null
  const failure = context.failing.get(stored.id)
  if (failure === undefined) {
    const error = checkTrust(target, context)
    // The settings of a webhook that cannot be reached say nothing about its certificate.
    return error && resolveCallPath(stored, before).service?.state !== 'missing' ? error : null
  }
  if (!isEqual(getCallSettings(stored, before), getCallSettings(target, after))) return null
  const getsMoreTime = target.timeoutSeconds.value > stored.timeoutSeconds.value
  if (getsMoreTime && /timeout|timed? out|deadline/i.test(failure)) return null
  const detail = `Calls to webhook ${target.name} fail: ${failure}.`
  return {
    id: 'webhook-failing',
    severity: 'high',
    label: 'failing',
    title: 'Webhook is failing',
    detail,
    failure,
  }
}

/** Leaves out the endpoints, because other Pods are no evidence of a repair. */
function getCallSettings(webhook: Webhook, inputs: WebhookInputs): unknown {
  const { address, service } = resolveCallPath(webhook, inputs)
  return [address, webhook.caBundle, service?.servicePort, service?.podLabels]
}
