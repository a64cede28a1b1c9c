import { dockKey } from '#renderer/components/panels/dockItems.ts'
import type { Forward, Terminal, Transfer } from '#shared/ipc/index.ts'

export interface DockStreams {
  readonly terminals: readonly Terminal[] | null
  readonly forwards: readonly Forward[] | null
  readonly transfers: readonly Transfer[] | null
}

/** Returns the keys of tabs whose work ended or failed since `previous`. The initial load is ignored. */
export function findTabsWithActivity(previous: DockStreams, current: DockStreams): readonly string[] {
  const terminals = findNewMatches(previous.terminals, current.terminals, ({ phase }) =>
    isFinished(phase),
  ).map(({ id }) => dockKey({ kind: 'terminal', terminal: id }))
  const forwards = findNewMatches(previous.forwards, current.forwards, ({ phase }) => phase === 'failed')
  const transfers = findNewMatches(previous.transfers, current.transfers, ({ phase }) => phase !== 'running')
  return [
    ...terminals,
    ...(forwards.length > 0 ? [dockKey({ kind: 'forwards' })] : []),
    ...(transfers.length > 0 ? [dockKey({ kind: 'transfers' })] : []),
  ]
}

function isFinished(phase: Terminal['phase']): boolean {
  return phase === 'ended' || phase === 'lost' || phase === 'failed'
}

function findNewMatches<T extends { readonly id: string }>(
  previous: readonly T[] | null,
  current: readonly T[] | null,
  predicate: (item: T) => boolean,
): readonly T[] {
  if (previous === null || current === null) return []
  const previousIds = new Set(previous.filter(predicate).map(({ id }) => id))
  return current.filter(item => predicate(item) && !previousIds.has(item.id))
}
