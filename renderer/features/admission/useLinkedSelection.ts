import { useState } from 'react'
import { navigate } from '#renderer/routing/index.ts'

interface Selection<Filter> {
  readonly filter: Filter
  readonly chosen: string | null
}

/**
 * Tracks a view's filter and selected row. While the URL selects a row, that row is shown without a filter.
 * The user's next change removes the selection from the URL, so that the same link works again.
 * @param linked the row that the URL selects: null if it does not exist, undefined if none is selected
 */
export function useLinkedSelection<Filter>(
  linked: string | null | undefined,
  noFilter: Filter,
  plainAddress: string,
): readonly [Selection<Filter>, (change: Partial<Selection<Filter>>) => void] {
  const [own, setOwn] = useState<Selection<Filter>>({ filter: noFilter, chosen: null })
  const current = linked === undefined ? own : { filter: noFilter, chosen: linked }
  const change = (part: Partial<Selection<Filter>>): void => {
    if (linked !== undefined && part.chosen === linked) return
    setOwn(last => ({ ...(linked === undefined ? last : current), ...part }))
    if (linked !== undefined) navigate(plainAddress, { replace: true })
  }
  return [current, change]
}
