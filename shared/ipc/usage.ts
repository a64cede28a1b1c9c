import type { AppErrorBody } from '#shared/errors/index.ts'
import { historyRanges } from './choices.ts'
import { method, stateStream } from './define.ts'
import type { OverviewSource } from './overview.ts'
import { contextId, noParams, objectRef, z } from './schemas.ts'

/** The availability of `metrics.k8s.io`. */
export interface MetricsState {
  /** `absent`: the API is not served. `failing`: it worked before, and the last sample is retained. */
  readonly state: 'loading' | 'live' | 'absent' | 'denied' | 'failing'
  /** Set when `denied` or `failing`, and when `live` if only some namespaces are readable. */
  readonly error: AppErrorBody | null
  /** The time of the last sample in milliseconds since the epoch, or 0. */
  readonly sampledAt: number
  /** The namespaces that pod metrics cover; empty if they cover all requested namespaces. */
  readonly namespaces: readonly string[]
}

/** CPU is in millicores and memory in bytes. Null means unmeasured or unset. */
export interface ResourceUsage {
  readonly used: number | null
  readonly requests: number | null
  readonly limits: number | null
}

export interface ComputeUsage {
  readonly cpu: ResourceUsage
  readonly memory: ResourceUsage
}

/** Usage for a table row. `history` is oldest first, with null for missing samples. */
export interface RowUsage {
  readonly cpu: ResourceUsage & { readonly history: readonly (number | null)[] }
  readonly memory: ResourceUsage & { readonly history: readonly (number | null)[] }
}

export interface TableUsage {
  readonly metrics: MetricsState
  /** If true, the receiver must discard all previously sent rows. */
  readonly isReset: boolean
  /** Requested rows not yet sent since the last reset, keyed by `namespace/name`. */
  readonly rows: Readonly<Record<string, RowUsage>>
}

/** Requests are computed the same way as in the scheduler. */
export interface PodUsage extends ComputeUsage {
  readonly namespace: string
  readonly name: string
  readonly node: string
  readonly phase: string
  /** Milliseconds since the epoch. */
  readonly created: number
  /** Distinct settings missing from any container, such as `cpu request` or `memory limit`. */
  readonly missing: readonly string[]
}

/** `limits` is the sum over the node's pods and can exceed its capacity. */
export interface NodeUsage extends ComputeUsage {
  readonly name: string
  /** As the server prints it: `Ready`, `NotReady,SchedulingDisabled`. */
  readonly status: string
  readonly allocatable: NodeCapacity
  readonly capacity: NodeCapacity
  /** The number of non-terminated pods. */
  readonly podCount: number
}

/** CPU is in millicores and memory in bytes. */
export interface NodeCapacity {
  readonly cpu: number | null
  readonly memory: number | null
  readonly pods: number | null
}

/** A CPU or memory entry of a ResourceQuota. */
export interface QuotaEntry {
  readonly quotaName: string
  /** e.g. `requests.cpu`, `limits.memory`. */
  readonly resource: string
  readonly used: number
  readonly hard: number
}

export interface NamespaceUsage extends ComputeUsage {
  readonly name: string
  readonly podCount: number
  /** The number of pods with a container missing a CPU request, memory request or memory limit. */
  readonly incompleteCount: number
  readonly quotas: readonly QuotaEntry[]
}

/** Requests, limits and usage by node and namespace. */
export interface ClusterUsage {
  readonly metrics: MetricsState
  readonly sources: readonly OverviewSource[]
  readonly nodes: readonly NodeUsage[]
  readonly namespaces: readonly NamespaceUsage[]
  /** Pods missing a request or limit, highest memory usage first. */
  readonly incomplete: readonly PodUsage[]
  /** The number of entries truncated from each list. */
  readonly omitted: { readonly nodes: number; readonly namespaces: number; readonly incomplete: number }
}

/** A time series aligned with `times`. Null marks a missing sample. */
export interface UsageSeries {
  readonly name: string
  readonly cpu: readonly (number | null)[]
  readonly memory: readonly (number | null)[]
}

/** For a workload, this sums same-named containers across its pods. */
export interface ContainerResourceUsage extends ComputeUsage {
  readonly name: string
  readonly type: 'container' | 'sidecar' | 'init'
}

/** Usage of a pod, workload, node or namespace. */
export interface ObjectUsage {
  readonly metrics: MetricsState
  readonly podSource: OverviewSource
  readonly total: ComputeUsage
  /** Set only for a node. */
  readonly node: NodeUsage | null
  readonly containers: readonly ContainerResourceUsage[]
  readonly podList: readonly PodUsage[]
  readonly totalPods: number
  /** Milliseconds since the epoch, ascending. */
  readonly times: readonly number[]
  /** One series per container for a pod or workload; a single total for a node or namespace. */
  readonly series: readonly UsageSeries[]
}

/** A Service with a Prometheus-compatible API. */
export interface PrometheusService {
  /** `namespace/scheme:name:port`. */
  readonly id: string
  readonly namespace: string
  readonly name: string
  /** The detected product, such as `Prometheus` or `VictoriaMetrics`. */
  readonly product: string
}

export type PrometheusState =
  | { readonly state: 'searching' }
  | {
      readonly state: 'found'
      readonly services: readonly PrometheusService[]
      /** The ID of the service that the user approved for queries, or null. */
      readonly approvedId: string | null
      /** Whether the context is read-only, in which case no service is queried. */
      readonly isReadOnly: boolean
    }
  | { readonly state: 'none' }
  | { readonly state: 'unreadable'; readonly error: AppErrorBody }

/** An object's usage history from Prometheus. */
export interface UsageHistory {
  readonly times: readonly number[]
  readonly series: readonly UsageSeries[]
}

const rowKeysSchema = z.array(z.string().min(1).max(520)).max(400)
const historyRangeSchema = z.enum(historyRanges)

export const usage = {
  /** Streams usage for the given table rows. */
  'usage.rows': stateStream<TableUsage>()(
    z.strictObject({
      context: contextId,
      kind: z.enum(['pods', 'nodes']),
      /** Applies to pods only. Empty for all namespaces. */
      namespaces: z.array(z.string().min(1).max(253)).max(1000),
      rows: rowKeysSchema,
    }),
    z.strictObject({ rows: rowKeysSchema }),
  ),
  'usage.cluster': stateStream<ClusterUsage>()(z.strictObject({ context: contextId }), noParams),
  'usage.object': stateStream<ObjectUsage>()(
    z.strictObject({
      context: contextId,
      ref: objectRef,
      /** Selects a workload's pods. */
      labelSelector: z.string().max(10_000),
    }),
    noParams,
  ),
  'usage.prometheus': stateStream<PrometheusState>()(z.strictObject({ context: contextId }), noParams),
  /** Saves consent to query this service through the API server. Null revokes it. */
  'usage.approvePrometheus': method<null>()(
    z.strictObject({ context: contextId, service: z.string().min(1).max(700).nullable() }),
  ),
  /** @throws AppError `invalid` without consent or in a read-only context. Request errors propagate. */
  'usage.history': method<UsageHistory>()(
    z.strictObject({ context: contextId, ref: objectRef, range: historyRangeSchema }),
  ),
}
