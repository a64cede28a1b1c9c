import { create } from 'zustand'
import { engine } from '#renderer/platform/bridge/index.ts'
import type { AppErrorBody } from '#shared/errors/index.ts'
import type { AuditRequest, AuditView } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import { isAuditRunning } from './auditSummary.ts'

/** An audit and its results so far. It outlives the view that started it. */
export interface AuditRun {
  readonly request: AuditRequest
  readonly view: AuditView | null
  /** Set when the stream ends. Earlier results remain in `view`. */
  readonly error: AppErrorBody | null
  /** The end time in epoch milliseconds, or null while the audit is running. */
  readonly endedAt: number | null
}

/** Above this limit, the oldest run is evicted. */
const maxRuns = 6
const streams = new Map<string, ReturnType<typeof engine.openStream<'admission.audit'>>>()
const useRunStore = create<Readonly<Record<string, AuditRun | null>>>()(() => ({}))

/** The key of the audit that the Policies view starts. */
export const getPoliciesRunKey = (context: ContextId): string => `${context} policies`

/** Returns the run that `startAudit` started with this key, or null if there is none. */
export function useAuditRun(key: string): AuditRun | null {
  return useRunStore(runs => runs[key] ?? null)
}

/** Starts an audit, discarding any previous run with the same key. */
export function startAudit(key: string, request: AuditRequest): void {
  discardRun(key)
  const [oldest] = streams.keys()
  if (streams.size >= maxRuns && oldest !== undefined) discardRun(oldest)
  const update = (patch: Partial<AuditRun>) => {
    const run = useRunStore.getState()[key]
    if (run && streams.get(key) === stream) useRunStore.setState({ [key]: { ...run, ...patch } })
  }
  const getEndTime = () => useRunStore.getState()[key]?.endedAt ?? Date.now()
  const stream = engine.openStream('admission.audit', request, {
    value: view => update({ view, error: null, endedAt: isAuditRunning(view.state) ? null : getEndTime() }),
    end: error =>
      update({ error: error ?? { kind: 'gone', message: 'The audit stopped unexpectedly. Run it again.' } }),
  })
  streams.set(key, stream)
  useRunStore.setState({ [key]: { request, view: null, error: null, endedAt: null } })
}

/** Cancels a run and keeps its partial results. */
export function cancelAudit(key: string): void {
  streams.get(key)?.update({ cancelled: true })
}

function discardRun(key: string): void {
  streams.get(key)?.close()
  streams.delete(key)
  useRunStore.setState({ [key]: null })
}
