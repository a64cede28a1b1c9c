import { useState } from 'react'
import type { MapItem } from './toGraph.ts'

interface MapSelection {
  readonly selected: MapItem | null
  /** False if the node was selected automatically and has no problem to show. */
  readonly showDetails: boolean
  readonly select: (id: string | null) => void
  /**
   * Sets the node to select if the selected one disappears. A stack is one node that represents several
   * objects: expanding it selects its first member, and collapsing it selects the stack.
   */
  readonly setFallback: (group: string, stack: string) => void
  /** Whether the map has finished loading at least once for `mapKey`. */
  readonly isLoaded: boolean
}

interface State {
  readonly loadedKey: string | null
  readonly id: string | null
  readonly hideDetails?: boolean
  readonly fallback?: { readonly group: string; readonly stack: string }
}

/** Tracks the selection. Initially it is the first search match, the focused object, a failing node or the application. */
export function useSelection(
  items: ReadonlyMap<string, MapItem>,
  mapKey: string,
  isComplete: boolean,
  isSingleApplication: boolean,
): MapSelection {
  const [state, setState] = useState<State>({ loadedKey: null, id: null })
  const find = (test: (item: MapItem) => boolean | undefined) => items.values().find(test)
  if (isComplete && state.loadedKey !== mapKey) {
    const initialItem =
      find(({ node }) => node?.isMatch) ??
      find(({ node }) => node?.isFocused) ??
      find(({ node }) => node?.cause?.state === 'degraded') ??
      find(({ node }) => isSingleApplication && node === null)
    setState({
      loadedKey: mapKey,
      id: initialItem?.id ?? null,
      hideDetails: !isSingleApplication && !initialItem?.node?.cause,
    })
  }
  const { id, fallback } = state
  const selected =
    (id === null ? undefined : items.get(id)) ??
    (fallback &&
      find(
        ({ group, node }) => group.id === fallback.group && [node?.id, node?.stack].includes(fallback.stack),
      ))
  return {
    selected: selected ?? null,
    showDetails: state.hideDetails !== true,
    select: next => setState(({ loadedKey }) => ({ loadedKey, id: next })),
    setFallback: (group, stack) => setState(previous => ({ ...previous, fallback: { group, stack } })),
    isLoaded: state.loadedKey === mapKey,
  }
}
