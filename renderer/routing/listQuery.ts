import type { ContextId } from '#shared/kube/index.ts'

/** The options of a list. */
export interface ListQuery {
  /** Empty means all namespaces. */
  readonly namespaces: readonly string[]
  readonly filter: string
  readonly labelSelector: string
  readonly fieldSelector: string
  readonly sort: { readonly column: string; readonly descending: boolean } | null
  /** Includes low-priority columns, like `kubectl get -o wide`. */
  readonly isWide: boolean
  /** Names of hidden columns. */
  readonly hidden: readonly string[]
  /** Additional contexts merged into the list. */
  readonly merged: readonly ContextId[]
  /** Zero-based index of the first visible row. */
  readonly row: number
}

export const defaultListQuery: ListQuery = {
  namespaces: [],
  filter: '',
  labelSelector: '',
  fieldSelector: '',
  sort: null,
  isWide: false,
  hidden: [],
  merged: [],
  row: 0,
}

export function formatListQuery(query: ListQuery): string {
  const params = new URLSearchParams()
  for (const namespace of query.namespaces) params.append('ns', namespace)
  if (query.filter !== '') params.set('q', query.filter)
  if (query.labelSelector !== '') params.set('label', query.labelSelector)
  if (query.fieldSelector !== '') params.set('field', query.fieldSelector)
  if (query.sort !== null) params.set(query.sort.descending ? 'desc' : 'asc', query.sort.column)
  if (query.isWide) params.set('wide', '1')
  for (const column of query.hidden) params.append('hide', column)
  for (const context of query.merged) params.append('with', context)
  if (query.row > 0) params.set('row', String(query.row))
  const text = params.toString()
  return text === '' ? '' : `?${text}`
}

export function parseListQuery(params: URLSearchParams): ListQuery {
  const descending = params.get('desc')
  const column = descending ?? params.get('asc')
  return {
    namespaces: params.getAll('ns').filter(namespace => namespace !== ''),
    filter: params.get('q') ?? '',
    labelSelector: params.get('label') ?? '',
    fieldSelector: params.get('field') ?? '',
    sort: column === null ? null : { column, descending: descending !== null },
    isWide: params.get('wide') === '1',
    hidden: params.getAll('hide'),
    merged: params.getAll('with').filter(context => context !== ''),
    row: parseRowIndex(params.get('row')),
  }
}

function parseRowIndex(text: string | null): number {
  return text !== null && /^\d{1,7}$/.test(text) ? Number(text) : 0
}
