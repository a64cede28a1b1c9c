import { useMemo } from 'react'
import { useContextLabels, useContextList } from '#renderer/platform/live/index.ts'
import type { Row, SourceStatus } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'

export interface ContextLooks {
  readonly name: (context: ContextId) => string
  readonly nameOf: (row: Row) => string
  readonly colourOf: (row: Row) => number
  /** The text for the Context column, with a suffix if the row is stale. */
  readonly cellOf: (row: Row) => string
}

/** The labels and colors of the contexts that rows come from. */
export function useContextLooks(sources: readonly SourceStatus[]): ContextLooks {
  const list = useContextList()
  const name = useContextLabels()
  // Joined into a string, so that the memo is stable until a context's state changes.
  const oldOnes = oldContexts(sources).join('\n')
  return useMemo(() => {
    const old = new Set(oldOnes.split('\n'))
    const entries = new Map(list?.contexts.map(entry => [entry.id, entry]))
    return {
      name,
      nameOf: row => name(row.context),
      cellOf: row => (old.has(row.context) ? `${name(row.context)} · stale` : name(row.context)),
      colourOf: row => entries.get(row.context)?.colour ?? 0,
    }
  }, [list, name, oldOnes])
}

/** Returns the contexts whose rows may be out of date. */
export function oldContexts(sources: readonly SourceStatus[]): readonly ContextId[] {
  const old = sources.filter(({ status }) => 'since' in status && status.since !== undefined)
  return [...new Set(old.map(({ context }) => context))]
}
