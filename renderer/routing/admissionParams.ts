import { type AdmissionQuery, getTextParam, toAdmissionParams, toTextParam } from './admissionQuery.ts'
import { toQueryString } from './queryString.ts'

/** Route parameters of the audit view. */
export interface AuditParams {
  /** Policy names. Empty means all bound policies. */
  readonly policies: readonly string[]
  /** Empty means all namespaces. */
  readonly namespaces: readonly string[]
  /** Draft YAML to evaluate. Null audits the cluster unchanged. */
  readonly draft: string | null
  /** Compares two `policies`, or one with the draft. */
  readonly compare?: boolean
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
export function formatAuditParams({ policies, namespaces, draft, compare }: AuditParams): string {
  return toQueryString({
    policy: policies,
    ns: namespaces,
    compare,
    ...(draft !== null && toTextParam('draft', draft)),
  })
}

export function parseAuditParams(params: URLSearchParams): AuditParams {
  return {
    policies: params.getAll('policy').filter(name => name !== ''),
    namespaces: params.getAll('ns').filter(name => name !== ''),
    draft: getTextParam(params, 'draft'),
    ...(params.has('compare') && { compare: true }),
  }
}

export function formatPlaygroundParams(
  { type, text, from }: PlaygroundParams,
  query: AdmissionQuery,
): string {
  const textParam = text !== '' && toTextParam('text', text)
  return toQueryString({
    ...toAdmissionParams(query),
    scratch: type === 'policy' && type, // The URL parameter keeps its released name.
    from,
    ...textParam,
  })
}

export function parsePlaygroundParams(params: URLSearchParams): PlaygroundParams {
  const type = params.get('scratch') === 'policy' ? 'policy' : 'expression'
  return { type, text: getTextParam(params, 'text') ?? '', from: params.get('from') ?? '' }
}
