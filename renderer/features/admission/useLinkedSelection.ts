import { useState } from 'react'
import { navigate } from '#renderer/routing/index.ts'

interface Selection<Filter> {
  readonly filter: Filter
  readonly selectedKey: string | null
}

/**
 * Tracks a view's filter and selected row. While the URL selects a row, that row is shown without a filter.
 * The user's next change removes the selection from the URL, so that the same link works again.
 * @param linkedKey the row that the URL selects: null if it does not exist, undefined if none is selected
 */
export function useLinkedSelection<Filter>(
  linkedKey: string | null | undefined,
  emptyFilter: Filter,
  baseUrl: string,
): readonly [Selection<Filter>, (change: Partial<Selection<Filter>>) => void] {
  const [local, setLocal] = useState<Selection<Filter>>({ filter: emptyFilter, selectedKey: null })
  const current = linkedKey === undefined ? local : { filter: emptyFilter, selectedKey: linkedKey }
  const change = (patch: Partial<Selection<Filter>>): void => {
    if (linkedKey !== undefined && patch.selectedKey === linkedKey) return
    setLocal(previous => ({ ...(linkedKey === undefined ? previous : current), ...patch }))
    if (linkedKey !== undefined) navigate(baseUrl, { replace: true })
  }
  return [current, change]
}
