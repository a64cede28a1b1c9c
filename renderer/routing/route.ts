import type { ContextId } from '#shared/kube/index.ts'

/** Converts between URL fragments and the addresses (view ID and parameters) of one view. */
export interface Route<A extends { readonly view: string }> {
  readonly view: string
  /** The path segment that selects the view. */
  readonly path: string
  /** Null if the path belongs to another view or is malformed. */
  parse(segments: readonly string[], query: URLSearchParams): A | null
  format(address: A): string
  /** Addresses with the same identity share a tab. */
  identity(address: A): string
}

interface RouteOptions<Params> {
  /** The path segment after the context. Defaults to the view's ID. */
  readonly path?: string
  /** The maximum number of path segments after `path`. Defaults to 0. */
  readonly maxSegments?: number
  parse?(query: URLSearchParams, segments: readonly string[]): Params | null
  /** The rest of the fragment after `path`, including the query. */
  format?(params: Params): string
  /** Each distinct key opens its own tab. Without it, a view has one tab per context. */
  key?(params: Params): string
}

/** A route under `#/c/<context>/`. */
export function contextRoute<const View extends string, Params extends object = object>(
  view: View,
  { path = view, maxSegments = 0, parse, format, key }: RouteOptions<Params> = {},
): Route<{ readonly view: View; readonly context: ContextId } & Readonly<Params>> {
  return {
    view,
    path,
    parse([prefix, context = '', segment = '', ...rest], query) {
      if (prefix !== 'c' || context === '' || segment !== path || rest.length > maxSegments) return null
      const params = parse === undefined ? ({} as Params) : parse(query, rest)
      return params === null ? null : { view, context, ...params }
    },
    format: address => contextPath(address.context, path) + (format?.(address) ?? ''),
    identity: address => `${address.context} ${view}${key === undefined ? '' : ` ${key(address)}`}`,
  }
}

export function contextPath(context: ContextId, path: string): string {
  return `#/c/${encodeSegment(context)}${path === '' ? '' : `/${path}`}`
}

/** Encodes a path segment. Dot segments are escaped so that URL parsers do not resolve them. */
export function encodeSegment(segment: string): string {
  return /^\.+$/.test(segment) ? segment.replaceAll('.', '%2E') : encodeURIComponent(segment.toWellFormed())
}
