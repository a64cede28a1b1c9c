import { useCallback, useSyncExternalStore } from 'react'
import { engine } from '#renderer/platform/bridge/index.ts'
import type { AppErrorBody } from '#shared/errors/index.ts'
import type { AuditRequest, AuditView } from '#shared/ipc/index.ts'
import { isUnderWay } from './groups.ts'

/** An audit and its results so far. It outlives the view that started it. */
export interface AuditRun {
  readonly request: AuditRequest
  readonly view: AuditView | null
  /** Set when the stream ends. Earlier results remain in `view`. */
  readonly error: AppErrorBody | null
  /** The end time in epoch milliseconds, or null while the audit is running. */
  readonly endedAt: number | null
}

interface Held {
  run: AuditRun
  readonly stream: ReturnType<typeof engine.openStream<'admission.audit'>>
}

/** Above this limit, the oldest run is evicted. */
const mostHeld = 6
const held = new Map<string, Held>()
const listeners = new Set<() => void>()

/** Returns the run for a key, such as a context's audit view, or null if none has started. */
export function useAuditRun(place: string): AuditRun | null {
  const subscribe = useCallback((listener: () => void) => {
    listeners.add(listener)
    return () => listeners.delete(listener)
  }, [])
  return useSyncExternalStore(subscribe, () => held.get(place)?.run ?? null)
}

/** Starts an audit, discarding any previous run with the same key. */
export function startAudit(place: string, request: AuditRequest): void {
  drop(place)
  const [oldest] = held.keys()
  if (held.size >= mostHeld && oldest !== undefined) drop(oldest)
  const tell = (part: Partial<AuditRun>) => {
    const mine = held.get(place)
    if (mine?.stream !== stream) return
    mine.run = { ...mine.run, ...part }
    notify()
  }
  const endedAt = () => held.get(place)?.run.endedAt ?? Date.now()
  const stream = engine.openStream('admission.audit', request, {
    value: view => tell({ view, error: null, endedAt: isUnderWay(view.state) ? null : endedAt() }),
    end: error =>
      tell({ error: error ?? { kind: 'gone', message: 'The audit stopped unexpectedly. Run it again.' } }),
  })
  held.set(place, { run: { request, view: null, error: null, endedAt: null }, stream })
  notify()
}

/** Cancels a run and keeps its partial results. */
export function cancelAudit(place: string): void {
  held.get(place)?.stream.update({ cancelled: true })
}

function drop(place: string): void {
  held.get(place)?.stream.close()
  held.delete(place)
}

function notify(): void {
  for (const listener of [...listeners]) listener()
}
