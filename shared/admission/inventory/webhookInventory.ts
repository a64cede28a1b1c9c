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
  type SourceNote,
  toSourceNote,
} from '#shared/kube/index.ts'
import { type CallPath, resolveCallPath, type ServiceSources } from './callPath.ts'
import { findSlowChains } from './chains.ts'
import { checkRulesServed } from './notServed.ts'
import { expandWildcards } from './policyInventory.ts'
import { computeReach, createReachContext, type Reach, type ReachContext } from './reach.ts'
import {
  checkCaBundle,
  checkCallPath,
  checkDeadlock,
  checkWebhookSpec,
  createSlowChainFinding,
} from './webhookFindings.ts'

/** A status label for display in a chip. */
export interface Verdict {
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
  readonly reach: Reach
  readonly bundle: CertificateBundle | null
  readonly bundleState: BundleState
  readonly certificate: Verdict
  readonly path: CallPath
  readonly endpoint: Verdict
  readonly problems: readonly EntryFinding[]
}

export interface WebhookInventory {
  readonly sources: readonly SourceNote[]
  /** In calling order, mutating first. */
  readonly webhooks: readonly WebhookEntry[]
  readonly configurationCount: number
  /** Existing namespaces, sorted. Null if they cannot be read. */
  readonly namespaces: readonly string[] | null
}

export interface WebhookSnapshot extends ServiceSources {
  readonly configurations: Readonly<Record<WebhookPhase, ObjectListState>>
  readonly namespaces: ObjectListState
  readonly served: ServedResources
  /** `caBundle` is base64. */
  readonly decode: (caBundle: string) => CertificateBundle
  /** Milliseconds since the epoch. */
  readonly now: number
}

/** Lists all webhooks in call order, with their endpoints and problems. Never throws. */
export function buildWebhookInventory(snapshot: WebhookSnapshot): WebhookInventory {
  return runSteps(buildWebhookInventorySteps(snapshot))
}

export function* buildWebhookInventorySteps(snapshot: WebhookSnapshot): Steps<WebhookInventory> {
  const { mutating, validating } = snapshot.configurations
  const configurations = [...itemsOf(mutating), ...itemsOf(validating)]
  const ordered = sortByCallOrder(configurations.flatMap(readWebhooks))
  const cluster = createReachContext(snapshot.namespaces, snapshot.served)
  const labels = new Map<string, Labels>(cluster.namespaces?.map(item => [item.name, item.labels]))
  yield
  const chains = findSlowChains(ordered, [...labels.values()])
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
      snapshot,
      cluster,
      labels,
      chain === undefined ? null : (chainFindings.get(chain) ?? null),
    )
  })
  return {
    sources: [
      toSourceNote('MutatingWebhookConfiguration', mutating),
      toSourceNote('ValidatingWebhookConfiguration', validating),
      toSourceNote('Namespace', snapshot.namespaces),
    ],
    webhooks,
    configurationCount: configurations.length,
    namespaces: cluster.namespaces?.map(item => item.name).sort() ?? null,
  }
}

function createWebhookEntry(
  webhook: Webhook,
  position: number,
  snapshot: WebhookSnapshot,
  cluster: ReachContext,
  labels: ReadonlyMap<string, Labels>,
  chainFinding: EntryFinding | null,
): WebhookEntry {
  const reach = computeReach([webhook], cluster)
  const canBeInjectedLater = snapshot.served.isPartial === true && webhook.isManifest
  const bundle = webhook.caBundle === '' ? null : snapshot.decode(webhook.caBundle)
  const path = resolveCallPath(webhook, snapshot)
  const deadlock = checkDeadlock(webhook, path, namespace => labels.get(namespace) ?? null)
  const unserved = checkRulesServed(webhook.rules, webhook.matchPolicy.value, snapshot.served)
  const problems = [
    ...(deadlock === null ? [] : [deadlock]),
    ...checkCallPath(webhook, path),
    ...checkCaBundle(webhook, bundle, snapshot.now, canBeInjectedLater),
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
    scopeSummary: describeScope(webhook, reach, deadlock),
    wildcardResources: expandWildcards(webhook.rules, snapshot.served),
    reach,
    bundle,
    bundleState: getBundleState(bundle, snapshot.now),
    certificate: capVerdict(
      getCertificateVerdict(webhook, bundle, snapshot.now, canBeInjectedLater),
      findings,
    ),
    path,
    endpoint: capVerdict(getEndpointVerdict(path), findings),
    problems: sortBySeverity(findings),
  }
}

// Downgrades an error to a warning if no problem has high severity, as with failurePolicy Ignore.
function capVerdict(verdict: Verdict, problems: readonly EntryFinding[]): Verdict {
  const shouldKeep = verdict.tone !== 'bad' || problems.some(({ severity }) => severity === 'high')
  return shouldKeep ? verdict : { ...verdict, tone: 'warning' }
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

function describeScope(webhook: Webhook, reach: Reach, deadlock: EntryFinding | null): string {
  const { rules, namespaceSelector, objectSelector } = webhook
  const isEverywhere = reach.hasNamespacedKinds && [namespaceSelector, objectSelector].every(isEmptySelector)
  const scopeText =
    deadlock !== null && isEverywhere ? 'all namespaces, including its own' : reach.scopeSummary
  const isNamespacedOnly = rules.length > 0 && rules.every(({ scope }) => scope === 'Namespaced')
  return isNamespacedOnly ? `${scopeText}; namespaced only` : scopeText
}

export function getCertificateVerdict(
  webhook: Pick<Webhook, 'client' | 'caInjector'>,
  bundle: CertificateBundle | null,
  now: number,
  canBeInjectedLater: boolean,
): Verdict {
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
    case 'notAuthority':
      return { tone: 'warning', label: `not a CA · ${formatTimeUntil(expiry, now)}` }
    case 'expiresWithinWeek':
      return { tone: 'bad', label: formatTimeUntil(expiry, now) }
    case 'expiresWithinMonth':
      return { tone: 'warning', label: formatTimeUntil(expiry, now) }
    case 'valid':
      return { tone: 'good', label: formatTimeUntil(expiry, now) }
  }
}

export function getEndpointVerdict(path: CallPath): Verdict {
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
