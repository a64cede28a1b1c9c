/** Route parameters of the API explorer. */
export interface ExplorerParams {
  readonly tab: 'operations' | 'schema'
  /** The selected operation's ID, or empty. */
  readonly operation: string
  /** The selected kind, such as `apps/v1/Deployment` or `/v1/Pod`, or empty. */
  readonly kind: string
  /** Dot-separated field path. Empty selects the kind itself. */
  readonly path: string
}

export const defaultExplorerParams: ExplorerParams = { tab: 'operations', operation: '', kind: '', path: '' }

export function formatExplorerParams({ tab, operation, kind, path }: ExplorerParams): string {
  const params = new URLSearchParams()
  if (tab !== defaultExplorerParams.tab) params.set('tab', tab)
  if (operation !== '') params.set('op', operation)
  if (kind !== '') params.set('kind', kind)
  if (path !== '') params.set('path', path)
  const text = params.toString()
  return text === '' ? '' : `?${text}`
}

export function parseExplorerParams(params: URLSearchParams): ExplorerParams {
  return {
    tab: params.get('tab') === 'schema' ? 'schema' : 'operations',
    operation: params.get('op') ?? '',
    kind: params.get('kind') ?? '',
    path: params.get('path') ?? '',
  }
}
