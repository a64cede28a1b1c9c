import type { ApiClient } from '#main/cluster/api/index.ts'
import type { ServedResources } from '#shared/apiserver/request/served.ts'
import type { GroupKind } from '#shared/kinds/index.ts'
import {
  type ContextId,
  type ObjectListState,
  parseApiVersion,
  type SourceLoadState,
} from '#shared/kube/index.ts'
import { missingKindState } from './loadState.ts'
import type { LiveQuery, WatchSet } from './watchSet.ts'

/** The data available to a live view: discovery and on-demand watches. */
export interface Sources {
  readonly servedApis: ServedResources
  /** Reads the preferred version of a kind. The result is `loading` until discovery completes. */
  readKind(group: string, kind: string, options?: Omit<LiveQuery, 'info'>): ObjectListState
  read(query: LiveQuery): ObjectListState
  readonly now: number
}

export interface SnapshotChecks {
  /** Whether the context is a snapshot instead of a live cluster. */
  readonly isSnapshot: (context: ContextId) => boolean
  /** Flags data that may be missing from a snapshot. Returns a live cluster's sources unchanged. */
  readonly sourcesFor: (context: ContextId, sources: Sources) => Sources
}

/** Passes the result of every read through `convert`. */
export function mapSources(
  sources: Sources,
  convert: (list: ObjectListState, kind: GroupKind, query: Omit<LiveQuery, 'info'>) => ObjectListState,
): Sources {
  return {
    ...sources,
    read: query => convert(sources.read(query), query.info, query),
    readKind: (group, kind, query = {}) =>
      convert(sources.readKind(group, kind, query), { group, kind }, query),
  }
}

/** Creates `Sources` that register every read with `watchSet`. */
export function createSources(api: ApiClient, watchSet: WatchSet, now: number): Sources {
  const discovery = api.discovery.get()
  const failedGroups = new Set(discovery.failures.map(entry => parseApiVersion(entry.groupVersion).group))
  const read = (query: LiveQuery) => watchSet.read(query)
  return {
    servedApis: { resources: discovery.resources, failedGroups },
    read,
    readKind(group, kind, options = {}) {
      const info = api.findKind(group, kind)
      if (info !== null) return read({ ...options, info })
      return discovery.readAt === 0 ? { state: 'loading' } : missingKindState(discovery, group)
    },
    now,
  }
}

/** Adds every kind that `read` is still waiting for to the `sources` of its result. */
export function trackLoadingKinds<Value extends { readonly sources: readonly SourceLoadState[] }>(
  sources: Sources,
  read: (sources: Sources) => Value,
): Value {
  const kinds = new Set<string>()
  const value = read(
    mapSources(sources, (list, { kind }) => {
      if (list.state === 'loading') kinds.add(kind)
      return list
    }),
  )
  for (const { kind, state } of value.sources) if (state === 'loading') kinds.delete(kind)
  const loading = [...kinds].map((kind): SourceLoadState => ({ kind, state: 'loading', isDetail: true }))
  return { ...value, sources: [...value.sources, ...loading] }
}
