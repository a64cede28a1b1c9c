import { parseApiPath } from '#shared/kube/index.ts'
import { redactText } from './redact.ts'

export interface RequestTarget {
  readonly method: string
  /** Absolute path, each segment encoded once. */
  readonly path: string
  readonly query: Readonly<Record<string, string | number | boolean | undefined>>
}

const writeVerbs: ReadonlyMap<string, string> = new Map([
  ['POST', 'create'],
  ['PUT', 'update'],
  ['PATCH', 'patch'],
  ['DELETE', 'delete'],
])

/** A label for grouping requests, such as `list pods`. Non-resource requests use the method and path. */
export function describeOperation({ method, path, query }: RequestTarget): string {
  const parts = parseApiPath(path.split('/').filter(Boolean))
  if (parts === null) return `${method} ${path.startsWith('/openapi') ? '/openapi' : path}`
  const { group, resource, name } = parts
  const [subresource = ''] = parts.subresource.split('/')
  const readVerb = query.watch !== undefined ? 'watch' : name === '' ? 'list' : 'get'
  const qualifiedResource = `${resource}${group === '' ? '' : `.${group}`}${subresource === '' ? '' : `/${subresource}`}`
  return `${writeVerbs.get(method) ?? readVerb} ${qualifiedResource}`
}

/** Formats a path and query for display, hiding continue tokens and credentials. */
export function formatRequestPath(path: string, query: RequestTarget['query']): string {
  const parameters = Object.entries(query).flatMap(([name, value]) =>
    value === undefined || value === '' ? [] : [`${name}=${name === 'continue' ? '…' : String(value)}`],
  )
  return redactText(parameters.length === 0 ? path : `${path}?${parameters.join('&')}`).slice(0, 600)
}
