import { useState } from 'react'
import { navigate } from '#renderer/routing/index.ts'

interface Selection<Filter> {
  readonly filter: Filter
  readonly selectedKey: string | null
}

/**
 * Tracks a view's filter and selected row. While the URL selects a row, that row is shown without a filter.
 * The user's next change removes the selection from the URL, so that the same link works again.
 * @param urlRowKey the row that the URL selects: null if it does not exist, undefined if none is selected
 */
export function useUrlSelection<Filter>(
  urlRowKey: string | null | undefined,
  emptyFilter: Filter,
  baseUrl: string,
): readonly [Selection<Filter>, (change: Partial<Selection<Filter>>) => void] {
  const [local, setLocal] = useState<Selection<Filter>>({ filter: emptyFilter, selectedKey: null })
  // A table selects in a transition, so the URL can lose its selection before the new one is set.
  const [copiedKey, setCopiedKey] = useState<typeof urlRowKey>()
  if (urlRowKey !== copiedKey) {
    setCopiedKey(urlRowKey)
    if (urlRowKey !== undefined) setLocal({ filter: emptyFilter, selectedKey: urlRowKey })
  }
  const current = urlRowKey === undefined ? local : { filter: emptyFilter, selectedKey: urlRowKey }
  const change = (patch: Partial<Selection<Filter>>): void => {
    if (urlRowKey !== undefined && patch.selectedKey === urlRowKey) return
    setLocal(previous => ({ ...(urlRowKey === undefined ? previous : current), ...patch }))
    if (urlRowKey !== undefined) navigate(baseUrl, { replace: true })
  }
  return [current, change]
}
