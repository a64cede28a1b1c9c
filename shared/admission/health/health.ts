import type { CallPath, ServiceSources } from '#shared/admission/inventory/callPath.ts'
import { matchesAnything } from '#shared/admission/inventory/matchScope.ts'
import type { WebhookEntry } from '#shared/admission/inventory/webhookInventory.ts'
import type { Webhook } from '#shared/admission/model/webhooks.ts'
import { findServiceSlices, getSliceEndpoints } from '#shared/kinds/index.ts'
import { type FieldManager, getFieldManagers, itemsOf, omitUndefined } from '#shared/kube/index.ts'
import { type EventIndex, findWebhookEvents } from './events.ts'
import { addCounts } from './metrics.ts'
import type {
  CallHistory,
  CallsPerMinute,
  CallTarget,
  CallVerdict,
  Counts,
  Observation,
  ServingCertificate,
  WebhookHealth,
} from './types.ts'
import { describeCalls, getCallVerdict, notVerified, recentWindowMs } from './verdict.ts'

export interface HealthSources extends ServiceSources {
  readonly now: number
  readonly getServingCertificate: (entry: WebhookEntry) => ServingCertificate
  /** Absent if only the configuration is checked. */
  readonly calls?: { readonly events: EventIndex; getEvidence(target: CallTarget): CallHistory } | undefined
}

const maxRoutineFailureRate = 0.01
const recentChangeMs = 3_600_000
const noEvidence: CallHistory = { observations: [], changedAt: 0, isChangeObserved: false }

/** Computes a webhook's status from its configuration, its serving certificate and the observed calls. */
export function getWebhookHealth(
  entry: WebhookEntry,
  allEntries: readonly WebhookEntry[],
  sources: HealthSources,
): WebhookHealth {
  const { webhook, path } = entry
  const { calls, now } = sources
  const fingerprint = computeFingerprint(
    [webhook.caBundle, webhook.timeoutSeconds],
    webhook.managers,
    path,
    sources,
  )
  const evidence: CallHistory = {
    ...(calls?.getEvidence({ ...getCallIdentifiers(webhook), ...fingerprint }) ?? noEvidence),
    isEndpointChange:
      webhook.managers.every(({ writtenAt }) => writtenAt < fingerprint.modifiedAt) &&
      fingerprint.modifiedAt > 0,
  }
  const servingCert = sources.getServingCertificate(entry)
  const failure = getFailureReason(entry) ?? getCertificateFailure(servingCert, now)
  const sameNamed = findSameNamedWebhooks(entry, allEntries)
  const verdict: CallVerdict =
    failure === undefined
      ? getVerdictFromOwnCalls(entry, sameNamed, evidence, now)
      : { status: 'failing', reason: failure, observedAt: 0 }
  const recentSince = Math.max(now - recentWindowMs, evidence.changedAt)
  const { counts, isCumulative } = countCalls(evidence, recentSince)
  const isUndecided = verdict.status === 'notVerified' || verdict.status === 'failedEarlier'
  const isAmbiguous = isCumulative || sameNamed.length > 0
  const mayBeFailing = isUndecided && isAmbiguous && suggestsOutage(counts, now - evidence.changedAt)
  const events = calls === undefined ? [] : findWebhookEvents(entry, calls.events)
  return {
    id: entry.id,
    ...verdict,
    serving: servingCert,
    counts,
    isCumulative,
    ...omitUndefined({ history: getCallHistory(evidence, now) }),
    needsTest: mayBeFailing || (isUndecided && hasRecentEdit(webhook, evidence, now)),
    events: events.filter(({ at }) => verdict.status === 'failing' || at > recentSince),
  }
}

const minuteMs = 60_000

function getCallHistory({ observations }: CallHistory, now: number): WebhookHealth['history'] {
  const intervals = observations.filter(({ source }) => source === 'metrics')
  const byAge = Map.groupBy(intervals, ({ at }) => Math.floor(now / minuteMs) - Math.floor(at / minuteMs))
  const length = recentWindowMs / minuteMs
  const history = Array.from({ length }, (_, index): CallsPerMinute => {
    const { calls = 0, failed = 0 } = (byAge.get(length - 1 - index) ?? [])
      .map(({ counts }) => counts)
      .reduce((sum, counts) => addCounts(sum, counts), {})
    return [Math.max(calls, failed), failed]
  })
  return history.some(([calls]) => calls > 0) ? history : undefined
}

/** What a failing webhook does to requests. Null if it is not failing, or if no request can reach it. */
export function getFailureEffect(
  { webhook, matchScope }: WebhookEntry,
  health: WebhookHealth | undefined,
): 'blocked' | 'bypassed' | null {
  if (health?.status !== 'failing' || webhook.rules.length === 0 || !matchesAnything(matchScope)) return null
  return webhook.failurePolicy.value === 'Ignore' ? 'bypassed' : 'blocked'
}

function findLatestScrape({ observations }: CallHistory): Observation | undefined {
  return observations.findLast(({ source }) => source === 'metrics' || source === 'totals')
}

function getFailureRate({ calls = 0, failed = 0 }: Counts): number {
  return failed / Math.max(calls, 1)
}

function countCalls(
  { observations }: CallHistory,
  since: number,
): Pick<WebhookHealth, 'counts' | 'isCumulative'> {
  // Each API server has its own totals, and a load balancer decides which is scraped last.
  const [worst] = observations
    .slice(observations.findLastIndex(({ source }) => source === 'metrics') + 1)
    .filter(({ source }) => source === 'totals')
    .sort((a, b) => getFailureRate(b.counts) - getFailureRate(a.counts))
  if (worst !== undefined) return { counts: worst.counts, isCumulative: true }
  const intervals = observations.filter(({ source, at }) => source === 'metrics' && at > since)
  return { counts: intervals.reduce((sum, { counts }) => addCounts(sum, counts), {}), isCumulative: false }
}

/** Every long-running webhook has a few failed calls. They matter only if a recent change can explain them. */
function suggestsOutage({ calls = 0, failed = 0 }: Counts, sinceChangeMs: number): boolean {
  return failed > calls * maxRoutineFailureRate || (failed > 1 && sinceChangeMs < recentChangeMs)
}

/** An edit can break a webhook that is in use. If it fails closed, the next request is then rejected. */
function hasRecentEdit(
  { isEdited, failurePolicy, managers }: Webhook,
  { observations }: CallHistory,
  now: number,
): boolean {
  const isRecent = managers.some(({ writtenAt }) => now - writtenAt < recentWindowMs)
  return isEdited && isRecent && failurePolicy.value === 'Fail' && observations.length > 0
}

/** Returns why a webhook is failing, if it is. Falls back to configuration problems. */
export function getFailureReason({ problems }: WebhookEntry, health?: WebhookHealth): string | undefined {
  return health?.status === 'failing' ? health.reason : problems.find(problem => problem.failure)?.failure
}

export function getCallIdentifiers({
  phase,
  configuration,
  name,
}: Webhook): Pick<CallTarget, 'id' | 'series' | 'name'> {
  return { id: `${phase}/${configuration}/${name}`, series: `${phase}/${name}`, name }
}

/** Finds same-named webhooks with a different backend. Metrics cannot distinguish between them. */
function findSameNamedWebhooks(
  { webhook, path }: WebhookEntry,
  allEntries: readonly WebhookEntry[],
): readonly WebhookEntry[] {
  return allEntries.filter(
    other =>
      other.webhook.name === webhook.name &&
      (other.path.address !== path.address || other.webhook.caBundle !== webhook.caBundle),
  )
}

function getVerdictFromOwnCalls(
  { webhook, path }: WebhookEntry,
  sameNamed: readonly WebhookEntry[],
  evidence: CallHistory,
  now: number,
): CallVerdict {
  const duplicate = sameNamed.find(other => other.webhook.phase === webhook.phase)
  const hasOwnAddress = sameNamed.every(other => other.path.address !== path.address)
  const observations = evidence.observations.filter(({ source, error }) => {
    if (source === 'test' || sameNamed.length === 0) return true
    if (error === undefined) return duplicate === undefined
    return hasOwnAddress && /Post "([^"?]*?)\/?[?"]/.exec(error)?.[1] === path.address.replace(/\/$/, '')
  })
  const verdict = getCallVerdict({ ...evidence, observations }, webhook.timeoutSeconds.value, now)
  const sharedMetrics = findLatestScrape(evidence)
  if (duplicate === undefined || sharedMetrics === undefined || sharedMetrics.from < verdict.observedAt)
    return verdict
  // Metrics shared by same-named webhooks are ambiguous. If they disagree, report "not verified".
  if (verdict.status === (sharedMetrics.counts.failed ? 'failing' : 'working')) return verdict
  return notVerified(
    `${describeCalls(sharedMetrics)}, but a webhook in ${duplicate.ref.name} has the same name`,
  )
}

/**
 * Fingerprints the configuration and ready endpoints, so that calls made before a change can be ignored.
 * @param settings other fields that affect whether a call succeeds, such as the CA bundle
 */
export function computeFingerprint(
  settings: unknown,
  writers: readonly FieldManager[],
  { address, service }: CallPath,
  sources: ServiceSources,
): Pick<CallTarget, 'fingerprint' | 'modifiedAt'> {
  const { namespace = '', name = '' } = service?.ref ?? {}
  const serviceRef = { group: '', kind: 'Service', namespace, name }
  const endpointSlices =
    service === null ? [] : findServiceSlices(serviceRef, itemsOf(sources.slices(namespace)))
  const endpoints = endpointSlices.map(slice => [
    slice.ports,
    getSliceEndpoints(slice).filter(endpoint => endpoint.isReady),
  ])
  const parts = [settings, address, service?.servicePort, service?.externalName, endpoints]
  return {
    fingerprint: [service?.state, service?.slicesState].includes('loading') ? null : JSON.stringify(parts),
    modifiedAt: Math.max(
      0,
      ...[...writers, ...endpointSlices.flatMap(getFieldManagers)].map(({ writtenAt }) => writtenAt),
    ),
  }
}

function getCertificateFailure(servingCert: ServingCertificate, now: number): string | undefined {
  if (servingCert.state !== 'known') return undefined
  const type = servingCert.errors[0]?.type
  if (type === 'name') return 'the serving certificate has the wrong DNS name'
  if (type === 'untrusted') return 'certificate signed by unknown authority'
  return servingCert.certificate.notAfter <= now ? 'the serving certificate has expired' : undefined
}
