import type { AppErrorBody } from '#shared/errors/index.ts'
import type { ObjectRef, Resource } from '#shared/kube/index.ts'
import { method, stateStream } from './define.ts'
import { contextId, noParams, z } from './schemas.ts'
import type { Tone } from './tone.ts'

/** The load state of a kind that an overview card depends on. */
export interface OverviewSource {
  readonly kind: string
  /** Null if the kind is not served. */
  readonly resource: Resource | null
  readonly state: 'loading' | 'live' | 'stale' | 'unreadable' | 'notServed'
  /** Loading progress. `expected` is null if the server reports no total. */
  readonly received: number
  readonly expected: number | null
  /** When `stale`, the time the data was last current, in milliseconds since the epoch. */
  readonly since: number
  /** Set when `unreadable` or `stale`, and when `live` if objects may be missing. */
  readonly error: AppErrorBody | null
  /** The namespaces covered; empty for all. */
  readonly namespaces: readonly string[]
}

/** The number of objects in one state. */
export interface StateCount {
  readonly state: string
  readonly tone: Tone | null
  readonly count: number
  /** The list filter that selects exactly these objects, or null if there is none. */
  readonly filter: string | null
}

/** Object counts by state for one kind, worst state first. */
export interface KindCounts {
  readonly source: OverviewSource
  readonly total: number
  readonly stateCounts: readonly StateCount[]
}

export interface HealthCheck {
  readonly name: string
  readonly isHealthy: boolean
  /** The server's explanation of a failure; often `reason withheld`. */
  readonly reason: string
}

/** The parsed response from `/livez?verbose` or `/readyz?verbose`. */
export interface HealthReport {
  readonly path: '/livez' | '/readyz'
  readonly state: 'loading' | 'good' | 'bad' | 'unreadable'
  /** Empty if the response lists no checks. */
  readonly checks: readonly HealthCheck[]
  readonly error: AppErrorBody | null
  /** The time of the last response in milliseconds since the epoch, or 0. */
  readonly checkedAt: number
}

export interface ServerSummary {
  /** gitVersion; empty before it is known. */
  readonly version: string
  /** For example `linux/amd64`; empty if not reported. */
  readonly platform: string
  /** The newest kubelet version in a snapshot. Absent otherwise. */
  readonly kubeletVersion?: string
  readonly error: AppErrorBody | null
}

/** The nodes that report a pressure condition. */
export interface NodePressure {
  readonly condition: string
  readonly nodes: readonly string[]
  readonly filter: string | null
}

export interface NodeOverview {
  readonly source: OverviewSource
  readonly total: number
  readonly statuses: readonly StateCount[]
  readonly roles: readonly StateCount[]
  readonly versions: readonly StateCount[]
  readonly pressures: readonly NodePressure[]
}

export interface ClusterCertificate {
  readonly location: 'server' | 'client' | 'ca' | 'apiService' | 'conversion' | 'tlsSecret'
  /** The object that contains the certificate; null for connection certificates. */
  readonly ref: ObjectRef | null
  /** The object's name, or a description of the certificate. */
  readonly name: string
  readonly subject: string
  readonly issuer: string
  /** Milliseconds since the epoch. */
  readonly notBefore: number
  readonly notAfter: number
}

/** Nodes, workloads and PVCs, counted by state. */
export interface Overview {
  readonly nodes: NodeOverview
  readonly workloads: readonly KindCounts[]
  readonly claims: KindCounts
}

/** The API server and the certificates that the cluster depends on. */
export interface ControlPlane {
  /** The newest timestamp in a snapshot, in milliseconds since the epoch. Null for a cluster. */
  readonly takenAt: number | null
  readonly server: ServerSummary
  readonly health: readonly HealthReport[]
  readonly certificates: {
    readonly sources: readonly OverviewSource[]
    /** Earliest expiry first. */
    readonly items: readonly ClusterCertificate[]
    /** Names of objects whose bundle has no readable certificate. */
    readonly undecodable: readonly string[]
    /** Why the connection's certificates are unavailable (`plain`: HTTP without TLS); empty if they are known. */
    readonly connection: '' | 'plain' | 'notVerified' | 'pending'
  }
}

export interface TlsSecretCertificates {
  readonly items: readonly ClusterCertificate[]
  /** The number of `kubernetes.io/tls` Secrets read. */
  readonly secretCount: number
  /** Names of Secrets without a readable certificate. */
  readonly undecodable: readonly string[]
  readonly isComplete: boolean
}

export const overview = {
  /** `namespaces` limits the counts of namespaced kinds. */
  'overview.view': stateStream<Overview>()(
    z.strictObject({ context: contextId, namespaces: z.array(z.string()).optional() }),
    noParams,
  ),
  'overview.controlPlane': stateStream<ControlPlane>()(z.strictObject({ context: contextId }), noParams),
  /** Reads `kubernetes.io/tls` Secrets, retaining only `tls.crt`. Called only on user request. */
  'overview.tlsSecrets': method<TlsSecretCertificates>()(z.strictObject({ context: contextId })),
}
