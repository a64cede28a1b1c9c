import type { ApiAction, ApiMethod, ApiOperation } from '#shared/ipc/index.ts'
import { type Fields, fieldsOf, stringOf } from '#shared/kube/index.ts'
import { getStandardParameters, readParameters, takesBody } from './parameters.ts'

export const httpMethods: readonly ApiMethod[] = ['GET', 'HEAD', 'OPTIONS', 'POST', 'PUT', 'PATCH', 'DELETE']

const actions: Readonly<Record<string, ApiAction>> = {
  get: 'get',
  list: 'list',
  watch: 'watch',
  watchlist: 'watch',
  post: 'create',
  put: 'replace',
  patch: 'patch',
  delete: 'delete',
  deletecollection: 'deletecollection',
  connect: 'connect',
}

const jsonType = 'application/json'
const protobufType = 'application/vnd.kubernetes.protobuf'
const tableType = 'application/json;as=Table;v=v1;g=meta.k8s.io'
const metadataMediaType = (kind: string): string => `application/json;as=${kind};v=v1;g=meta.k8s.io`

/** Parses the operations in an OpenAPI v3 document. Identical parameters share one object. */
export function parseOperations(document: unknown): readonly ApiOperation[] {
  const { paths, components } = fieldsOf(document)
  const schemas = fieldsOf(fieldsOf(components).schemas)
  const interned = new Map<string, ApiOperation['parameters'][number]>()
  return Object.entries(fieldsOf(paths)).flatMap(([path, item]) => {
    const pathItem = fieldsOf(item)
    return httpMethods.flatMap(method => {
      const key = method.toLowerCase()
      if (!Object.hasOwn(pathItem, key)) return []
      const operation = parseOperation(method, path, fieldsOf(pathItem[key]), pathItem.parameters, schemas)
      return { ...operation, parameters: operation.parameters.map(parameter => intern(interned, parameter)) }
    })
  })
}

function intern<T>(cache: Map<string, T>, value: T): T {
  const key = JSON.stringify(value)
  const existing = cache.get(key)
  if (existing === undefined) cache.set(key, value)
  return existing ?? value
}

function parseOperation(
  method: ApiMethod,
  path: string,
  definition: Fields,
  sharedParameters: unknown,
  schemas: Fields,
): ApiOperation {
  const target = parsePathTemplate(path)
  const action = actions[stringOf(definition['x-kubernetes-action'])] ?? 'read'
  const gvk = fieldsOf(definition['x-kubernetes-group-version-kind'])
  const responseTypes = Object.keys(fieldsOf(fieldsOf(fieldsOf(definition.responses)['200']).content))
  const documentation = stringOf(definition.description)
  const parameters = readParameters(path, [definition.parameters, sharedParameters])
  // If the document declares no query parameters, add the standard ones that every server accepts.
  const hasQuery = parameters.some(parameter => parameter.in === 'query')
  return {
    id: `${method} ${path}`,
    ...{ method, path, action, documentation },
    ...target,
    kind: stringOf(gvk.kind),
    parameters: hasQuery ? parameters : [...parameters, ...getStandardParameters(action)],
    body: parseRequestBody(method, action, fieldsOf(definition.requestBody), schemas, responseTypes),
    accepts: getAcceptTypes(action, target.subresource, responseTypes),
    isDeprecated: definition.deprecated === true || /\bdeprecated:/i.test(documentation),
  }
}

/** Follows apiserver, pkg/endpoints/request/requestinfo.go. */
export function parsePathTemplate(
  path: string,
): Pick<ApiOperation, 'group' | 'version' | 'resource' | 'subresource'> {
  const [root = '', ...rest] = path.split('/').filter(segment => segment !== '')
  const isResource = (root === 'api' && rest.length >= 1) || (root === 'apis' && rest.length >= 2)
  if (!isResource)
    return { group: root === 'apis' ? (rest[0] ?? '') : '', version: '', resource: '', subresource: '' }
  const [group = '', version = '', ...afterVersion] = root === 'api' ? ['', ...rest] : rest
  const afterWatch = afterVersion[0] === 'watch' ? afterVersion.slice(1) : afterVersion
  const resourceSegments =
    afterWatch[0] === 'namespaces' && afterWatch[1] === '{namespace}' ? afterWatch.slice(2) : afterWatch
  const [resource = '', , subresource = ''] = resourceSegments
  return { group, version, resource, subresource }
}

function parseRequestBody(
  method: ApiMethod,
  action: ApiAction,
  definition: Fields,
  schemas: Fields,
  responseTypes: readonly string[],
): ApiOperation['body'] {
  const content = fieldsOf(definition.content)
  const declaredTypes = Object.keys(content)
  const acceptsAnyType = declaredTypes.length === 0 || declaredTypes.includes('*/*')
  if (!takesBody(method) || (declaredTypes.length === 0 && action !== 'connect')) return null
  if (action === 'connect')
    return { contentTypes: ['text/plain', jsonType], isRequired: false, group: '', version: '', kind: '' }
  const [firstType = ''] = declaredTypes
  const schemaRef = stringOf(fieldsOf(fieldsOf(content[firstType]).schema).$ref)
  const schemaKey = schemaRef.split('/').at(-1) ?? ''
  const gvks = fieldsOf(schemas[schemaKey])['x-kubernetes-group-version-kind']
  const gvk = fieldsOf(Array.isArray(gvks) && gvks.length === 1 ? gvks[0] : {})
  const schemaName = schemaKey.split('.').at(-1) ?? ''
  const contentTypes = acceptsAnyType ? getRequestTypes(responseTypes) : sortPatchTypes(declaredTypes)
  return {
    // DELETE bodies are JSON only, because they are inspected before sending.
    contentTypes: method === 'DELETE' ? [jsonType] : contentTypes,
    isRequired: definition.required === true && method !== 'DELETE',
    group: stringOf(gvk.group),
    version: stringOf(gvk.version),
    kind: stringOf(gvk.kind) || (method === 'PATCH' ? '' : schemaName),
  }
}

/** A server accepts requests in the same media types that it responds with. */
function getRequestTypes(responseTypes: readonly string[]): readonly string[] {
  const textTypes = ['application/yaml', jsonType]
  return [...textTypes, ...responseTypes.filter(type => !type.includes(';') && !textTypes.includes(type))]
}

function sortPatchTypes(types: readonly string[]): readonly string[] {
  const order = ['merge', 'apply', 'strategic', 'json-patch']
  const rank = (type: string): number => (order.findIndex(word => type.includes(word)) + 5) % 5 // Others last.
  return [...types].sort((a, b) => rank(a) - rank(b))
}

function getAcceptTypes(
  action: ApiAction,
  subresource: string,
  responseTypes: readonly string[],
): readonly string[] {
  const mediaTypes = responseTypes.filter(type => !type.includes(';stream='))
  if (action === 'connect') return ['*/*']
  // The log endpoint rejects `Accept: text/plain`, but returns text for the wildcard type.
  if (subresource === 'log') return ['*/*']
  const preferredTypes = mediaTypes.includes(jsonType) ? [jsonType] : []
  const otherTypes = mediaTypes.filter(type => type !== jsonType)
  if (subresource !== '' || !['get', 'list', 'watch'].includes(action))
    return mediaTypes.length === 0 ? ['*/*'] : [...preferredTypes, ...otherTypes]
  const metadataKind = action === 'list' ? 'PartialObjectMetadataList' : 'PartialObjectMetadata'
  return [...preferredTypes, tableType, metadataMediaType(metadataKind), ...otherTypes]
}

/** Media types for a resource that is known only from discovery. */
export function getDefaultAcceptTypes(action: ApiAction, subresource: string): readonly string[] {
  return getAcceptTypes(action, subresource, [jsonType, 'application/yaml'])
}

export function isBinaryMediaType(type: string): boolean {
  return type.startsWith(protobufType) || /\bcbor\b/.test(type)
}
