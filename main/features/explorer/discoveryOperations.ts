import type { ApiAction, ApiMethod, ApiOperation } from '#shared/ipc/index.ts'
import type { GroupVersion, ResourceInfo } from '#shared/kube/index.ts'
import { getDefaultAcceptTypes, httpMethods, parsePathTemplate } from './operations.ts'
import { getStandardParameters, pathParameters } from './parameters.ts'

const patchTypes = [
  'application/merge-patch+json',
  'application/apply-patch+yaml',
  'application/strategic-merge-patch+json',
  'application/json-patch+json',
]

const verbs: readonly (readonly [verb: string, ApiMethod, ApiAction, isCollection: boolean])[] = [
  ['list', 'GET', 'list', true],
  ['create', 'POST', 'create', true],
  ['deletecollection', 'DELETE', 'deletecollection', true],
  ['get', 'GET', 'get', false],
  ['update', 'PUT', 'replace', false],
  ['patch', 'PATCH', 'patch', false],
  ['delete', 'DELETE', 'delete', false],
]

const connectSubresources = new Set(['attach', 'exec', 'portforward', 'proxy'])

/** Derives a resource's operations from discovery, with the standard parameters from the API reference. */
export function getDiscoveredOperations(info: ResourceInfo): readonly ApiOperation[] {
  const root = getApiRoot(info)
  const collectionPath = info.namespaced
    ? `${root}/namespaces/{namespace}/${info.resource}`
    : `${root}/${info.resource}`
  const objectPath = `${collectionPath}/{name}`
  const operations = verbs.flatMap(([verb, method, action, isCollection]) => {
    if (!info.verbs.includes(verb)) return []
    const path = isCollection ? collectionPath : objectPath
    const allNamespacesPath = verb === 'list' && info.namespaced ? [`${root}/${info.resource}`] : []
    return [path, ...allNamespacesPath].map(template =>
      createOperation(info, template, method, action, '', info.kind),
    )
  })
  return [
    ...operations,
    ...info.subresources.flatMap(entry => getSubresourceOperations(info, objectPath, entry)),
  ]
}

function getSubresourceOperations(
  info: ResourceInfo,
  objectPath: string,
  { name, kind, verbs: supportedVerbs }: ResourceInfo['subresources'][number],
): readonly ApiOperation[] {
  const path = `${objectPath}/${name}`
  if (name === 'proxy')
    return [path, `${path}/{path}`].flatMap(template =>
      httpMethods.map(method => createOperation(info, template, method, 'connect', name, kind)),
    )
  if (connectSubresources.has(name))
    return (['GET', 'POST'] as const).map(method =>
      createOperation(info, path, method, 'connect', name, kind),
    )
  return verbs.flatMap(([verb, method, action]) =>
    supportedVerbs.includes(verb) ? [createOperation(info, path, method, action, name, kind)] : [],
  )
}

function createOperation(
  { group, version, resource }: ResourceInfo,
  path: string,
  method: ApiMethod,
  action: ApiAction,
  subresource: string,
  kind: string,
): ApiOperation {
  const sendsObject = action === 'create' || action === 'replace'
  let contentTypes = ['application/yaml', 'application/json']
  if (action === 'patch') contentTypes = patchTypes
  else if (action === 'connect') contentTypes = ['text/plain', 'application/json']
  else if (method === 'DELETE') contentTypes = ['application/json']
  const body = sendsObject
    ? { contentTypes, isRequired: true, group: '', version: '', kind }
    : method !== 'GET' && method !== 'HEAD' && method !== 'OPTIONS'
      ? { contentTypes, isRequired: action === 'patch', group: '', version: '', kind: '' }
      : null
  return {
    id: `${method} ${path}`,
    ...{ method, path, action, group, version, resource, subresource, kind },
    documentation: '',
    parameters: [...pathParameters(path), ...getStandardParameters(action)],
    body,
    accepts: getDefaultAcceptTypes(action, subresource),
    isDeprecated: false,
  }
}

/** Well-known non-resource paths that OpenAPI documents may omit. */
const nonResourcePaths: Readonly<Record<string, string>> = {
  '/': 'Lists the paths that the API server serves.',
  '/api': 'Lists the versions of the core API group.',
  '/apis': 'Lists API groups and their versions.',
  '/healthz': 'API server health check. Deprecated: use /livez or /readyz.',
  '/livez': 'API server liveness check. Set verbose to list each check.',
  '/readyz': 'API server readiness check. Set verbose to list each check.',
  '/metrics': 'API server metrics in Prometheus text format.',
  '/version': 'API server version.',
  '/openapi/v2': 'OpenAPI v2 document for the whole API.',
  '/openapi/v3': 'Index of OpenAPI v3 documents, one per group version.',
  '/.well-known/openid-configuration': 'OIDC discovery document for the ServiceAccount token issuer.',
  '/openid/v1/jwks': 'Public keys for verifying ServiceAccount tokens.',
  '/logs/': 'Lists log files on the API server host, if enabled.',
  '/logs/{logpath}': 'Returns a log file from the API server host, if enabled.',
}

const healthCheckPattern = /^\/(?:healthz|livez|readyz)(?:\/|$)/

/** @param serverPaths the paths that the server lists at `/` */
export function getNonResourceOperations(serverPaths: readonly string[]): readonly ApiOperation[] {
  const validPaths = serverPaths.filter(path => /^\/[\w./-]*$/.test(path))
  const paths = new Set([...Object.keys(nonResourcePaths), ...validPaths])
  return [...paths].map(path => ({
    id: `GET ${path}`,
    method: 'GET',
    path,
    action: 'read',
    ...parsePathTemplate(path),
    ...{ resource: '', subresource: '', kind: '' },
    documentation: nonResourcePaths[path] ?? '',
    parameters: [...pathParameters(path), ...(healthCheckPattern.test(path) ? healthCheckParameters : [])],
    body: null,
    accepts: isPlainTextPath(path) ? ['text/plain', '*/*'] : ['application/json', '*/*'],
    isDeprecated: false,
  }))
}

/** These endpoints serve plain text. Their JSON form, if any, needs a specific media type. */
function isPlainTextPath(path: string): boolean {
  return /^\/(?:statusz|flagz|metrics|healthz|livez|readyz|logs|debug)(?:\/|$)/.test(path)
}

function getApiRoot({ group, version }: GroupVersion): string {
  return group === '' ? `/api/${version}` : `/apis/${group}/${version}`
}

const baseParameter = { in: 'query', type: 'string', isRequired: false, isRepeated: false } as const
const healthCheckParameters: ApiOperation['parameters'] = [
  { name: 'verbose', ...baseParameter, choices: ['true'], documentation: 'Show the result of each check.' },
  {
    name: 'exclude',
    ...baseParameter,
    isRepeated: true,
    choices: [],
    documentation: 'Name of a check to skip.',
  },
]
