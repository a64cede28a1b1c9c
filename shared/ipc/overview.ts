import type { AppErrorBody } from '#shared/errors/index.ts'
import type { ObjectRef, Resource } from '#shared/kube/index.ts'
import { method, stateStream } from './define.ts'
import type { Meaning } from './meaning.ts'
import { contextId, nothing, z } from './schemas.ts'

/** How one kind that a card needs is doing. */
export interface OverviewSource {
  readonly kind: string
  /** Null when the server offers no such kind. */
  readonly resource: Resource | null
  readonly state: 'loading' | 'live' | 'stale' | 'unreadable' | 'notServed'
  /** While loading: objects received, and how many there are where the server says. */
  readonly received: number
  readonly expected: number | null
  /** With `stale`: milliseconds since the epoch at which the figures were last right. */
  readonly since: number
  /** With `unreadable` or `stale`, and with `live` if objects may be missing. */
  readonly error: AppErrorBody | null
  /** The namespaces that the figures stand for; empty: everything. */
  readonly namespaces: readonly string[]
}

/** How many objects are in one state, and the filter under which a list shows exactly these. */
export interface Tally {
  readonly state: string
  readonly meaning: Meaning | null
  readonly count: number
  /** Text of a list's filter; null where no filter of a list tells these rows from others. */
  readonly filter: string | null
}

/** A kind and its objects by state, the worst states first. */
export interface KindTallies {
  readonly source: OverviewSource
  readonly total: number
  readonly tallies: readonly Tally[]
}

export interface HealthCheck {
  readonly name: string
  readonly isHealthy: boolean
  /** What the server says of a failed check; often `reason withheld`. */
  readonly reason: string
}

/** The answer of `/livez?verbose` or `/readyz?verbose`. */
export interface HealthReport {
  readonly path: '/livez' | '/readyz'
  readonly state: 'loading' | 'good' | 'bad' | 'unreadable'
  /** Empty where the server answers without naming its checks. */
  readonly checks: readonly HealthCheck[]
  readonly error: AppErrorBody | null
  /** Milliseconds since the epoch of the last answer; 0 before it. */
  readonly checkedAt: number
}

export interface ServerFacts {
  /** gitVersion; empty before it is known. */
  readonly version: string
  /** e.g. `linux/amd64`; empty where the server does not say. */
  readonly platform: string
  /** The newest kubelet version in a snapshot. Absent otherwise. */
  readonly kubeletVersion?: string
  readonly error: AppErrorBody | null
}

/** Nodes under one of the pressures that a kubelet reports. */
export interface NodePressure {
  readonly condition: string
  readonly nodes: readonly string[]
  readonly filter: string | null
}

export interface NodeFacts {
  readonly source: OverviewSource
  readonly total: number
  readonly statuses: readonly Tally[]
  readonly roles: readonly Tally[]
  readonly versions: readonly Tally[]
  readonly pressures: readonly NodePressure[]
}

/** A certificate with where it stands. */
export interface CertificatePlace {
  readonly place: 'server' | 'client' | 'authority' | 'apiService' | 'conversion' | 'tlsSecret'
  /** The object that holds it; null for those of the connection. */
  readonly ref: ObjectRef | null
  /** Name of that object, or what the certificate is. */
  readonly name: string
  readonly subject: string
  readonly issuer: string
  /** Milliseconds since the epoch. */
  readonly notBefore: number
  readonly notAfter: number
}

/** Nodes, workloads and PVCs, counted by state. */
export interface Overview {
  readonly nodes: NodeFacts
  readonly workloads: readonly KindTallies[]
  readonly claims: KindTallies
}

/** The API server and the certificates that the cluster depends on. */
export interface ControlPlane {
  /** The newest timestamp in a snapshot, in milliseconds since the epoch. Null for a cluster. */
  readonly takenAt: number | null
  readonly server: ServerFacts
  readonly health: readonly HealthReport[]
  readonly certificates: {
    readonly sources: readonly OverviewSource[]
    /** Those that last the shortest first. */
    readonly items: readonly CertificatePlace[]
    /** Bundles in which no certificate could be read, by the name of their object. */
    readonly undecodable: readonly string[]
    /** Why nothing is known of the connection's own certificates; empty when something is. */
    readonly connection: '' | 'plain' | 'notVerified' | 'notYetSeen'
  }
}

export interface TlsSecretCertificates {
  readonly items: readonly CertificatePlace[]
  /** Secrets of the type `kubernetes.io/tls` that were read. */
  readonly read: number
  /** Names of those without a readable certificate. */
  readonly undecodable: readonly string[]
  readonly isComplete: boolean
}

export const overview = {
  'overview.view': stateStream<Overview>()(z.strictObject({ context: contextId }), nothing),
  'overview.controlPlane': stateStream<ControlPlane>()(z.strictObject({ context: contextId }), nothing),
  /**
   * Reads the Secrets of the type `kubernetes.io/tls`, and of each only `tls.crt`; nothing else of
   * them is kept. Only when a person asks.
   */
  'overview.tlsSecrets': method<TlsSecretCertificates>()(z.strictObject({ context: contextId })),
}
