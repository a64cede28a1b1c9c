import { readStringParams, toQueryString } from './queryString.ts'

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
  return toQueryString({ tab: tab !== defaultExplorerParams.tab && tab, op: operation, kind, path })
}

export function parseExplorerParams(params: URLSearchParams): ExplorerParams {
  const tab = params.get('tab') === 'schema' ? 'schema' : 'operations'
  return { tab, operation: params.get('op') ?? '', ...readStringParams(params, 'kind', 'path') }
}
