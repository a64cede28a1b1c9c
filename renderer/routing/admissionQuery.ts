import type { TraceQuery } from '#shared/ipc/index.ts'
import { parseResource, type Resource, resourceKey } from '#shared/kube/index.ts'
import { type QueryValues, toQueryString } from './queryString.ts'

/** An admission view's request, as stored in the URL. Nothing is evaluated while `resource` is null. */
export interface AdmissionQuery extends Omit<TraceQuery, 'resource'> {
  readonly resource: Resource | null
  /** True if the URL refers to cached YAML that this window does not have. */
  readonly isTextAway: boolean
}

export const defaultAdmissionQuery: AdmissionQuery = {
  operation: 'CREATE',
  resource: null,
  subresource: '',
  namespace: '',
  name: '',
  object: { type: 'unknown' },
  user: null,
  assumeWebhooks: 'unknown',
  isTextAway: false,
}

/** Limits the YAML in a URL, because URLs are copied and are saved with each context's tabs. */
const maxInlineLength = 16_000
const maxCachedTexts = 30
/** Text that URLs refer to by key, in their `kept` parameters. It is lost when the page unloads. */
const textCache = new Map<string, string>()

/** Returns the query string, which is empty for the default query. */
export function formatAdmissionQuery(query: AdmissionQuery): string {
  return toQueryString(toAdmissionParams(query))
}

export function toAdmissionParams(query: AdmissionQuery): QueryValues {
  const { operation, isPatch, resource, object, user } = query
  const isInline = object.type === 'text' && canInline(object.text) && resource?.resource !== 'secrets'
  return {
    op: operation !== 'CREATE' && (isPatch ? 'patch' : operation.toLowerCase()),
    kind: resource && resourceKey(resource),
    sub: query.subresource,
    ns: query.namespace,
    name: query.name,
    object: { stored: 'stored', text: 'yaml', unknown: null }[object.type],
    ...(object.type === 'text' && (isInline ? { yaml: [object.text] } : { kept: cacheText(object.text) })),
    as: user && [user.username],
    group: user?.groups,
    webhooks: query.assumeWebhooks !== 'unknown' && query.assumeWebhooks,
  }
}

/** Stores text in a URL parameter. Long or sensitive text stays in memory and is referenced by key. */
export function toTextParam(name: string, text: string): QueryValues {
  return canInline(text) ? { [name]: [text] } : { [`${name}-kept`]: cacheText(text) }
}

/** Returns null if the parameter is absent, or an empty string if its text is not in memory. */
export function getTextParam(params: URLSearchParams, name: string): string | null {
  const cacheKey = params.get(`${name}-kept`)
  return cacheKey === null ? params.get(name) : (textCache.get(cacheKey) ?? '')
}

export function parseAdmissionQuery(params: URLSearchParams): AdmissionQuery {
  const username = params.get('as') ?? ''
  const cacheKey = params.get('kept')
  const isText = params.get('object') === 'yaml'
  const isTextMissing = isText && cacheKey !== null && !textCache.has(cacheKey)
  const text = params.get('yaml') ?? textCache.get(cacheKey ?? '') ?? ''
  return {
    ...parseOperation(params.get('op')),
    resource: parseResource(params.get('kind') ?? ''),
    subresource: params.get('sub') ?? '',
    namespace: params.get('ns') ?? '',
    name: params.get('name') ?? '',
    object: isText
      ? { type: 'text', text }
      : { type: params.get('object') === 'stored' ? 'stored' : 'unknown' },
    user: username === '' ? null : { username, groups: params.getAll('group').filter(group => group !== '') },
    assumeWebhooks: parseAssumeWebhooks(params.get('webhooks')),
    isTextAway: isTextMissing,
  }
}

/**
 * Matches text that may contain a Secret or token. YAML has many ways to write a kind, so the keywords match
 * anywhere. Escape sequences also match, because they could hide a keyword.
 */
const credentialPattern = /\bsecret(?:list)?\b|\bstringData\b|\btokenre(?:quest|view)|\\[xu\r\n]/i

/** URLs are saved, displayed and shared, so they must not contain Secrets or long text. */
function canInline(text: string): boolean {
  return text.length <= maxInlineLength && !credentialPattern.test(text)
}

function cacheText(text: string): string {
  const key = hashText(text)
  textCache.delete(key)
  textCache.set(key, text)
  const [oldest] = textCache.keys()
  if (textCache.size > maxCachedTexts && oldest !== undefined) textCache.delete(oldest)
  return key
}

/** FNV-1a plus the length, so that equal text produces equal URLs. */
function hashText(text: string): string {
  let hash = 0x811c9dc5
  for (let index = 0; index < text.length; index++)
    hash = Math.imul(hash ^ text.charCodeAt(index), 0x01000193) >>> 0
  return `${text.length}-${hash.toString(36)}`
}

function parseOperation(text: string | null): Pick<AdmissionQuery, 'operation' | 'isPatch'> {
  if (text === 'patch') return { operation: 'UPDATE', isPatch: true }
  const operation = (['UPDATE', 'DELETE', 'CONNECT'] as const).find(
    candidate => candidate.toLowerCase() === text,
  )
  return { operation: operation ?? 'CREATE' }
}

function parseAssumeWebhooks(text: string | null): AdmissionQuery['assumeWebhooks'] {
  return text === 'allow' || text === 'deny' ? text : 'unknown'
}
