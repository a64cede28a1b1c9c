import type { Tone } from '#renderer/components/ui/index.ts'
import type { ContextEntry, SessionState } from '#shared/ipc/index.ts'

/** The status shown on a context's tile. */
export interface TileStatus {
  readonly state: string
  /** Null if there is no problem to flag. */
  readonly badge: Tone | null
}

/** @param session null when the context is not open */
export function getTileStatus(session: SessionState | null, entry: ContextEntry | null): TileStatus {
  const isSnapshot = entry?.origin === 'snapshot'
  switch (session?.phase) {
    case 'ready':
      if (isSnapshot) return { state: 'snapshot', badge: null }
      return {
        state: session.serverVersion === undefined ? 'connected' : `connected, ${session.serverVersion}`,
        badge: entry === null ? 'warning' : null,
      }
    case 'connecting':
      return { state: isSnapshot ? 'loading' : 'connecting', badge: null }
    case 'loginNeeded':
      return { state: 'sign-in required', badge: 'warning' }
    case 'unreachable':
      return { state: isSnapshot ? 'failed to load' : 'unreachable', badge: 'bad' }
    default:
      return { state: 'not open', badge: null }
  }
}
