import { progressText, type TableSnapshot } from '#renderer/components/table/index.ts'
import type { ListQuery } from '#renderer/routing/index.ts'
import { mergedLiveness } from './useFacts.ts'

export interface EmptyReason {
  readonly title: string
  readonly detail: string
  /** True for loading states, which are shown only after a short delay. */
  readonly isPassing: boolean
  /** True if a filter, selector or namespace may be hiding rows. */
  readonly canClear: boolean
}

/** Explains why a list without errors has no rows. */
export function emptyReason(
  snapshot: TableSnapshot,
  query: ListQuery,
  plural: string,
  isDump: boolean,
): EmptyReason {
  const passing = passingReason(snapshot, plural)
  if (passing !== null) return { ...passing, isPassing: true, canClear: false }
  if (snapshot.total > 0) {
    return {
      title: `No ${plural} match the filter`,
      detail:
        snapshot.total === 1
          ? `The only row does not match “${query.filter}”.`
          : `None of the ${progressText(snapshot.total, null)} rows match “${query.filter}”.`,
      isPassing: false,
      canClear: true,
    }
  }
  if (query.labelSelector !== '' || query.fieldSelector !== '') {
    return {
      title: `No ${plural} match the selectors`,
      detail: isDump
        ? 'The snapshot contains no matching objects.'
        : 'The API server returned no matching objects.',
      isPassing: false,
      canClear: true,
    }
  }
  const { namespaces, merged } = query
  if (merged.length > 0 && !snapshot.sources.some(({ status }) => status.phase === 'live')) {
    return {
      title: `Could not load ${plural} from any context`,
      detail: 'Check the status of each context for the cause.',
      isPassing: false,
      canClear: false,
    }
  }
  if (namespaces.length > 0) {
    return {
      title: `No ${plural} in ${namespaces.length === 1 ? `namespace ${namespaces[0]}` : 'these namespaces'}`,
      detail: isDump
        ? 'The snapshot contains no matching objects.'
        : 'New objects appear here automatically.',
      isPassing: false,
      canClear: true,
    }
  }
  return {
    title: isDump ? `The snapshot contains no ${plural}` : `No ${plural}`,
    detail: isDump ? 'The list in the snapshot is empty.' : 'New objects appear here automatically.',
    isPassing: false,
    canClear: false,
  }
}

function passingReason(
  snapshot: TableSnapshot,
  plural: string,
): Pick<EmptyReason, 'title' | 'detail'> | null {
  const liveness = mergedLiveness(snapshot.sources)
  if (!snapshot.isKnown) return { title: `Loading ${plural}…`, detail: 'Waiting for the first response.' }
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
        detail: `Loaded ${progressText(liveness.received, liveness.total)}.`,
      }
    case 'stale':
    case 'live':
    case 'partial':
    case 'absent':
      return null
  }
}
