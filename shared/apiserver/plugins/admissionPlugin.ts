import type { ClusterState, TraceRequest, TraceStatus, TraceStep } from '#shared/apiserver/request/types.ts'
import type { AppErrorBody } from '#shared/errors/index.ts'
import type { JsonObject } from '#shared/kube/index.ts'

export interface PluginResult {
  readonly steps: readonly TraceStep[]
  /** The resulting object. Same reference as the input if the plugin changed nothing. */
  readonly object: JsonObject | null
  /** The response status, if the plugin denied the request. */
  readonly denied?: TraceStatus
  /** Values of the `Warning` response headers. */
  readonly warnings?: readonly string[]
  readonly auditAnnotations?: Readonly<Record<string, string>>
  /** User-facing descriptions of the assumptions behind this result. */
  readonly assumptions?: readonly string[]
  /** Read errors that could affect the result. */
  readonly gaps?: readonly AppErrorBody[]
}

/** A built-in admission plugin, simulated from the cluster's objects. */
export interface AdmissionPlugin {
  /** Name of the plugin, as in `--enable-admission-plugins`. */
  readonly name: string
  /** @param object The object after earlier mutations, or null for a delete. */
  readonly run: (request: TraceRequest, object: JsonObject | null, cluster: ClusterState) => PluginResult
}
