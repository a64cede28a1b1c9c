import { useContextEntry, useDiscovery, useSelectedNamespaces } from '#renderer/platform/live/index.ts'
import type { AdmissionQuery } from '#renderer/routing/index.ts'
import type { Trace } from '#shared/apiserver/request/types.ts'
import type { Discovery } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import { type ResolvedRequest, resolveRequest } from './resolveRequest.ts'
import { type DryRunState, useDryRun } from './useDryRun.ts'
import { type TraceState, useTrace } from './useTrace.ts'

export interface RequestState {
  readonly discovery: Discovery | null
  readonly resolved: ResolvedRequest
  readonly state: TraceState
  readonly dryRun: DryRunState
  /** The observed trace after a dry run, otherwise the predicted one. */
  readonly trace: Trace | null
  /** The trace is for a kind, without an object. */
  readonly isKindOnly: boolean
}

/** The live trace of a request, and its dry run. */
export function useTraceRequest(context: ContextId, query: AdmissionQuery): RequestState {
  const discovery = useDiscovery(context)
  const [selected] = useSelectedNamespaces(context)
  const defaultNamespace = useContextEntry(context)?.namespace || selected || 'default'
  const resolved = resolveRequest(query, { discovery, defaultNamespace })
  const request = resolved.type === 'complete' ? resolved.request : null
  const state = useTrace(context, request)
  const dryRun = useDryRun(context, request, state.lastTrace)
  const isKindOnly = dryRun.result === null && state.lastTrace?.request.object.type === 'unknown'
  // Do not keep showing a kind-only trace after the user enters an invalid manifest.
  const isOutdated = isKindOnly && state.view?.state === 'invalid'
  const trace = isOutdated ? null : (dryRun.result?.trace ?? state.lastTrace?.trace ?? null)
  return { discovery, resolved, state, dryRun, trace, isKindOnly }
}

export interface RequestProps {
  readonly context: ContextId
  readonly request: RequestState
}
