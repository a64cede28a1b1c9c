import { bySeverity, type EntryFinding } from '#shared/admission/findings/types.ts'
import {
  type BundleState,
  bundleEnd,
  bundleState,
  type CertificateBundle,
  spanInWords,
} from '#shared/admission/model/certificates.ts'
import { isEmptySelector, type Labels } from '#shared/admission/model/selectors.ts'
import {
  inCallingOrder,
  readWebhooks,
  type Webhook,
  type WebhookPhase,
} from '#shared/admission/model/webhooks.ts'
import { rulesInWords } from '#shared/admission/model/words.ts'
import type { Served } from '#shared/apiserver/request/served.ts'
import { mapSteps, runSteps, type Steps } from '#shared/async/index.ts'
import { isNotInDump } from '#shared/errors/index.ts'
import {
  itemsOf,
  type Known,
  noteOf,
  type ObjectRef,
  parseApiVersion,
  type SourceNote,
} from '#shared/kube/index.ts'
import { type CallPath, callPathOf, type ServiceSources } from './callPath.ts'
import { slowChains } from './chains.ts'
import { notServedProblem } from './notServed.ts'
import { coversOf } from './policyInventory.ts'
import { type Reach, reachOf, type Surroundings, surroundingsOf } from './reach.ts'
import {
  problemsOfBundle,
  problemsOfDeclaration,
  problemsOfPath,
  selfBlocking,
  slowChainProblem,
} from './webhookFindings.ts'

/** A status label for display in a chip. */
export interface Verdict {
  readonly meaning: 'good' | 'warning' | 'bad' | 'unknown'
  readonly label: string
}

export interface WebhookEntry {
  readonly id: string
  /** The webhook configuration. */
  readonly ref: ObjectRef
  readonly webhook: Webhook
  /** The 1-based call order within the webhook's phase. */
  readonly position: number
  readonly actsOn: string
  readonly where: string
  /** The served resources that the rules' wildcards expand to. */
  readonly covers: readonly string[]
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
  readonly configurations: number
  /** Existing namespaces, sorted. Null if they cannot be read. */
  readonly namespaces: readonly string[] | null
}

export interface WebhookSnapshot extends ServiceSources {
  readonly configurations: Readonly<Record<WebhookPhase, Known>>
  readonly namespaces: Known
  readonly served: Served
  /** Decodes a caBundle (base64). */
  readonly decode: (caBundle: string) => CertificateBundle
  /** Milliseconds since the epoch. */
  readonly now: number
}

/** Lists all webhooks in call order, with their endpoints and problems. Never throws. */
export function webhookInventory(snapshot: WebhookSnapshot): WebhookInventory {
  return runSteps(webhookSteps(snapshot))
}

export function* webhookSteps(snapshot: WebhookSnapshot): Steps<WebhookInventory> {
  const { mutating, validating } = snapshot.configurations
  const configurations = [...itemsOf(mutating), ...itemsOf(validating)]
  const ordered = inCallingOrder(configurations.flatMap(readWebhooks))
  const cluster = surroundingsOf(snapshot.namespaces, snapshot.served)
  const labels = new Map<string, Labels>(cluster.namespaces?.map(each => [each.name, each.labels]))
  yield
  const chains = slowChains(ordered, [...labels.values()])
  yield
  const firstValidating = ordered.filter(each => each.phase === 'mutating').length
  // Webhooks in the same chain share one finding.
  const slow = new Map([...new Set(chains.values())].map(chain => [chain, slowChainProblem(chain)]))
  const webhooks = yield* mapSteps(ordered, (webhook, at) => {
    const chain = chains.get(webhook)
    const position = webhook.phase === 'mutating' ? at + 1 : at + 1 - firstValidating
    return webhookEntry(
      webhook,
      position,
      snapshot,
      cluster,
      labels,
      chain === undefined ? null : (slow.get(chain) ?? null),
    )
  })
  return {
    sources: [
      noteOf('MutatingWebhookConfiguration', mutating),
      noteOf('ValidatingWebhookConfiguration', validating),
      noteOf('Namespace', snapshot.namespaces),
    ],
    webhooks,
    configurations: configurations.length,
    namespaces: cluster.namespaces?.map(each => each.name).sort() ?? null,
  }
}

function webhookEntry(
  webhook: Webhook,
  position: number,
  snapshot: WebhookSnapshot,
  cluster: Surroundings,
  labels: ReadonlyMap<string, Labels>,
  slow: EntryFinding | null,
): WebhookEntry {
  const reach = reachOf([webhook], cluster)
  const canBeFilled = snapshot.served.isPartial === true && webhook.isManifest
  const bundle = webhook.caBundle === '' ? null : snapshot.decode(webhook.caBundle)
  const path = callPathOf(webhook, snapshot)
  const blocking = selfBlocking(webhook, path, namespace => labels.get(namespace) ?? null)
  const unserved = notServedProblem(webhook.rules, webhook.matchPolicy.value, snapshot.served)
  const problems = [
    ...(blocking === null ? [] : [blocking]),
    ...problemsOfPath(webhook, path),
    ...problemsOfBundle(webhook, bundle, snapshot.now, canBeFilled),
    ...problemsOfDeclaration(webhook),
    ...(unserved === null ? [] : [unserved]),
    ...(slow === null ? [] : [slow]),
  ]
  const actsOnNothing = webhook.rules.length === 0 || unserved?.matchesNothing === true
  const found = actsOnNothing ? problems.map(harmless) : problems
  return {
    id: `${webhook.phase}/${webhook.configuration}/${webhook.index}`,
    ref: refOf(webhook),
    webhook,
    position,
    actsOn: rulesInWords(webhook.rules) || 'nothing (no rules)',
    where: whereInWords(webhook, reach, blocking),
    covers: coversOf(webhook.rules, snapshot.served),
    reach,
    bundle,
    bundleState: bundleState(bundle, snapshot.now),
    certificate: asGrave(certificateVerdict(webhook, bundle, snapshot.now, canBeFilled), found),
    path,
    endpoint: asGrave(endpointVerdict(path), found),
    problems: bySeverity(found),
  }
}

// Downgrades an error to a warning if no problem has high severity, as with failurePolicy Ignore.
function asGrave(verdict: Verdict, problems: readonly EntryFinding[]): Verdict {
  const isGrave = verdict.meaning !== 'bad' || problems.some(({ severity }) => severity === 'high')
  return isGrave ? verdict : { ...verdict, meaning: 'warning' }
}

// A webhook that matches no requests cannot cause a high-severity problem.
function harmless(problem: EntryFinding): EntryFinding {
  return problem.severity === 'high' ? { ...problem, severity: 'medium' } : problem
}

function refOf(webhook: Webhook): ObjectRef {
  const { group, version } = parseApiVersion(webhook.apiVersion)
  const resource = `${webhook.phase}webhookconfigurations`
  return { resource: { group, version, resource }, namespace: '', name: webhook.configuration }
}

function whereInWords(webhook: Webhook, reach: Reach, blocking: EntryFinding | null): string {
  const { rules, namespaceSelector, objectSelector } = webhook
  const isEverywhere = reach.namespacedKinds && [namespaceSelector, objectSelector].every(isEmptySelector)
  const where = blocking !== null && isEverywhere ? 'all namespaces, including its own' : reach.where
  const isNamespacedOnly = rules.length > 0 && rules.every(({ scope }) => scope === 'Namespaced')
  return isNamespacedOnly ? `${where}; namespaced only` : where
}

export function certificateVerdict(
  webhook: Pick<Webhook, 'client' | 'caInjector'>,
  bundle: CertificateBundle | null,
  now: number,
  canBeFilled: boolean,
): Verdict {
  const end = bundleEnd(bundle)
  switch (bundleState(bundle, now)) {
    case 'missing':
      if (webhook.client.type === 'url') return { meaning: 'unknown', label: 'system CAs' }
      if (canBeFilled) return { meaning: 'unknown', label: 'not in snapshot' }
      return webhook.caInjector === ''
        ? { meaning: 'bad', label: 'no CA' }
        : { meaning: 'warning', label: `waiting for ${webhook.caInjector}` }
    case 'undecodable':
      return { meaning: 'bad', label: 'invalid' }
    case 'expired':
      return { meaning: 'bad', label: `expired ${spanInWords(now, end)}` }
    case 'notYetValid':
      return { meaning: 'bad', label: 'not yet valid' }
    case 'notAuthority':
      return { meaning: 'warning', label: `not a CA · ${spanInWords(end, now)}` }
    case 'expiresWithinWeek':
      return { meaning: 'bad', label: spanInWords(end, now) }
    case 'expiresWithinMonth':
      return { meaning: 'warning', label: spanInWords(end, now) }
    case 'valid':
      return { meaning: 'good', label: spanInWords(end, now) }
  }
}

export function endpointVerdict(path: CallPath): Verdict {
  const { service } = path
  if (service === null) {
    return path.address === ''
      ? { meaning: 'bad', label: 'no Service or URL' }
      : { meaning: 'unknown', label: path.serverName }
  }
  const { name } = service.ref
  if (service.state === 'loading') return { meaning: 'unknown', label: `${name} …` }
  if (service.state === 'unreadable')
    return { meaning: 'unknown', label: isNotInDump(service.error) ? 'not in snapshot' : 'unknown' }
  if (service.state === 'missing') return { meaning: 'bad', label: 'no Service' }
  if (service.servicePort === null) return { meaning: 'bad', label: `no port ${service.port}` }
  if (service.externalName !== '') return { meaning: 'unknown', label: service.externalName }
  if (service.slicesState === 'unreadable') return { meaning: 'unknown', label: `${name} ?` }
  if (service.slicesState === 'loading') return { meaning: 'unknown', label: `${name} …` }
  if (service.ready === 0) return { meaning: 'bad', label: `0/${service.total} ${name}` }
  const meaning = service.ready < service.total ? 'warning' : 'good'
  return { meaning, label: `${service.ready}/${service.total} ${name}` }
}
