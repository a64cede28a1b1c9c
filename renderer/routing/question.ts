import type { TraceQuestion } from '#shared/ipc/index.ts'
import { parseResource, type Resource } from '#shared/kube/index.ts'

/** An admission view's request, as stored in the URL. Nothing is evaluated while `resource` is null. */
export interface AdmissionQuestion extends Omit<TraceQuestion, 'resource'> {
  readonly resource: Resource | null
  /** True if the URL refers to YAML that exists only in another page's memory. */
  readonly isTextAway: boolean
}

export const plainQuestion: AdmissionQuestion = {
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
const mostCarried = 16_000
const mostKept = 30
/** Text that URLs refer to by key. It is lost when the page unloads. */
const keptTexts = new Map<string, string>()

/** Returns the query string, which is empty for the default query. */
export function questionText(question: AdmissionQuestion): string {
  const text = questionParams(question).toString()
  return text === '' ? '' : `?${text}`
}

export function questionParams(question: AdmissionQuestion): URLSearchParams {
  const { operation, isPatch, resource, object, user } = question
  const params = new URLSearchParams()
  if (operation !== 'CREATE') params.set('op', isPatch === true ? 'patch' : operation.toLowerCase())
  if (resource !== null) params.set('kind', `${resource.group}/${resource.version}/${resource.resource}`)
  if (question.subresource !== '') params.set('sub', question.subresource)
  if (question.namespace !== '') params.set('ns', question.namespace)
  if (question.name !== '') params.set('name', question.name)
  if (object.type === 'stored') params.set('object', 'stored')
  if (object.type === 'text') {
    params.set('object', 'yaml')
    if (isCarried(object.text) && resource?.resource !== 'secrets') params.set('yaml', object.text)
    else params.set('kept', keep(object.text))
  }
  if (user !== null) {
    params.set('as', user.username)
    for (const group of user.groups) params.append('group', group)
  }
  if (question.assumeWebhooks !== 'unknown') params.set('webhooks', question.assumeWebhooks)
  return params
}

/** Stores text in a URL parameter. Long or sensitive text stays in memory and is referenced by key. */
export function carryText(params: URLSearchParams, name: string, text: string): void {
  if (isCarried(text)) params.set(name, text)
  else params.set(`${name}-kept`, keep(text))
}

/** Returns null if the parameter is absent, or an empty string if its text is not in memory. */
export function carriedText(params: URLSearchParams, name: string): string | null {
  const kept = params.get(`${name}-kept`)
  return kept === null ? params.get(name) : (keptTexts.get(kept) ?? '')
}

export function parseQuestion(params: URLSearchParams): AdmissionQuestion {
  const username = params.get('as') ?? ''
  const kept = params.get('kept')
  const isText = params.get('object') === 'yaml'
  const isTextAway = isText && kept !== null && !keptTexts.has(kept)
  const text = params.get('yaml') ?? keptTexts.get(kept ?? '') ?? ''
  return {
    ...operationOf(params.get('op')),
    resource: parseResource(params.get('kind') ?? ''),
    subresource: params.get('sub') ?? '',
    namespace: params.get('ns') ?? '',
    name: params.get('name') ?? '',
    object: isText
      ? { type: 'text', text }
      : { type: params.get('object') === 'stored' ? 'stored' : 'unknown' },
    user: username === '' ? null : { username, groups: params.getAll('group').filter(group => group !== '') },
    assumeWebhooks: assumptionOf(params.get('webhooks')),
    isTextAway,
  }
}

/**
 * Matches text that may contain a Secret or token. YAML has many ways to write a kind, so the keywords match
 * anywhere. Escape sequences also match, because they could hide a keyword.
 */
const maybeCredential = /\bsecret(?:list)?\b|\bstringData\b|\btokenre(?:quest|view)|\\[xu\r\n]/i

/** URLs are saved, displayed and shared, so they must not contain Secrets or long text. */
function isCarried(text: string): boolean {
  return text.length <= mostCarried && !maybeCredential.test(text)
}

function keep(text: string): string {
  const key = hashOf(text)
  keptTexts.delete(key)
  keptTexts.set(key, text)
  const [oldest] = keptTexts.keys()
  if (keptTexts.size > mostKept && oldest !== undefined) keptTexts.delete(oldest)
  return key
}

/** FNV-1a plus the length, so that equal text produces equal URLs. */
function hashOf(text: string): string {
  let hash = 0x811c9dc5
  for (let index = 0; index < text.length; index++)
    hash = Math.imul(hash ^ text.charCodeAt(index), 0x01000193) >>> 0
  return `${text.length}-${hash.toString(36)}`
}

function operationOf(text: string | null): Pick<AdmissionQuestion, 'operation' | 'isPatch'> {
  if (text === 'patch') return { operation: 'UPDATE', isPatch: true }
  const found = (['UPDATE', 'DELETE', 'CONNECT'] as const).find(each => each.toLowerCase() === text)
  return { operation: found ?? 'CREATE' }
}

function assumptionOf(text: string | null): AdmissionQuestion['assumeWebhooks'] {
  return text === 'allow' || text === 'deny' ? text : 'unknown'
}
