import type { AdmissionQuestion } from '#renderer/routing/index.ts'
import type { Discovery, TraceQuestion } from '#shared/ipc/index.ts'
import type { Resource, ResourceInfo } from '#shared/kube/index.ts'
import { type NamedObject, namedObject, servedKind } from './namedObject.ts'

/** A request that can be traced, or what it is missing. */
export type ResolvedRequest =
  | {
      readonly type: 'question'
      readonly question: TraceQuestion
      readonly kind: ResourceInfo | null
      /** The error to show if the manifest has no kind, or one that is not served. */
      readonly lacksKind?: string
    }
  | { readonly type: 'missing'; readonly what: 'kind' | 'text' | 'name' | 'discovery' }

export interface ResolveOptions {
  readonly discovery: Discovery | null
  readonly home: string
}

/** Completes the request from a URL. The manifest's kind and namespace take precedence. */
export function resolveRequest(
  question: AdmissionQuestion,
  { discovery, home }: ResolveOptions,
): ResolvedRequest {
  const { object } = question
  if (object.type === 'text' && object.text.trim() === '') return { type: 'missing', what: 'text' }
  if (discovery === null) return { type: 'missing', what: 'discovery' }
  const named = object.type === 'text' ? namedObject(object.text) : null
  const kind = (named === null ? null : servedKind(discovery, named)) ?? kindOf(discovery, question.resource)
  const isKindGiven = kind !== null || question.resource !== null
  if (!isKindGiven && named === null) return { type: 'missing', what: 'kind' }
  const resource = kind ?? question.resource ?? placeholderResource
  if (object.type === 'stored' && question.name === '') return { type: 'missing', what: 'name' }
  const namespace = kind?.namespaced === false ? '' : named?.namespace || question.namespace || home
  return {
    type: 'question',
    kind,
    question: {
      operation: question.operation,
      ...(question.isPatch === true ? { isPatch: true } : {}),
      resource: { group: resource.group, version: resource.version, resource: resource.resource },
      subresource: question.subresource,
      namespace,
      name: object.type === 'text' ? '' : question.name,
      object,
      user: question.user,
      assumeWebhooks: question.assumeWebhooks,
    },
    ...(isKindGiven || named === null ? {} : { lacksKind: kindError(named) }),
  }
}

/** A placeholder for a manifest without a kind, so that its syntax errors are reported first. */
const placeholderResource: Resource = { group: '', version: 'v1', resource: 'pods' }

function kindError({ apiVersion, kind }: NamedObject): string {
  if (apiVersion === '' || kind === '')
    return 'The object has no kind. Set apiVersion and kind in the YAML, or use the Kind menu.'
  return `The API server does not serve ${kind} in ${apiVersion}.`
}

/** Finds a resource in discovery. Falls back to its preferred version. */
export function kindOf(discovery: Discovery | null, wanted: Resource | null): ResourceInfo | null {
  if (wanted === null) return null
  const same = discovery?.resources.filter(
    info => info.group === wanted.group && info.resource === wanted.resource,
  )
  return (
    same?.find(info => info.version === wanted.version) ??
    same?.find(info => info.preferred) ??
    same?.[0] ??
    null
  )
}
