import { AppError } from '#shared/errors/index.ts'
import { isConsented } from './consent.ts'
import { isConnection, isVerb, placeOf, type ResourcePlace, segmentsOf } from './places.ts'
import { isHistoryRead, protectedThrough } from './through.ts'
import type { ApiRequest, ChannelRequest } from './types.ts'

/** Reviews are sent with POST but have no side effects. */
const reviews = [
  /^\/apis\/authorization\.k8s\.io\/v1[a-z0-9]*\/(?:subjectaccess|selfsubjectaccess|selfsubjectrules)reviews$/,
  /^\/apis\/authorization\.k8s\.io\/v1[a-z0-9]*\/namespaces\/[a-z0-9-]+\/localsubjectaccessreviews$/,
  /^\/apis\/authentication\.k8s\.io\/v1[a-z0-9]*\/selfsubjectreviews$/,
]

type Method = ApiRequest['method']

/** These support dry runs on every resource. Custom resources have no other subresources. */
const everywhere: Readonly<Record<string, readonly Method[]>> = {
  scale: ['PUT', 'PATCH'],
  status: ['PUT', 'PATCH'],
}

/**
 * Other subresources that support dry runs, keyed by `group/resource/subresource`. Excludes
 * `serviceaccounts/token`, which always issues a token. Source: Kubernetes 1.36, pkg/registry.
 */
const known: Readonly<Record<string, readonly Method[]>> = {
  '/namespaces/finalize': ['PUT'],
  '/pods/binding': ['POST'],
  '/pods/ephemeralcontainers': ['PUT', 'PATCH'],
  '/pods/eviction': ['POST'],
  '/pods/resize': ['PUT', 'PATCH'],
  'certificates.k8s.io/certificatesigningrequests/approval': ['PUT', 'PATCH'],
}

/** Allowed extra headers. None of them can change a request's method or format. */
const headerNames = /^(?:if-none-match|impersonate-(?:user|group|uid|extra-.+))$/

/** The API server ignores the query of a DELETE that has a body, so the body must set dryRun. */
export const dryRunDeleteBody = dryRunDeletion({})

/** Builds a dry-run DELETE body. `options` cannot override `apiVersion`, `kind` or `dryRun`. */
export function dryRunDeletion(options: Readonly<Record<string, unknown>>): string {
  const { apiVersion: _version, kind: _kind, dryRun: _dryRun, ...others } = options
  return JSON.stringify({ apiVersion: 'v1', kind: 'DeleteOptions', dryRun: ['All'], ...others })
}

/** An allowlist, because servers can match field names case-insensitively. */
const deletionOptions = new Set([
  'gracePeriodSeconds',
  'ignoreStoreReadErrorWithClusterBreakingPotential',
  'orphanDependents',
  'preconditions',
  'propagationPolicy',
])

/**
 * Whether the body is unambiguously a dry run: canonically serialized, with no unknown or duplicate fields.
 */
function isDryRunDeletion(body: ApiRequest['body']): boolean {
  if (typeof body !== 'string') return false
  try {
    const value: unknown = JSON.parse(body)
    if (typeof value !== 'object' || value === null || Array.isArray(value)) return false
    const { apiVersion: _version, kind: _kind, dryRun: _dryRun, ...others } = value as Record<string, unknown>
    return body === dryRunDeletion(others) && Object.keys(others).every(name => deletionOptions.has(name))
  } catch {
    return false
  }
}

/** Whether this is a user-approved request that the API server forwards to a backend. */
export function goesBehind({ consent, path }: ApiRequest): boolean {
  return consent !== undefined && isConnection(path)
}

export function isReview(path: string): boolean {
  return reviews.some(form => form.test(path))
}

export function takesDryRun(
  method: Method,
  { group, resource, subresource }: Omit<ResourcePlace, 'name'>,
): boolean {
  if (subresource === '') return true
  const key = `${group}/${resource}/${subresource}`
  const methods = Object.hasOwn(everywhere, subresource)
    ? everywhere[subresource]
    : Object.hasOwn(known, key)
      ? known[key]
      : undefined
  return methods?.includes(method) ?? false
}

/**
 * The write guard that every request passes through. Allows reads, reviews, dry runs on endpoints known to
 * support them, and user-approved writes if the context is not read-only.
 * @throws AppError `invalid`
 */
export function refuseWrites(request: ApiRequest, isProtected = true): void {
  const why = whyRefused(request)
  // The context may have become read-only while the request waited for credentials.
  if (why === null && isProtected && request.through !== undefined) throw protectedThrough(request.purpose)
  if (why === null) return
  if (request.consent !== undefined && isForConsent(request)) {
    if (isProtected) throw protectedContext(request.purpose)
    if (isConsented(request)) return
  }
  throw new AppError({
    kind: 'invalid',
    reason: 'ReadOnly',
    resource: request.purpose,
    message: `Request blocked: Gatehouse sends only read requests, dry runs, and changes that you have confirmed. ${why}`,
  })
}

/** Streaming Pod subresources and their allowed query parameters. */
const channels: Readonly<Record<string, readonly string[]>> = {
  attach: ['container', 'stdin', 'stdout', 'stderr', 'tty'],
  exec: ['container', 'stdin', 'stdout', 'stderr', 'tty', 'command'],
  portforward: ['ports'],
}

/**
 * Allows only Pod exec, attach and port-forward. Rejects these too in a read-only context, because the remote
 * process could change anything.
 * @throws AppError `invalid`
 */
export function refuseChannels({ path, query, purpose }: ChannelRequest, isProtected: boolean): void {
  if (isProtected) throw protectedContext(purpose)
  const segments = segmentsOf(path)
  const [root, version, namespaces, , pods, , subresource = ''] = segments ?? []
  const isPod = [root, version, namespaces, pods].join(' ') === 'api v1 namespaces pods'
  const names = Object.hasOwn(channels, subresource) ? channels[subresource] : undefined
  if (segments?.length === 7 && isPod && names !== undefined && query.every(([name]) => names.includes(name)))
    return
  throw new AppError({
    kind: 'invalid',
    reason: 'ReadOnly',
    resource: purpose,
    message: 'Request blocked: streaming connections are allowed only to Pods.',
  })
}

export function protectedContext(purpose: string): AppError {
  return new AppError({
    kind: 'invalid',
    reason: 'ProtectedContext',
    resource: purpose,
    message: `Cannot ${purpose}: this context is read-only. Allow writes in Settings.`,
  })
}

/**
 * Users can approve resource writes and proxy requests. Streaming connections use `assertChannelAllowed`
 * instead.
 */
function isForConsent({ method, path, headers, body }: ApiRequest): boolean {
  if (headers !== undefined) return false
  // Proxy paths can end in a slash, and the API server redirects `proxy` to `proxy/`.
  const isFolder = path.endsWith('/')
  const segments = segmentsOf(isFolder ? path.slice(0, -1) : path)
  const place = segments && placeOf(segments)
  if (!place || isVerb(place)) return false
  const { name, subresource } = place
  const [first = ''] = subresource.split('/')
  if (Object.hasOwn(channels, first)) return false
  if (first === 'proxy') return isBodyless(method) ? body === undefined : writing.has(method)
  if (isFolder) return false
  switch (method) {
    case 'POST':
      return name === '' || subresource !== ''
    case 'PUT':
    case 'PATCH':
      return name !== '' && body !== undefined
    case 'DELETE':
      return true
    default:
      return false
  }
}

const writing = new Set<Method>(['POST', 'PUT', 'PATCH', 'DELETE'])

function isBodyless(method: Method): boolean {
  return method === 'GET' || method === 'HEAD' || method === 'OPTIONS'
}

function whyRefused(request: ApiRequest): string | null {
  const { method, path, headers = {} } = request
  const strange = Object.keys(headers).find(name => !headerNames.test(name))
  if (strange !== undefined) return `The header ${strange} is not allowed.`
  if (method === 'GET') {
    if (request.body !== undefined) return 'A read request cannot have a body.'
    if (isHistoryRead(request)) return null
    return isConnection(path) ? 'This path is a proxy or streaming endpoint.' : null
  }
  if (isBodyless(method)) return `${method} is supported only on proxy paths.`
  if (method === 'POST' && isReview(path)) return null
  const segments = segmentsOf(path)
  if (segments === null) return 'The path is ambiguous.'
  const place = placeOf(segments)
  if (place === null || isVerb(place)) return 'The path is not an API resource.'
  return whyNoDryRun(request, place)
}

function whyNoDryRun(request: ApiRequest, place: ResourcePlace): string | null {
  const { method, query = {} } = request
  if (query.dryRun !== 'All') return 'This request is not a dry run.'
  if (!takesDryRun(method, place)) return noDryRunText(place)
  switch (method) {
    case 'POST':
      return (place.name === '') === (place.subresource === '') ? null : 'This path does not accept POST.'
    case 'PUT':
    case 'PATCH':
      return place.name === '' ? `${method} requires an object name.` : null
    case 'DELETE':
      // Another content type could decode the same bytes differently.
      return isDryRunDeletion(request.body) && (request.contentType ?? json) === json
        ? null
        : 'A DELETE dry run must also set dryRun in the request body. The API server ignores query parameters when a DELETE has a body.'
    default:
      return `The Kubernetes API does not support the method ${String(method)}.`
  }
}

const json = 'application/json'

/** Explains why a dry run is not sent to the subresource. */
export function noDryRunText({ group, resource, subresource }: Omit<ResourcePlace, 'name'>): string {
  if (group === '' && resource === 'serviceaccounts' && subresource === 'token')
    return 'The API server issues a real token even in a dry run.'
  return `The API server may ignore dryRun for ${resource}/${subresource}.`
}
