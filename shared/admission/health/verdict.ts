import { pluralize } from '#shared/text/index.ts'
import { findQuantileBucket, formatLatency } from './metrics.ts'
import type { CallHistory, CallVerdict, Observation } from './types.ts'

export const recentWindowMs = 600_000
/** Successes expire after this long. Failures persist until the webhook is fixed. */
const successExpiryMs = 3_600_000
/** With fewer calls, p99 reflects a single outlier, so the median is used instead. */
const minCallsForP99 = 20

export function notVerified(reason: string): CallVerdict {
  return { status: 'notVerified', reason, observedAt: 0 }
}

/** Derives a status from the calls since the webhook last changed. A low failure rate is inconclusive. */
export function getCallVerdict(evidence: CallHistory, timeoutSeconds: number, now: number): CallVerdict {
  const observations = getObservationsSinceChange(evidence).toSorted((a, b) => a.from - b.from)
  const newest = findDecidingObservation(observations)
  if (newest === undefined)
    return notVerified(
      evidence.observations.length > 0 ? 'no calls observed since the last change' : 'no calls observed',
    )
  const { source, at: observedAt } = newest
  const { calls = 0, failed = 0 } = newest.counts
  if (failed > 0) {
    const lastSuccessIndex = observations.findLastIndex(({ counts }) => !counts.failed)
    const error = observations
      .slice(lastSuccessIndex + 1)
      .findLast(observation => observation.error !== undefined)?.error
    if (source === 'totals' && mayHaveRecovered(newest, evidence))
      return { status: 'failedEarlier', reason: describeCalls(newest), observedAt: 0 }
    if (failed < calls / 10) return notVerified(describeCalls(newest))
    return { status: 'failing', reason: error ? parseCallError(error) : describeCalls(newest), observedAt }
  }
  if (now - observedAt > successExpiryMs) return notVerified('no calls observed in the last hour')
  // Latency comes only from metrics, because a test call's duration includes the whole request.
  const counts = observations.findLast(observation => observation.source !== 'test')?.counts ?? {}
  const hasP99 = (counts.calls ?? 0) >= minCallsForP99
  const latency = counts.failed ? null : findQuantileBucket(counts, hasP99 ? 0.99 : 0.5)
  if (latency === null || latency.min < Math.min(timeoutSeconds / 4, 2.5))
    return { status: 'working', reason: describeCalls(newest), observedAt }
  const reason = `${hasP99 ? 'p99' : 'median'} latency is ${formatLatency(latency)}, and the timeout is ${timeoutSeconds} s`
  return { status: 'slow', reason, observedAt }
}

function hasMostlyFailed({ counts: { calls = 0, failed = 0 } }: Observation): boolean {
  return failed > calls / 2
}

/** The newest observation decides, but calls to one API server do not disprove later totals of another. */
function findDecidingObservation(observations: readonly Observation[]): Observation | undefined {
  const newest = observations.at(-1)
  if (newest === undefined || hasMostlyFailed(newest)) return newest
  const failedTotals = observations.findLast(
    item => item.source === 'totals' && item.at > newest.from && hasMostlyFailed(item),
  )
  return failedTotals ?? newest
}

/** Totals do not say when their calls failed. */
function mayHaveRecovered(totals: Observation, { changedAt, isEndpointChange }: CallHistory): boolean {
  const hasNewEndpoints = isEndpointChange === true && changedAt > totals.from
  return hasNewEndpoints || totals.counts.failed === 1 || !hasMostlyFailed(totals)
}

function getObservationsSinceChange({
  observations,
  changedAt,
  isChangeObserved,
}: CallHistory): readonly Observation[] {
  if (isChangeObserved) return observations.filter(({ from }) => from >= changedAt)
  const hasEarlierError = observations.some(({ source, at }) => source === 'error' && at < changedAt)
  return observations.filter(({ source, from, at, counts }) => {
    if (at < changedAt || from > changedAt || source !== 'totals') return at >= changedAt
    // Cumulative totals may include calls from before the webhook changed. Ignore their failures if an error
    // was logged before the change, and their successes if the change is recent.
    return counts.failed ? !hasEarlierError : at - changedAt > recentWindowMs
  })
}

export function describeCalls({ source, counts: { calls = 0, failed = 0 } }: Observation): string {
  if (source === 'test') return 'a test call succeeded'
  const total = pluralize(
    Math.max(calls, failed),
    source === 'totals' ? 'call' : failed > 0 ? 'recent call' : 'latest call',
  )
  const outcome = failed > 0 ? `${failed.toLocaleString('en')} of ${total} failed` : `${total} succeeded`
  return source === 'totals' ? `${outcome} since the API server started` : outcome
}

/** The name in a `failed calling webhook` error. A denial that quotes such an error does not count. */
export function parseFailedWebhookName(message: string): string | undefined {
  return /denied (?:the )?request|failed calling webhook "([^"]+)"/.exec(message)?.[1]
}

/** The cause in a `failed calling webhook` error, without the wrappers that Go adds. */
export function parseCallError(message: string): string {
  return message
    .replace(/^.*?failed calling webhook "[^"]*": (failed to call webhook: )?(Post "[^"]*": )?/s, '')
    .replace(/^(tls: failed to verify certificate: )?x509: | \(possibly because of .*|\.$/gs, '')
    .slice(0, 300)
}
