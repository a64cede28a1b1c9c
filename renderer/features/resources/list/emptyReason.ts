import { formatProgress, type TableSnapshot } from '#renderer/components/table/index.ts'
import type { ListQuery } from '#renderer/routing/index.ts'
import { getCombinedWatchStatus } from './usePublishListStats.ts'

export interface EmptyReason {
  readonly title: string
  readonly detail: string
  /** True for loading states, which are shown only after a short delay. */
  readonly isTransient: boolean
  /** True if a filter, selector or namespace may be hiding rows. */
  readonly canClear: boolean
}

const createReason = (title: string, detail: string) => ({
  title,
  detail,
  isTransient: false,
  canClear: false,
})
const createFilteredReason = (title: string, detail: string) => ({
  ...createReason(title, detail),
  canClear: true,
})

/** Explains why a list without errors has no rows. */
export function getEmptyReason(
  table: TableSnapshot,
  query: ListQuery,
  plural: string,
  isSnapshot: boolean,
): EmptyReason {
  const loadingReason = getLoadingReason(table, plural)
  if (loadingReason !== null) return { ...loadingReason, isTransient: true, canClear: false }
  if (table.total > 0) {
    return createFilteredReason(
      `No ${plural} match the filter`,
      table.total === 1
        ? `The only row does not match “${query.filter}”.`
        : `None of the ${formatProgress(table.total, null)} rows match “${query.filter}”.`,
    )
  }
  if (query.labelSelector !== '' || query.fieldSelector !== '') {
    return createFilteredReason(
      `No ${plural} match the selectors`,
      isSnapshot
        ? 'The snapshot contains no matching objects.'
        : 'The API server returned no matching objects.',
    )
  }
  const { namespaces, merged: extraContexts } = query
  if (extraContexts.length > 0 && !table.sources.some(({ status }) => status.phase === 'live')) {
    return createReason(
      `Could not load ${plural} from any context`,
      'Check the status of each context for the cause.',
    )
  }
  if (namespaces.length > 0) {
    return createFilteredReason(
      `No ${plural} in ${namespaces.length === 1 ? `namespace ${namespaces[0]}` : 'these namespaces'}`,
      isSnapshot ? 'The snapshot contains no matching objects.' : 'New objects appear here automatically.',
    )
  }
  return createReason(
    isSnapshot ? `The snapshot contains no ${plural}` : `No ${plural}`,
    isSnapshot ? 'The list in the snapshot is empty.' : 'New objects appear here automatically.',
  )
}

function getLoadingReason(
  table: TableSnapshot,
  plural: string,
): Pick<EmptyReason, 'title' | 'detail'> | null {
  const syncStatus = getCombinedWatchStatus(table.sources)
  if (!table.isLoaded) return { title: `Loading ${plural}…`, detail: 'Waiting for the first response.' }
  if (syncStatus.state === 'waiting')
    return { title: 'Waiting for connection', detail: 'The list loads when the context is connected.' }
  if (syncStatus.state !== 'loading' && syncStatus.state !== 'relisting') return null
  return {
    title: `Loading ${plural}`,
    detail: `Loaded ${formatProgress(syncStatus.received, syncStatus.total)}.`,
  }
}
