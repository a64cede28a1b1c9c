import { useState } from 'react'
import { useStream } from '#renderer/platform/live/index.ts'
import type { AppErrorBody } from '#shared/errors/index.ts'
import type { MapOptions, MapScope, ResourceMap } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'

export type MapFilter = Omit<MapOptions, 'expanded' | 'collapsed'>

/** The maximum number of IDs in each of the `expanded` and `collapsed` options. */
const maxIds = 500

interface MapState {
  readonly map: ResourceMap | null
  readonly error: AppErrorBody | null
  /** The options that `map` was computed for. */
  readonly options: MapOptions
  /** Identifies the scope and filter of `map`. */
  readonly key: string
  readonly setExpanded: (id: string, isExpanded: boolean) => void
}

const defaultExpansion: ReadonlyMap<string, boolean> = new Map()

/**
 * Streams a resource map and tracks which groups and nodes are expanded. Changing the filter resets the
 * expansion.
 */
export function useResourceMap(context: ContextId, scope: MapScope, filter: MapFilter): MapState {
  const keyOf = ({ groupBy, find, problemsOnly, group }: MapFilter) =>
    JSON.stringify([scope, groupBy, find, problemsOnly, group])
  const nextKey = keyOf(filter)
  const [state, setState] = useState({ key: nextKey, expansion: defaultExpansion })
  if (state.key !== nextKey) setState({ key: nextKey, expansion: defaultExpansion })
  const { expansion } = state
  const idsOf = (isExpanded: boolean) =>
    [...expansion.keys()].filter(id => expansion.get(id) === isExpanded).slice(-maxIds)
  const nextOptions = { ...filter, expanded: idsOf(true), collapsed: idsOf(false) }
  const {
    value: map,
    error,
    params,
  } = useStream('graph.map', { context, scope, options: nextOptions }, { updateWith: 'options' })
  const options = params?.options ?? nextOptions
  const key = keyOf(options)
  const setExpanded = (id: string, isExpanded: boolean) =>
    setState(previous => ({
      ...previous,
      expansion: new Map([...previous.expansion].filter(([otherId]) => otherId !== id)).set(id, isExpanded),
    }))
  return { map, error, options, key, setExpanded }
}
