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
  linked: string | null | undefined,
  noFilter: Filter,
  baseUrl: string,
): readonly [Selection<Filter>, (change: Partial<Selection<Filter>>) => void] {
  const [local, setLocal] = useState<Selection<Filter>>({ filter: noFilter, selectedKey: null })
  const current = linked === undefined ? local : { filter: noFilter, selectedKey: linked }
  const change = (patch: Partial<Selection<Filter>>): void => {
    if (linked !== undefined && patch.selectedKey === linked) return
    setLocal(previous => ({ ...(linked === undefined ? previous : current), ...patch }))
    if (linked !== undefined) navigate(baseUrl, { replace: true })
  }
  return [current, change]
}
