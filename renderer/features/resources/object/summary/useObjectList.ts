import { useTable } from '#renderer/components/table/index.ts'
import type { Row } from '#shared/ipc/index.ts'
import type { Resource } from '#shared/kube/index.ts'
import { useCurrentObject } from '../currentObject.ts'

export interface ObjectList {
  /** The first page of rows, sorted by name. */
  readonly rows: readonly Row[]
  readonly total: number
  /** Why the list may be incomplete. Null if it is complete and current. */
  readonly gap: string | null
}

/** Lists the objects of one kind in a namespace. An empty `namespace` means all namespaces. */
export function useObjectList(resource: Resource, namespace: string): ObjectList {
  const { context } = useCurrentObject()
  const { snapshot } = useTable({
    sources: [{ context, resource, namespaces: namespace === '' ? [] : [namespace] }],
    labelSelector: '',
    fieldSelector: '',
    filter: '',
    sort: { column: 'Name', descending: false },
  })
  const reasons = snapshot.sources.flatMap(({ status }) => {
    if (status.phase === 'live') return status.partialError?.message ?? []
    if (status.phase === 'stale') return [status.reason.message]
    return ['error' in status ? status.error.message : 'Loading…']
  })
  const incompleteReason = snapshot.error?.message ?? (snapshot.isLoaded ? (reasons[0] ?? null) : 'Loading…')
  const rows = snapshot.rows.filter(row => row !== undefined)
  return { rows, total: snapshot.total, gap: incompleteReason }
}
