import type { ContextId } from '#shared/kube/index.ts'
import { toQueryString } from './queryString.ts'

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
  return toQueryString({
    ns: query.namespaces,
    q: query.filter,
    label: query.labelSelector,
    field: query.fieldSelector,
    [query.sort?.descending ? 'desc' : 'asc']: query.sort && [query.sort.column],
    wide: query.isWide,
    hide: query.hidden,
    with: query.merged,
    row: query.row > 0 && String(query.row),
  })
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
