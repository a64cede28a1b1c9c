import { AppError } from '#shared/errors/index.ts'
import { type ApiPath, ownValue, parseApiPath } from '#shared/kube/index.ts'
import { hasLegacyVerb, isConnectPath, splitApiPath } from './apiPath.ts'
import { tryUseConsent } from './consent.ts'
import { isPrometheusRead, readOnlyProxyError } from './serviceProxy.ts'
import type { ApiRequest, ChannelRequest } from './types.ts'

/** Reviews are sent with POST but have no side effects. */
const reviewPaths = [
  /^\/apis\/authorization\.k8s\.io\/v1[a-z0-9]*\/(?:subjectaccess|selfsubjectaccess|selfsubjectrules)reviews$/,
  /^\/apis\/authorization\.k8s\.io\/v1[a-z0-9]*\/namespaces\/[a-z0-9-]+\/localsubjectaccessreviews$/,
  /^\/apis\/authentication\.k8s\.io\/v1[a-z0-9]*\/selfsubjectreviews$/,
]

type Method = ApiRequest['method']

/** These support dry runs on every resource. Custom resources have no other subresources. */
const commonSubresources: Readonly<Record<string, readonly Method[]>> = {
  scale: ['PUT', 'PATCH'],
  status: ['PUT', 'PATCH'],
}

/**
 * Other subresources that support dry runs, keyed by `group/resource/subresource`. Excludes
 * `serviceaccounts/token`, which always issues a token. Source: Kubernetes 1.36, pkg/registry.
 */
const dryRunSubresources: Readonly<Record<string, readonly Method[]>> = {
  '/namespaces/finalize': ['PUT'],
  '/pods/binding': ['POST'],
  '/pods/ephemeralcontainers': ['PUT', 'PATCH'],
  '/pods/eviction': ['POST'],
  '/pods/resize': ['PUT', 'PATCH'],
  'certificates.k8s.io/certificatesigningrequests/approval': ['PUT', 'PATCH'],
}

/** Allowed extra headers. None of them can change a request's method or format. */
const allowedHeaders = /^(?:if-none-match|impersonate-(?:user|group|uid|extra-.+))$/

/** The API server ignores the query of a DELETE that has a body, so the body must set dryRun. */
export const dryRunDeleteBody = buildDryRunDeleteBody({})

/** Builds a dry-run DELETE body. `options` cannot override `apiVersion`, `kind` or `dryRun`. */
export function buildDryRunDeleteBody(options: Readonly<Record<string, unknown>>): string {
  const { apiVersion: _version, kind: _kind, dryRun: _dryRun, ...others } = options
  return JSON.stringify({ apiVersion: 'v1', kind: 'DeleteOptions', dryRun: ['All'], ...others })
}

/** An allowlist, because servers can match field names case-insensitively. */
const allowedDeleteOptions = new Set([
  'gracePeriodSeconds',
  'ignoreStoreReadErrorWithClusterBreakingPotential',
  'orphanDependents',
  'preconditions',
  'propagationPolicy',
])

/** Whether the body is unambiguously a dry run: canonical JSON with no unknown or duplicate fields. */
function isDryRunDeletion(body: ApiRequest['body']): boolean {
  if (typeof body !== 'string') return false
  try {
    const value: unknown = JSON.parse(body)
    if (typeof value !== 'object' || value === null || Array.isArray(value)) return false
    const { apiVersion: _version, kind: _kind, dryRun: _dryRun, ...others } = value as Record<string, unknown>
    return (
      body === buildDryRunDeleteBody(others) &&
      Object.keys(others).every(name => allowedDeleteOptions.has(name))
    )
  } catch {
    return false
  }
}

/** Whether this is a user-approved request that the API server forwards to a backend. */
export function isProxiedRequest({ consent, path }: ApiRequest): boolean {
  return consent !== undefined && isConnectPath(path)
}

export function isReview(path: string): boolean {
  return reviewPaths.some(pattern => pattern.test(path))
}

export function supportsDryRun(
  method: Method,
  { group, resource, subresource }: Omit<ApiPath, 'namespace' | 'name'>,
): boolean {
  if (subresource === '') return true
  const key = `${group}/${resource}/${subresource}`
  const methods = ownValue(commonSubresources, subresource) ?? ownValue(dryRunSubresources, key)
  return methods?.includes(method) ?? false
}

/**
 * The write guard that every request passes through. Allows reads, reviews, dry runs on endpoints known to
 * support them, and user-approved writes if the context is not read-only.
 * @throws AppError `invalid`
 */
export function assertRequestAllowed(request: ApiRequest, isReadOnly = true): void {
  const reason = getBlockReason(request)
  // The context may have become read-only while the request waited for credentials.
  if (reason === null && isReadOnly && request.proxyTarget !== undefined)
    throw readOnlyProxyError(request.purpose)
  if (reason === null) return
  if (request.consent !== undefined && canBeApproved(request)) {
    if (isReadOnly) throw readOnlyContextError(request.purpose)
    if (tryUseConsent(request)) return
  }
  throw new AppError({
    kind: 'invalid',
    reason: 'ReadOnly',
    resource: request.purpose,
    message: `Request blocked: Gatehouse sends only read requests, dry runs, and changes that you have confirmed. ${reason}`,
  })
}

/** Streaming Pod subresources and their allowed query parameters. */
const streamingParams: Readonly<Record<string, readonly string[]>> = {
  attach: ['container', 'stdin', 'stdout', 'stderr', 'tty'],
  exec: ['container', 'stdin', 'stdout', 'stderr', 'tty', 'command'],
  portforward: ['ports'],
}

/**
 * Allows only Pod exec, attach and port-forward. Rejects these too in a read-only context, because the remote
 * process could change anything.
 * @throws AppError `invalid`
 */
export function assertChannelAllowed({ path, query, purpose }: ChannelRequest, isReadOnly: boolean): void {
  if (isReadOnly) throw readOnlyContextError(purpose)
  const segments = splitApiPath(path)
  const [root, version, namespaces, , pods, , subresource = ''] = segments ?? []
  const isPod = [root, version, namespaces, pods].join(' ') === 'api v1 namespaces pods'
  const allowedParams = ownValue(streamingParams, subresource)
  const hasAllowedQuery = allowedParams !== undefined && query.every(([name]) => allowedParams.includes(name))
  if (segments?.length === 7 && isPod && hasAllowedQuery) return
  const message = 'Request blocked: streaming connections are allowed only to Pods.'
  throw new AppError({ kind: 'invalid', reason: 'ReadOnly', resource: purpose, message })
}

/** @param purpose the blocked action, as a verb phrase */
export function readOnlyContextError(purpose: string): AppError {
  const message = `Cannot ${purpose}: this context is read-only. Allow writes in Settings.`
  return new AppError({ kind: 'invalid', reason: 'ProtectedContext', resource: purpose, message })
}

/**
 * Users can approve resource writes and proxy requests. Streaming connections use `assertChannelAllowed`
 * instead.
 */
function canBeApproved({ method, path, headers, body }: ApiRequest): boolean {
  if (headers !== undefined) return false
  // Proxy paths can end in a slash, and the API server redirects `proxy` to `proxy/`.
  const hasTrailingSlash = path.endsWith('/')
  const segments = splitApiPath(hasTrailingSlash ? path.slice(0, -1) : path)
  const apiPath = segments && parseApiPath(segments)
  if (!apiPath || hasLegacyVerb(apiPath)) return false
  const { name, subresource } = apiPath
  const [subresourceName = ''] = subresource.split('/')
  if (Object.hasOwn(streamingParams, subresourceName)) return false
  if (subresourceName === 'proxy') return isBodyless(method) ? body === undefined : writeMethods.has(method)
  if (hasTrailingSlash) return false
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

const writeMethods = new Set<Method>(['POST', 'PUT', 'PATCH', 'DELETE'])

function isBodyless(method: Method): boolean {
  return method === 'GET' || method === 'HEAD' || method === 'OPTIONS'
}

function getBlockReason(request: ApiRequest): string | null {
  const { method, path, headers = {} } = request
  const badHeader = Object.keys(headers).find(name => !allowedHeaders.test(name))
  if (badHeader !== undefined) return `The header ${badHeader} is not allowed.`
  if (method === 'GET') {
    if (request.body !== undefined) return 'A read request cannot have a body.'
    if (isPrometheusRead(request)) return null
    return isConnectPath(path) ? 'This path is a proxy or streaming endpoint.' : null
  }
  if (isBodyless(method)) return `${method} is supported only on proxy paths.`
  if (method === 'POST' && isReview(path)) return null
  const segments = splitApiPath(path)
  if (segments === null) return 'The path is ambiguous.'
  const apiPath = parseApiPath(segments)
  if (apiPath === null || hasLegacyVerb(apiPath)) return 'The path is not an API resource.'
  return validateDryRun(request, apiPath)
}

function validateDryRun(request: ApiRequest, apiPath: ApiPath): string | null {
  const { method, query = {} } = request
  if (query.dryRun !== 'All') return 'This request is not a dry run.'
  if (!supportsDryRun(method, apiPath)) return explainNoDryRun(apiPath)
  switch (method) {
    case 'POST':
      return (apiPath.name === '') === (apiPath.subresource === '') ? null : 'This path does not accept POST.'
    case 'PUT':
    case 'PATCH':
      return apiPath.name === '' ? `${method} requires an object name.` : null
    case 'DELETE':
      // Another content type could decode the same bytes differently.
      return isDryRunDeletion(request.body) && (request.contentType ?? jsonType) === jsonType
        ? null
        : 'A DELETE dry run must also set dryRun in the request body. The API server ignores query parameters when a DELETE has a body.'
    default:
      return `The Kubernetes API does not support the method ${String(method)}.`
  }
}

const jsonType = 'application/json'

export function explainNoDryRun({
  group,
  resource,
  subresource,
}: Omit<ApiPath, 'namespace' | 'name'>): string {
  if (group === '' && resource === 'serviceaccounts' && subresource === 'token')
    return 'The API server issues a real token even in a dry run.'
  return `The API server may ignore dryRun for ${resource}/${subresource}.`
}
