import { useTable } from '#renderer/components/table/index.ts'
import type { Column, Row } from '#shared/ipc/index.ts'
import type { Resource } from '#shared/kube/index.ts'
import { useCurrentObject } from '../currentObject.ts'

export interface ObjectList {
  /** The first page of rows. */
  readonly rows: readonly Row[]
  readonly columns: readonly Column[]
  readonly isLoading: boolean
  readonly total: number
  /** Why the list may be incomplete. Null if it is complete and current. */
  readonly gap: string | null
}

/** Lists the objects of one kind in a namespace. An empty `namespace` means all namespaces. */
export function useObjectList(
  resource: Resource,
  namespace: string,
  { labelSelector = '', sortColumn = 'Name' } = {},
): ObjectList {
  const { context } = useCurrentObject()
  const { snapshot } = useTable({
    sources: [{ context, resource, namespaces: namespace === '' ? [] : [namespace] }],
    labelSelector,
    fieldSelector: '',
    filter: '',
    sort: { column: sortColumn, descending: false },
  })
  const reasons = snapshot.sources.flatMap(({ status }) => {
    if (status.phase === 'live') return status.partialError?.message ?? []
    if (status.phase === 'stale') return [status.reason.message]
    return ['error' in status ? status.error.message : 'Loading…']
  })
  const incompleteReason = snapshot.error?.message ?? (snapshot.isLoaded ? (reasons[0] ?? null) : 'Loading…')
  const rows = snapshot.rows.filter(row => row !== undefined)
  const isLoading = !snapshot.isLoaded && snapshot.error === null
  return { rows, columns: snapshot.columns, isLoading, total: snapshot.total, gap: incompleteReason }
}
