import {
  type AdmissionQuery,
  getTextParam,
  parseAdmissionQuery,
  setTextParam,
  toAdmissionSearchParams,
} from './admissionQuery.ts'

/** Route parameters of the audit view. */
export interface AuditParams {
  /** Policy names. Empty means all bound policies. */
  readonly policies: readonly string[]
  /** Empty means all namespaces. */
  readonly namespaces: readonly string[]
  /** Draft YAML to evaluate. Null audits the cluster unchanged. */
  readonly draft: string | null
}

export const defaultAuditParams: AuditParams = { policies: [], namespaces: [], draft: null }

/** Route parameters of the playground. */
export interface PlaygroundParams {
  readonly type: 'expression' | 'policy'
  readonly text: string
  /** The existing policy to load if `text` is empty, such as `validating/no-latest-tag`. May be empty. */
  readonly from: string
}

export const defaultPlaygroundParams: PlaygroundParams = { type: 'expression', text: '', from: '' }

/** Returns the query string, which is empty for the default parameters. */
export function formatAuditParams({ policies, namespaces, draft }: AuditParams): string {
  const params = new URLSearchParams()
  for (const policy of policies) params.append('policy', policy)
  for (const namespace of namespaces) params.append('ns', namespace)
  if (draft !== null) setTextParam(params, 'draft', draft)
  return toQueryString(params)
}

export function parseAuditParams(params: URLSearchParams): AuditParams {
  return {
    policies: params.getAll('policy').filter(name => name !== ''),
    namespaces: params.getAll('ns').filter(name => name !== ''),
    draft: getTextParam(params, 'draft'),
  }
}

export function formatPlaygroundParams(
  { type, text, from }: PlaygroundParams,
  query: AdmissionQuery,
): string {
  const params = toAdmissionSearchParams(query)
  if (type === 'policy') params.set('scratch', 'policy')
  if (from !== '') params.set('from', from)
  if (text !== '') setTextParam(params, 'text', text)
  return toQueryString(params)
}

export function parsePlaygroundParams(params: URLSearchParams): {
  readonly scratch: PlaygroundParams
  readonly question: AdmissionQuery
} {
  const type = params.get('scratch') === 'policy' ? 'policy' : 'expression'
  const playground = {
    type,
    text: getTextParam(params, 'text') ?? '',
    from: params.get('from') ?? '',
  } as const
  return { scratch: playground, question: parseAdmissionQuery(params) }
}

function toQueryString(params: URLSearchParams): string {
  const text = params.toString()
  return text === '' ? '' : `?${text}`
}
