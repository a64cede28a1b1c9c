import type { FindingObject } from '#shared/admission/findings/types.ts'
import type { Certificate } from '#shared/admission/model/certificates.ts'
import type { AppErrorBody } from '#shared/errors/index.ts'

/** The certificate that a webhook's server presents, if known. */
export type ServingCertificate =
  | {
      readonly state: 'known'
      readonly certificate: Certificate
      /** The Secret that contains the certificate, or the Pod that presented it in a TLS handshake. */
      readonly source: FindingObject
      /** User-facing description of how the certificate was found. */
      readonly foundBy: string
      /** Excludes expiry, which callers must check against the current time. */
      readonly errors: readonly ServingCertificateError[]
    }
  | { readonly state: 'unknown'; readonly reason: string }
  /** Secrets are read and servers are contacted only on demand. */
  | { readonly state: 'notChecked' }

export interface ServingCertificateError {
  /** `untrusted`: not signed by a CA in the bundle. `name`: not valid for the webhook's hostname. */
  readonly type: 'untrusted' | 'name'
  readonly text: string
}

/**
 * Counters of one series. Webhooks have `calls`, `failed`, `denied` and `seconds`. Policies have `deny`, `warn`, `audit`,
 * `errors` and `succeeded`. Both have cumulative latency buckets, such as `le0.5`.
 */
export type Counts = Readonly<Record<string, number>>

/** The bounds of a histogram bucket in seconds. The last bucket has no upper bound. */
export interface LatencyRange {
  readonly min: number
  readonly max: number | null
}

/** Webhook calls made between `from` and `at`, in milliseconds since the epoch. */
export interface Observation {
  /** `totals` is the first metrics scrape of an API server process, and `from` is the start of that process. */
  readonly source: 'totals' | 'metrics' | 'error' | 'test'
  readonly from: number
  readonly at: number
  readonly counts: Counts
  /** The API server's error message. */
  readonly error?: string
}

/** An admission or conversion webhook. */
export interface CallTarget {
  readonly id: string
  /** A key of `AdmissionMetrics.series`. */
  readonly series: string
  /** The name in `failed calling webhook` errors. */
  readonly name: string
  /** Changes with the client configuration and the ready endpoints. Null while they are loading. */
  readonly fingerprint: string | null
  /** The last write to the configuration or its EndpointSlices, by the API server's clock. */
  readonly modifiedAt: number
}

export interface CallHistory {
  readonly observations: readonly Observation[]
  readonly changedAt: number // When the webhook's configuration or endpoints last changed.
  /** False if `changedAt` comes from managedFields, which do not say what changed. */
  readonly isChangeObserved: boolean
  /** True if the endpoints were written after the configuration, as when a Pod recovers. */
  readonly isEndpointChange?: boolean
}

export interface CallVerdict {
  /** `failedEarlier`: calls failed at an unknown time, and the webhook may have recovered. */
  readonly status: 'failing' | 'failedEarlier' | 'slow' | 'working' | 'notVerified'
  /** One clause without a final period. */
  readonly reason: string
  /** Milliseconds since the epoch, or 0 if the status does not come from current calls. */
  readonly observedAt: number
}

export interface HealthEvent {
  readonly involvedObject: FindingObject
  readonly type: string
  readonly reason: string
  readonly message: string
  /** Milliseconds since the epoch, or 0 if unknown. */
  readonly at: number
}

export type CallsPerMinute = readonly [calls: number, failed: number]

export interface WebhookHealth extends CallVerdict {
  /** Matches `WebhookEntry.id`. */
  readonly id: string
  readonly serving: ServingCertificate
  /** Call counts for the last 10 minutes. */
  readonly counts: Counts
  /** True if `counts` covers the API server's whole uptime, because no interval data exists. */
  readonly isCumulative: boolean
  /** The calls in each of the last 10 minutes, oldest first. Absent if there were none. */
  readonly history?: readonly CallsPerMinute[]
  /** True if failed calls or a recent edit suggest an outage that only a test can confirm or rule out. */
  readonly needsTest: boolean
  /** Newest first. Unless the webhook is failing, only recent events since its last change. */
  readonly events: readonly HealthEvent[]
}

export interface PolicyHealth {
  /** Matches `PolicyEntry.id`. */
  readonly id: string
  /** Totals since the API server started, or null without metrics for this policy. */
  readonly counts: Counts | null
}

/** The state of the last API server metrics scrape. */
export type MetricsStatus =
  | { readonly state: 'notRead'; readonly reason: string }
  | { readonly state: 'unreadable'; readonly error: AppErrorBody }
  | { readonly state: 'read'; readonly sampledAt: number }

export interface WebhookTest {
  /** A denial by the webhook is a successful call. */
  readonly outcome: 'passed' | 'failed' | 'unknown'
  readonly message: string
  /** Absent if no request could be built. */
  readonly request?: string
  readonly durationMs?: number
}
