import type { Clock } from '#shared/async/index.ts'
import type { AppErrorKind } from '#shared/errors/index.ts'
import type { ContextTimings, RequestTiming } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import type { KnownSecrets } from './knownSecrets.ts'
import { describeOperation, formatRequestPath, type RequestTarget } from './operation.ts'
import { summarizeRequests } from './summary.ts'

const maxRequestsPerContext = 200
/** The least recently used contexts are evicted beyond this limit. */
const maxContexts = 60

interface StartedRequest extends RequestTarget {
  readonly context: ContextId
  readonly isStream: boolean
}

/** Callbacks for one in-flight request. Only the first `onEnd` call has an effect. */
export interface RequestRecording {
  /** The request was resent after a lost connection or with refreshed credentials. */
  onRetry(): void
  onResponse(status: number, headers: Readonly<Record<string, string | readonly string[] | undefined>>): void
  onData(bytes: number): void
  onEnd(failure: AppErrorKind | null): void
}

/** The certificates from a connection's latest TLS handshake. */
export interface ConnectionCertificates {
  /** The server certificate as DER, or null if none has been verified. */
  readonly server: Uint8Array | null
  /** The client certificate as PEM, or null if none is used. */
  readonly client: string | null
  readonly verification: 'plain' | 'verified' | 'notVerified' // `plain` is HTTP without TLS.
}

type Measurements = Omit<RequestTiming, keyof StartedRequest | 'operation'>
type MutableMeasurements = { -readonly [Key in keyof Measurements]: Measurements[Key] }

interface RequestRecord extends StartedRequest, MutableMeasurements {
  readonly monotonicStartMs: number
}

interface RequestLog {
  total: number
  failed: number
  /** A ring buffer. The newest entry is just before index `next`. */
  readonly ring: RequestRecord[]
  next: number
  readonly inFlight: Set<RequestRecord>
}

/**
 * Records each context's recent and in-flight requests, without headers or bodies. Summaries are computed on
 * demand.
 */
export class RequestRecorder {
  readonly secrets: KnownSecrets
  readonly #clock: Clock
  readonly #contexts = new Map<ContextId, RequestLog>()
  readonly #certificates = new Map<ContextId, ConnectionCertificates>()
  #lastId = 0

  constructor(clock: Clock, secrets: KnownSecrets) {
    this.#clock = clock
    this.secrets = secrets
  }

  begin(request: StartedRequest): RequestRecording {
    const log = this.#getOrCreateLog(request.context)
    const entry: RequestRecord = {
      ...request,
      id: ++this.#lastId,
      startedAt: this.#clock.now(),
      monotonicStartMs: performance.now(),
      status: null,
      failure: null,
      headersMs: null,
      totalMs: null,
      bytes: 0,
      retries: 0,
      warnings: 0,
      auditId: '',
      lastBytesAt: 0,
    }
    log.total++
    log.ring[log.next] = entry
    log.next = (log.next + 1) % maxRequestsPerContext
    log.inFlight.add(entry)
    return this.#createRecording(log, entry)
  }

  recordCertificates(context: ContextId, certificates: ConnectionCertificates): void {
    const previous = this.#certificates.get(context)
    const server = certificates.server ?? previous?.server ?? null
    this.#certificates.set(context, { ...certificates, server })
  }

  certificatesOf(context: ContextId): ConnectionCertificates | null {
    return this.#certificates.get(context) ?? null
  }

  get contexts(): readonly ContextId[] {
    return [...this.#contexts.keys()]
  }

  /** A cheap summary for the context list. */
  getTotals(context: ContextId): Record<'total' | 'failed' | 'streamCount', number> {
    const log = this.#contexts.get(context)
    const streamCount = [...(log?.inFlight ?? [])].filter(({ isStream }) => isStream).length
    return { total: log?.total ?? 0, failed: log?.failed ?? 0, streamCount }
  }

  getTimings(context: ContextId, isOpen: boolean): ContextTimings {
    const log = this.#contexts.get(context)
    if (log === undefined)
      return { context, isOpen, total: 0, failed: 0, requests: [], streams: [], operations: [] }
    const { ring, next, inFlight } = log
    const newestFirst = [...ring.slice(0, next).reverse(), ...ring.slice(next).reverse()]
    const requests = newestFirst.map(toTiming)
    return {
      context,
      isOpen,
      total: log.total,
      failed: log.failed,
      requests,
      streams: [...inFlight].filter(({ isStream }) => isStream).map(toTiming),
      operations: summarizeRequests(requests),
    }
  }

  #createRecording(log: RequestLog, entry: RequestRecord): RequestRecording {
    return {
      onRetry: () => {
        entry.retries++
      },
      onResponse: (status, headers) => {
        entry.status = status
        entry.headersMs = performance.now() - entry.monotonicStartMs
        const { warning } = headers
        entry.warnings = warning === undefined ? 0 : [warning].flat().length
        entry.auditId = [headers['audit-id'] ?? ''].flat()[0]?.slice(0, 64) ?? ''
      },
      onData: bytes => {
        entry.bytes += bytes
        entry.lastBytesAt = this.#clock.now()
      },
      onEnd: failure => {
        if (!log.inFlight.delete(entry)) return
        entry.totalMs = performance.now() - entry.monotonicStartMs
        entry.failure = failure
        if (failure !== null && failure !== 'cancelled') log.failed++
      },
    }
  }

  #getOrCreateLog(context: ContextId): RequestLog {
    const existing = this.#contexts.get(context)
    // Reinsert the entry to keep the map in LRU order.
    this.#contexts.delete(context)
    const log = existing ?? { total: 0, failed: 0, ring: [], next: 0, inFlight: new Set<RequestRecord>() }
    this.#contexts.set(context, log)
    if (this.#contexts.size > maxContexts) {
      const [oldest] = this.#contexts.keys()
      if (oldest !== undefined) this.#contexts.delete(oldest)
    }
    return log
  }
}

function toTiming(entry: RequestRecord): RequestTiming {
  const { id, method, startedAt, status, failure, bytes, retries, warnings, auditId, isStream, lastBytesAt } =
    entry
  return {
    id,
    method,
    path: formatRequestPath(entry.path, entry.query),
    operation: describeOperation(entry),
    startedAt,
    status,
    failure,
    headersMs: entry.headersMs,
    totalMs: entry.totalMs,
    bytes,
    retries,
    warnings,
    auditId,
    isStream,
    lastBytesAt,
  }
}
