import { formatProgress, type TableSnapshot } from '#renderer/components/table/index.ts'
import type { ListQuery } from '#renderer/routing/index.ts'
import { mergedLiveness } from './usePublishListStats.ts'

export interface EmptyReason {
  readonly title: string
  readonly detail: string
  /** True for loading states, which are shown only after a short delay. */
  readonly isTransient: boolean
  /** True if a filter, selector or namespace may be hiding rows. */
  readonly canClear: boolean
}

/** Explains why a list without errors has no rows. */
export function getEmptyReason(
  snapshot: TableSnapshot,
  query: ListQuery,
  plural: string,
  isSnapshot: boolean,
): EmptyReason {
  const loading = getLoadingReason(snapshot, plural)
  if (loading !== null) return { ...loading, isTransient: true, canClear: false }
  if (snapshot.total > 0) {
    return {
      title: `No ${plural} match the filter`,
      detail:
        snapshot.total === 1
          ? `The only row does not match “${query.filter}”.`
          : `None of the ${formatProgress(snapshot.total, null)} rows match “${query.filter}”.`,
      isTransient: false,
      canClear: true,
    }
  }
  if (query.labelSelector !== '' || query.fieldSelector !== '') {
    return {
      title: `No ${plural} match the selectors`,
      detail: isSnapshot
        ? 'The snapshot contains no matching objects.'
        : 'The API server returned no matching objects.',
      isTransient: false,
      canClear: true,
    }
  }
  const { namespaces, merged } = query
  if (merged.length > 0 && !snapshot.sources.some(({ status }) => status.phase === 'live')) {
    return {
      title: `Could not load ${plural} from any context`,
      detail: 'Check the status of each context for the cause.',
      isTransient: false,
      canClear: false,
    }
  }
  if (namespaces.length > 0) {
    return {
      title: `No ${plural} in ${namespaces.length === 1 ? `namespace ${namespaces[0]}` : 'these namespaces'}`,
      detail: isSnapshot
        ? 'The snapshot contains no matching objects.'
        : 'New objects appear here automatically.',
      isTransient: false,
      canClear: true,
    }
  }
  return {
    title: isSnapshot ? `The snapshot contains no ${plural}` : `No ${plural}`,
    detail: isSnapshot ? 'The list in the snapshot is empty.' : 'New objects appear here automatically.',
    isTransient: false,
    canClear: false,
  }
}

function getLoadingReason(
  snapshot: TableSnapshot,
  plural: string,
): Pick<EmptyReason, 'title' | 'detail'> | null {
  const liveness = mergedLiveness(snapshot.sources)
  if (!snapshot.isLoaded) return { title: `Loading ${plural}…`, detail: 'Waiting for the first response.' }
  switch (liveness.state) {
    case 'waiting':
      return {
        title: 'Waiting for connection',
        detail: 'The list loads when the context is connected.',
      }
    case 'loading':
    case 'relisting':
      return {
        title: `Loading ${plural}`,
        detail: `Loaded ${formatProgress(liveness.received, liveness.total)}.`,
      }
    case 'stale':
    case 'live':
    case 'partial':
    case 'absent':
      return null
  }
}
