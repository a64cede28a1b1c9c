/** Route parameters of the API explorer. */
export interface ExplorerPlace {
  readonly tab: 'operations' | 'schema'
  /** The selected operation's ID, or empty. */
  readonly operation: string
  /** The selected kind, such as `apps/v1/Deployment` or `/v1/Pod`, or empty. */
  readonly kind: string
  /** Dot-separated field path. Empty selects the kind itself. */
  readonly path: string
}

export const plainExplorer: ExplorerPlace = { tab: 'operations', operation: '', kind: '', path: '' }

export function explorerText({ tab, operation, kind, path }: ExplorerPlace): string {
  const params = new URLSearchParams()
  if (tab !== plainExplorer.tab) params.set('tab', tab)
  if (operation !== '') params.set('op', operation)
  if (kind !== '') params.set('kind', kind)
  if (path !== '') params.set('path', path)
  const text = params.toString()
  return text === '' ? '' : `?${text}`
}

export function parseExplorer(params: URLSearchParams): ExplorerPlace {
  return {
    tab: params.get('tab') === 'schema' ? 'schema' : 'operations',
    operation: params.get('op') ?? '',
    kind: params.get('kind') ?? '',
    path: params.get('path') ?? '',
  }
}
