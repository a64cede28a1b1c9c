import { redactText } from './redact.ts'

export interface RequestTarget {
  readonly method: string
  /** Absolute path, each segment encoded once. */
  readonly path: string
  readonly query: Readonly<Record<string, string | number | boolean | undefined>>
}

export interface ApiPath {
  readonly group: string
  readonly resource: string
  readonly namespace: string
  readonly name: string
  readonly subresource: string
}

/** Null for paths outside `/api` and `/apis`, and for discovery. */
export function parseApiPath(path: string): ApiPath | null {
  const [root, ...rest] = path.split('/').filter(segment => segment !== '')
  if (root !== 'api' && root !== 'apis') return null
  const group = root === 'apis' ? (rest.shift() ?? '') : ''
  rest.shift() // Skip the version.
  // `/namespaces/x` and its status and finalize subresources refer to the Namespace object itself.
  const isNamespaced =
    rest[0] === 'namespaces' && rest.length >= 3 && rest[2] !== 'status' && rest[2] !== 'finalize'
  const namespace = isNamespaced ? (rest[1] ?? '') : ''
  const [resource = '', name = '', subresource = ''] = isNamespaced ? rest.slice(2) : rest
  return resource === '' ? null : { group, resource, namespace, name, subresource }
}

const writeVerbs: ReadonlyMap<string, string> = new Map([
  ['POST', 'create'],
  ['PUT', 'update'],
  ['PATCH', 'patch'],
  ['DELETE', 'delete'],
])

/** A label for grouping requests, such as `list pods`. Non-resource requests use the method and path. */
export function describeOperation({ method, path, query }: RequestTarget): string {
  const parts = parseApiPath(path)
  if (parts === null) return `${method} ${path.startsWith('/openapi') ? '/openapi' : path}`
  const { group, resource, name, subresource } = parts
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
