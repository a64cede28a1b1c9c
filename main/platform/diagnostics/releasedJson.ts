import { isMapping } from '#shared/kube/index.ts'

const legacyKeys: ReadonlyMap<string, string> = new Map([
  ['clockSkewMs', 'clockSkew'],
  ['color', 'colour'],
  ['consentPrompt', 'consentQuestion'],
  ['degradation', 'trouble'],
  ['headersMs', 'headMillis'],
  ['isReadOnly', 'isProtected'],
  ['loopDelayMax', 'loopDelayMaximum'],
  ['medianMs', 'medianMillis'],
  ['mergeNotes', 'borrowed'],
  ['readOnlyReason', 'writeBlock'],
  ['requestsInFlight', 'requestsUnderWay'],
  ['snapshotError', 'damage'],
  ['totalMs', 'totalMillis'],
  ['uncertainty', 'doubt'],
])

/** Restores the field names of earlier releases, to keep CLI JSON output and support bundles compatible. */
export function withLegacyKeys(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(withLegacyKeys)
  if (!isMapping(value)) return value
  return Object.fromEntries(
    Object.entries(value).map(([key, field]) => [legacyKeys.get(key) ?? key, withLegacyKeys(field)]),
  )
}
