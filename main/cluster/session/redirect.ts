import type { Dispatcher } from 'undici'
import { isConnectPath } from './apiPath.ts'
import type { ApiRequest } from './types.ts'

type Response = Pick<Dispatcher.ResponseData, 'statusCode' | 'headers'>

/** The limit of Go's HTTP client. */
export const maxRedirects = 10

/** Where a response redirects to, or null. */
export function getRedirectUrl({ statusCode, headers: { location } }: Response, from: string): URL | null {
  const isRedirect = [301, 302, 303, 307, 308].includes(statusCode)
  return isRedirect && typeof location === 'string' ? URL.parse(location, from) : null
}

/**
 * Returns the path and query of a redirect that is safe to follow, or null. The origin must not change, to
 * protect credentials. For a write, only the path prefix may change, so that it remains the request that was
 * approved.
 */
export function getSafeRedirect(request: ApiRequest, response: Response, from: string): string | null {
  const to = getRedirectUrl(response, from)
  if (to === null) return null
  const { origin, search } = new URL(from)
  if (to.origin !== origin || isConnectPath(request.path) || containsConnectPath(to.pathname)) return null
  const isSameRequest =
    response.statusCode >= 307 && to.pathname.endsWith(request.path) && to.search === search
  return request.method === 'GET' || isSameRequest ? to.pathname + to.search : null
}

/**
 * Detects exec, attach, port-forward and proxy paths. A gateway may add an unknown prefix, so the API path
 * could start at any slash.
 */
function containsConnectPath(path: string): boolean {
  return [...path.matchAll(/\//g)].some(({ index }) => isConnectPath(path.slice(index)))
}
