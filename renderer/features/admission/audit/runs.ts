import { useCallback, useSyncExternalStore } from 'react'
import { engine } from '#renderer/platform/bridge/index.ts'
import type { AppErrorBody } from '#shared/errors/index.ts'
import type { AuditRequest, AuditView } from '#shared/ipc/index.ts'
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

interface RunEntry {
  run: AuditRun
  readonly stream: ReturnType<typeof engine.openStream<'admission.audit'>>
}

/** Above this limit, the oldest run is evicted. */
const maxRuns = 6
const runs = new Map<string, RunEntry>()
const listeners = new Set<() => void>()

/** Returns the run that `startAudit` started with this key, or null if there is none. */
export function useAuditRun(key: string): AuditRun | null {
  const subscribe = useCallback((listener: () => void) => {
    listeners.add(listener)
    return () => listeners.delete(listener)
  }, [])
  return useSyncExternalStore(subscribe, () => runs.get(key)?.run ?? null)
}

/** Starts an audit, discarding any previous run with the same key. */
export function startAudit(key: string, request: AuditRequest): void {
  discardRun(key)
  const [oldest] = runs.keys()
  if (runs.size >= maxRuns && oldest !== undefined) discardRun(oldest)
  const update = (patch: Partial<AuditRun>) => {
    const entry = runs.get(key)
    if (entry?.stream !== stream) return
    entry.run = { ...entry.run, ...patch }
    notify()
  }
  const getEndTime = () => runs.get(key)?.run.endedAt ?? Date.now()
  const stream = engine.openStream('admission.audit', request, {
    value: view => update({ view, error: null, endedAt: isAuditRunning(view.state) ? null : getEndTime() }),
    end: error =>
      update({ error: error ?? { kind: 'gone', message: 'The audit stopped unexpectedly. Run it again.' } }),
  })
  runs.set(key, { run: { request, view: null, error: null, endedAt: null }, stream })
  notify()
}

/** Cancels a run and keeps its partial results. */
export function cancelAudit(key: string): void {
  runs.get(key)?.stream.update({ cancelled: true })
}

function discardRun(key: string): void {
  runs.get(key)?.stream.close()
  runs.delete(key)
}

function notify(): void {
  for (const listener of [...listeners]) listener()
}
