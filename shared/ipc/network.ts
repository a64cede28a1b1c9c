import type { SourceLoadState } from '#shared/kube/index.ts'
import type { NetworkProblem } from '#shared/network/checks.ts'
import type { Connection, NamespaceMatrix, Reachability } from '#shared/network/connections.ts'
import type { ReachabilityResult } from '#shared/network/reachability.ts'
import type { NetworkRef } from '#shared/network/refs.ts'
import { stateStream } from './define.ts'
import { contextId, z } from './schemas.ts'

const peerSchema = z.string().max(1500)

/** Only the queries that are set are evaluated. A peer is `NAMESPACE/KIND/NAME`, an IP or a CIDR. */
const networkQuery = z.strictObject({
  /** `port` is empty, `N` or `N/PROTOCOL`. */
  check: z.strictObject({ from: peerSchema, to: peerSchema, port: z.string().max(20) }).optional(),
  matrix: z.boolean().optional(),
  /** Expands one cell of the namespace matrix into workloads. An empty namespace means external addresses. */
  cell: z.strictObject({ from: peerSchema, to: peerSchema }).optional(),
  /** Requests the peers of this workload or policy. */
  peersOf: peerSchema.optional(),
  /** Requests the connections that match these filters. An empty filter matches everything. */
  list: z
    .strictObject({ from: peerSchema, to: peerSchema, port: z.string().max(20), namespace: peerSchema })
    .optional(),
})

export type NetworkQuery = z.infer<typeof networkQuery>

export interface WorkloadMatrix {
  /** Source peers, in the peer format of `networkQuery`. */
  readonly from: readonly string[]
  readonly to: readonly string[]
  /** Indexes into `outcomes`, by source and then by target. */
  readonly cells: readonly (readonly number[])[]
  readonly outcomes: readonly { readonly reachability: Reachability; readonly ports: string }[]
}

/**
 * Peers that are reachable on the same ports. A `namespace` or `cluster` group covers all workloads in it.
 */
export interface PeerGroup {
  readonly type: 'workload' | 'namespace' | 'cluster' | 'addresses'
  readonly title: string
  /** One member of the group, in the peer format of `networkQuery`. */
  readonly representativeId: string
  readonly caption: string
  readonly ports: string
  readonly isUncertain: boolean
}

export interface NetworkPeers {
  /** The queried workload, or the workloads that the queried policy selects. */
  readonly workloads: readonly NetworkRef[]
  readonly sources: readonly PeerGroup[]
  readonly targets: readonly PeerGroup[]
}

/** If a query fails, its field (`check`, `peers` or `list`) contains the error message instead. */
export interface NetworkResult {
  readonly workloads: readonly NetworkRef[]
  readonly services: readonly NetworkRef[]
  readonly policies: readonly NetworkRef[]
  readonly problems: readonly NetworkProblem[]
  /** Reasons the results may be wrong, such as malformed or unevaluated policies. */
  readonly incomplete: readonly string[]
  /** False if `incomplete` is not empty or a required kind is unreadable. Every result is then unknown. */
  readonly isComplete: boolean
  readonly check?: ReachabilityResult | string
  readonly matrix?: NamespaceMatrix
  readonly cell?: WorkloadMatrix
  readonly peers?: NetworkPeers | string
  readonly list?: readonly Connection[] | string
}

export interface NetworkState {
  readonly sources: readonly SourceLoadState[]
  /** Null until all sources have loaded and the current query has been evaluated. */
  readonly result: NetworkResult | null
}

export const network = {
  'network.view': stateStream<NetworkState>()(
    z.strictObject({ context: contextId, query: networkQuery }),
    networkQuery,
  ),
}
