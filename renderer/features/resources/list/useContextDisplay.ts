import { useMemo } from 'react'
import { useContextLabels, useContextList } from '#renderer/platform/live/index.ts'
import type { Row, SourceStatus } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'

export interface ContextDisplay {
  readonly name: (context: ContextId) => string
  readonly getRowName: (row: Row) => string
  readonly getRowColor: (row: Row) => number
  /** The text for the Context column, with a suffix if the row is stale. */
  readonly getCellText: (row: Row) => string
}

/** The labels and colors of the contexts that rows come from. */
export function useContextDisplay(sources: readonly SourceStatus[]): ContextDisplay {
  const list = useContextList()
  const name = useContextLabels()
  // Joined into a string, so that the memo is stable until a context's state changes.
  const staleKey = getStaleContexts(sources).join('\n')
  return useMemo(() => {
    const stale = new Set(staleKey.split('\n'))
    const entries = new Map(list?.contexts.map(entry => [entry.id, entry]))
    return {
      name,
      getRowName: row => name(row.context),
      getCellText: row => (stale.has(row.context) ? `${name(row.context)} · stale` : name(row.context)),
      getRowColor: row => entries.get(row.context)?.color ?? 0,
    }
  }, [list, name, staleKey])
}

/** Returns the contexts whose rows may be out of date. */
export function getStaleContexts(sources: readonly SourceStatus[]): readonly ContextId[] {
  const stale = sources.filter(({ status }) => 'since' in status && status.since !== undefined)
  return [...new Set(stale.map(({ context }) => context))]
}
