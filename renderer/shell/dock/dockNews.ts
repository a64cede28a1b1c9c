import { dockKey } from '#renderer/components/panels/dockItems.ts'
import type { Forward, Terminal, Transfer } from '#shared/ipc/index.ts'

export interface DockStreams {
  readonly terminals: readonly Terminal[] | null
  readonly forwards: readonly Forward[] | null
  readonly transfers: readonly Transfer[] | null
}

/** Returns the keys of tabs whose work ended or failed since `previous`. The initial load is ignored. */
export function dockNews(before: DockStreams, now: DockStreams): readonly string[] {
  const terminals = changed(before.terminals, now.terminals, ({ phase }) => isOver(phase)).map(({ id }) =>
    dockKey({ kind: 'terminal', terminal: id }),
  )
  const forwards = changed(before.forwards, now.forwards, ({ phase }) => phase === 'failed')
  const transfers = changed(before.transfers, now.transfers, ({ phase }) => phase !== 'running')
  return [
    ...terminals,
    ...(forwards.length > 0 ? [dockKey({ kind: 'forwards' })] : []),
    ...(transfers.length > 0 ? [dockKey({ kind: 'transfers' })] : []),
  ]
}

function isOver(phase: Terminal['phase']): boolean {
  return phase === 'ended' || phase === 'lost' || phase === 'failed'
}

function changed<One extends { readonly id: string }>(
  before: readonly One[] | null,
  now: readonly One[] | null,
  isSo: (one: One) => boolean,
): readonly One[] {
  if (before === null || now === null) return []
  const were = new Set(before.filter(isSo).map(({ id }) => id))
  return now.filter(one => isSo(one) && !were.has(one.id))
}
