import { useContextEntry, useDiscovery } from '#renderer/platform/live/index.ts'
import type { AdmissionQuestion } from '#renderer/routing/index.ts'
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
export function useRequest(context: ContextId, question: AdmissionQuestion): RequestState {
  const discovery = useDiscovery(context)
  const home = useContextEntry(context)?.namespace || 'default'
  const resolved = resolveRequest(question, { discovery, home })
  const request = resolved.type === 'question' ? resolved.question : null
  const state = useTrace(context, request)
  const dryRun = useDryRun(context, request, state.traced)
  const isKindOnly = dryRun.answer === null && state.traced?.question.object.type === 'unknown'
  // The trace of a kind says nothing about an invalid manifest.
  const isUnrelated = isKindOnly && state.view?.state === 'invalid'
  const trace = isUnrelated ? null : (dryRun.answer?.trace ?? state.traced?.trace ?? null)
  return { discovery, resolved, state, dryRun, trace, isKindOnly }
}
