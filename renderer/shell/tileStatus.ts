import type { Tone } from '#renderer/components/ui/index.ts'
import { getSessionStatus } from '#renderer/features/contexts/index.ts'
import type { ContextEntry, SessionState } from '#shared/ipc/index.ts'

/** The status shown on a context's tile. */
export interface TileStatus {
  readonly label: string
  /** Null if there is no problem to flag. */
  readonly badge: Tone | null
}

/** `session` is null if the context is not open, and `entry` if it is no longer in any kubeconfig. */
export function getTileStatus(session: SessionState | null, entry: ContextEntry | null): TileStatus {
  const isSnapshot = entry?.origin === 'snapshot'
  if (session?.phase !== 'ready') {
    const status = getSessionStatus(session, isSnapshot)
    return { label: status?.text ?? 'not open', badge: status?.tone ?? null }
  }
  if (isSnapshot) return { label: 'snapshot', badge: null }
  return {
    label: session.serverVersion === undefined ? 'connected' : `connected, ${session.serverVersion}`,
    badge: entry === null ? 'warning' : null,
  }
}
