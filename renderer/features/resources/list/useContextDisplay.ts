import { useMemo } from 'react'
import { useContextLabels, useContextList } from '#renderer/platform/live/index.ts'
import type { Row, SourceStatus } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'

export interface ContextDisplay {
  readonly getLabel: (context: ContextId) => string
  readonly getRowLabel: (row: Row) => string
  readonly getRowColor: (row: Row) => number
  /** The text for the Context column, with a suffix if the row is stale. */
  readonly getCellText: (row: Row) => string
}

/** The labels and colors of the contexts that rows come from. */
export function useContextDisplay(sources: readonly SourceStatus[]): ContextDisplay {
  const contextList = useContextList()
  const getLabel = useContextLabels()
  // Joined into a string, so that the memo is stable until a context's state changes.
  const staleKey = getStaleContexts(sources).join('\n')
  return useMemo(() => {
    const stale = new Set(staleKey.split('\n'))
    const entries = new Map(contextList?.contexts.map(entry => [entry.id, entry]))
    return {
      getLabel,
      getRowLabel: row => getLabel(row.context),
      getCellText: row =>
        stale.has(row.context) ? `${getLabel(row.context)} · stale` : getLabel(row.context),
      getRowColor: row => entries.get(row.context)?.color ?? 0,
    }
  }, [contextList, getLabel, staleKey])
}

/** Returns the contexts whose rows may be out of date. */
export function getStaleContexts(sources: readonly SourceStatus[]): readonly ContextId[] {
  const staleSources = sources.filter(({ status }) => 'since' in status && status.since !== undefined)
  return [...new Set(staleSources.map(({ context }) => context))]
}
