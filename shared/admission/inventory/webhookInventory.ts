import { type EntryFinding, sortBySeverity } from '#shared/admission/findings/types.ts'
import {
  type BundleState,
  type CertificateBundle,
  formatTimeUntil,
  getBundleExpiry,
  getBundleState,
} from '#shared/admission/model/certificates.ts'
import { describeRules } from '#shared/admission/model/format.ts'
import { isEmptySelector } from '#shared/admission/model/selectors.ts'
import {
  readWebhooks,
  sortByCallOrder,
  type Webhook,
  type WebhookPhase,
} from '#shared/admission/model/webhooks.ts'
import type { ServedResources } from '#shared/apiserver/request/served.ts'
import { mapSteps, runSteps, type Steps } from '#shared/async/index.ts'
import { isNotInSnapshot } from '#shared/errors/index.ts'
import {
  itemsOf,
  type Labels,
  type ObjectListState,
  type ObjectRef,
  parseApiVersion,
  type SourceLoadState,
  toSourceLoadState,
} from '#shared/kube/index.ts'
import { type CallPath, resolveCallPath, type ServiceSources } from './callPath.ts'
import { findSlowChains } from './chains.ts'
import { computeScope, createScopeContext, type MatchScope, type ScopeContext } from './matchScope.ts'
import { checkRulesServed } from './notServed.ts'
import { expandWildcards } from './policyInventory.ts'
import {
  checkCaBundle,
  checkCallPath,
  checkDeadlock,
  checkWebhookSpec,
  createSlowChainFinding,
} from './webhookFindings.ts'

/** A status label for display in a chip. */
export interface StatusBadge {
  readonly tone: 'good' | 'warning' | 'bad' | 'unknown'
  readonly label: string
}

export interface WebhookEntry {
  readonly id: string
  /** The webhook configuration. */
  readonly ref: ObjectRef
  readonly webhook: Webhook
  /** The 1-based call order within the webhook's phase. */
  readonly position: number
  readonly ruleSummary: string
  readonly scopeSummary: string
  /** The served resources that the rules' wildcards expand to. */
  readonly wildcardResources: readonly string[]
  readonly matchScope: MatchScope
  readonly bundle: CertificateBundle | null
  readonly bundleState: BundleState
  readonly certificate: StatusBadge
  readonly path: CallPath
  readonly endpoint: StatusBadge
  readonly problems: readonly EntryFinding[]
}

export interface WebhookInventory {
  readonly sources: readonly SourceLoadState[]
  /** In calling order, mutating first. */
  readonly webhooks: readonly WebhookEntry[]
  /** Existing namespaces, sorted. Null if they cannot be read. */
  readonly namespaces: readonly string[] | null
}

export interface WebhookInputs extends ServiceSources {
  readonly configurations: Readonly<Record<WebhookPhase, ObjectListState>>
  readonly namespaces: ObjectListState
  readonly servedApis: ServedResources
  /** `caBundle` is base64. */
  readonly decodeCaBundle: (caBundle: string) => CertificateBundle
  /** Milliseconds since the epoch. */
  readonly now: number
}

/** Lists all webhooks in call order, with their endpoints and problems. Never throws. */
export function buildWebhookInventory(inputs: WebhookInputs): WebhookInventory {
  return runSteps(buildWebhookInventorySteps(inputs))
}

export function* buildWebhookInventorySteps(inputs: WebhookInputs): Steps<WebhookInventory> {
  const { mutating, validating } = inputs.configurations
  const configurations = [...itemsOf(mutating), ...itemsOf(validating)]
  const ordered = sortByCallOrder(configurations.flatMap(readWebhooks))
  const cluster = createScopeContext(inputs.namespaces, inputs.servedApis)
  const namespaceLabels = new Map<string, Labels>(cluster.namespaces?.map(item => [item.name, item.labels]))
  yield
  const chains = findSlowChains(ordered, [...namespaceLabels.values()])
  yield
  const mutatingCount = ordered.filter(item => item.phase === 'mutating').length
  // Webhooks in the same chain share one finding.
  const chainFindings = new Map(
    [...new Set(chains.values())].map(chain => [chain, createSlowChainFinding(chain)]),
  )
  const webhooks = yield* mapSteps(ordered, (webhook, index) => {
    const chain = chains.get(webhook)
    const position = webhook.phase === 'mutating' ? index + 1 : index + 1 - mutatingCount
    return createWebhookEntry(
      webhook,
      position,
      inputs,
      cluster,
      namespaceLabels,
      chain === undefined ? null : (chainFindings.get(chain) ?? null),
    )
  })
  return {
    sources: [
      toSourceLoadState('MutatingWebhookConfiguration', mutating),
      toSourceLoadState('ValidatingWebhookConfiguration', validating),
      toSourceLoadState('Namespace', inputs.namespaces),
    ],
    webhooks,
    namespaces: cluster.namespaces?.map(item => item.name).sort() ?? null,
  }
}

function createWebhookEntry(
  webhook: Webhook,
  position: number,
  inputs: WebhookInputs,
  cluster: ScopeContext,
  namespaceLabels: ReadonlyMap<string, Labels>,
  chainFinding: EntryFinding | null,
): WebhookEntry {
  const matchScope = computeScope([webhook], cluster)
  const canBeInjectedLater = inputs.servedApis.mayLackCrds === true && webhook.isManifest
  const bundle = webhook.caBundle === '' ? null : inputs.decodeCaBundle(webhook.caBundle)
  const path = resolveCallPath(webhook, inputs)
  const deadlock = checkDeadlock(webhook, path, namespace => namespaceLabels.get(namespace) ?? null)
  const unserved = checkRulesServed(webhook.rules, webhook.matchPolicy.value, inputs.servedApis)
  const problems = [
    ...(deadlock === null ? [] : [deadlock]),
    ...checkCallPath(webhook, path),
    ...checkCaBundle(webhook, bundle, inputs.now, canBeInjectedLater),
    ...checkWebhookSpec(webhook),
    ...(unserved === null ? [] : [unserved]),
    ...(chainFinding === null ? [] : [chainFinding]),
  ]
  const matchesNothing = webhook.rules.length === 0 || unserved?.matchesNothing === true
  const findings = matchesNothing ? problems.map(downgradeSeverity) : problems
  return {
    id: `${webhook.phase}/${webhook.configuration}/${webhook.index}`,
    ref: refOf(webhook),
    webhook,
    position,
    ruleSummary: describeRules(webhook.rules) || 'nothing (no rules)',
    scopeSummary: describeScope(webhook, matchScope, deadlock),
    wildcardResources: expandWildcards(webhook.rules, inputs.servedApis),
    matchScope,
    bundle,
    bundleState: getBundleState(bundle, inputs.now),
    certificate: downgradeBadge(
      getCertificateBadge(webhook, bundle, inputs.now, canBeInjectedLater),
      findings,
    ),
    path,
    endpoint: downgradeBadge(getEndpointBadge(path), findings),
    problems: sortBySeverity(findings),
  }
}

// Downgrades an error to a warning if no problem has high severity, as with failurePolicy Ignore.
function downgradeBadge(badge: StatusBadge, problems: readonly EntryFinding[]): StatusBadge {
  const shouldKeep = badge.tone !== 'bad' || problems.some(({ severity }) => severity === 'high')
  return shouldKeep ? badge : { ...badge, tone: 'warning' }
}

// A webhook that matches no requests cannot cause a high-severity problem.
function downgradeSeverity(problem: EntryFinding): EntryFinding {
  return problem.severity === 'high' ? { ...problem, severity: 'medium' } : problem
}

function refOf(webhook: Webhook): ObjectRef {
  const { group, version } = parseApiVersion(webhook.apiVersion)
  const resource = `${webhook.phase}webhookconfigurations`
  return { resource: { group, version, resource }, namespace: '', name: webhook.configuration }
}

function describeScope(webhook: Webhook, matchScope: MatchScope, deadlock: EntryFinding | null): string {
  const { rules, namespaceSelector, objectSelector } = webhook
  const isEverywhere =
    matchScope.hasNamespacedKinds && [namespaceSelector, objectSelector].every(isEmptySelector)
  const scopeText =
    deadlock !== null && isEverywhere ? 'all namespaces, including its own' : matchScope.scopeSummary
  const isNamespacedOnly = rules.length > 0 && rules.every(({ scope }) => scope === 'Namespaced')
  return isNamespacedOnly ? `${scopeText}; namespaced only` : scopeText
}

export function getCertificateBadge(
  webhook: Pick<Webhook, 'client' | 'caInjector'>,
  bundle: CertificateBundle | null,
  now: number,
  canBeInjectedLater: boolean,
): StatusBadge {
  const expiry = getBundleExpiry(bundle)
  switch (getBundleState(bundle, now)) {
    case 'missing':
      if (webhook.client.type === 'url') return { tone: 'unknown', label: 'system CAs' }
      if (canBeInjectedLater) return { tone: 'unknown', label: 'not in snapshot' }
      return webhook.caInjector === ''
        ? { tone: 'bad', label: 'no CA' }
        : { tone: 'warning', label: `waiting for ${webhook.caInjector}` }
    case 'undecodable':
      return { tone: 'bad', label: 'invalid' }
    case 'expired':
      return { tone: 'bad', label: `expired ${formatTimeUntil(now, expiry)}` }
    case 'notYetValid':
      return { tone: 'bad', label: 'not yet valid' }
    case 'notCa':
      return { tone: 'warning', label: `not a CA · ${formatTimeUntil(expiry, now)}` }
    case 'expiresWithinWeek':
      return { tone: 'bad', label: formatTimeUntil(expiry, now) }
    case 'expiresWithinMonth':
      return { tone: 'warning', label: formatTimeUntil(expiry, now) }
    case 'valid':
      return { tone: 'good', label: formatTimeUntil(expiry, now) }
  }
}

export function getEndpointBadge(path: CallPath): StatusBadge {
  const { service } = path
  if (service === null) {
    return path.address === ''
      ? { tone: 'bad', label: 'no Service or URL' }
      : { tone: 'unknown', label: path.serverName }
  }
  const { name } = service.ref
  if (service.state === 'loading') return { tone: 'unknown', label: `${name} …` }
  if (service.state === 'unreadable')
    return { tone: 'unknown', label: isNotInSnapshot(service.error) ? 'not in snapshot' : 'unknown' }
  if (service.state === 'missing') return { tone: 'bad', label: 'no Service' }
  if (service.servicePort === null) return { tone: 'bad', label: `no port ${service.port}` }
  if (service.externalName !== '') return { tone: 'unknown', label: service.externalName }
  if (service.slicesState === 'unreadable') return { tone: 'unknown', label: `${name} ?` }
  if (service.slicesState === 'loading') return { tone: 'unknown', label: `${name} …` }
  if (service.ready === 0) return { tone: 'bad', label: `0/${service.total} ${name}` }
  const tone = service.ready < service.total ? 'warning' : 'good'
  return { tone, label: `${service.ready}/${service.total} ${name}` }
}
