import type { ApiAction, ApiMethod, ApiParameter } from '#shared/ipc/index.ts'
import { type Fields, fieldsOf, listOf, stringOf } from '#shared/kube/index.ts'

type ParameterType = ApiParameter['type']

/**
 * Standard parameters, for resources without an OpenAPI document. Source: kubernetes 1.36, apimachinery,
 * pkg/apis/meta/v1/types.go.
 */
const standardParameters: Readonly<Record<string, readonly [ParameterType, string]>> = {
  pretty: ['string', 'Pretty-print the response. Defaults to true for browsers and curl.'],
  dryRun: ['string', 'Set to All to process the request without persisting it.'],
  fieldManager: [
    'string',
    'Name of the field manager, up to 128 printable characters. Required for server-side apply.',
  ],
  fieldValidation: [
    'string',
    'How to handle unknown or duplicate fields. Ignore drops them. Warn (default) drops them with a warning. Strict rejects the request.',
  ],
  force: ['boolean', 'Take ownership of conflicting fields. Only valid for server-side apply.'],
  gracePeriodSeconds: [
    'integer',
    'Seconds to wait before deleting the object. 0 deletes immediately. The default depends on the kind.',
  ],
  propagationPolicy: [
    'string',
    'How to handle dependents. Orphan keeps them. Background deletes them after the owner. Foreground deletes them before the owner.',
  ],
  orphanDependents: ['boolean', 'Orphan the dependents. Deprecated: use propagationPolicy.'],
  ignoreStoreReadErrorWithClusterBreakingPotential: [
    'boolean',
    'Force-delete a corrupt object, ignoring finalizers and preconditions. This can break the cluster.',
  ],
  limit: [
    'integer',
    'Maximum number of objects to return. The response includes a continue token for the next page.',
  ],
  continue: ['string', 'Continue token from a previous response, used to get the next page.'],
  labelSelector: ['string', 'Filter by labels, such as app=web,tier!=cache.'],
  fieldSelector: ['string', 'Filter by fields, such as status.phase=Running.'],
  shardSelector: [
    'string',
    "Filter by shard, such as shardRange(object.metadata.uid, '0x0', '0x8000000000000000'). Alpha.",
  ],
  resourceVersion: [
    'string',
    'resourceVersion to read or to start watching from. Leave empty for the most recent version, or use 0 for any version.',
  ],
  resourceVersionMatch: ['string', 'How a list request matches resourceVersion: Exact or NotOlderThan.'],
  sendInitialEvents: [
    'boolean',
    'Start the watch with events for existing objects, followed by a bookmark. Requires resourceVersionMatch=NotOlderThan.',
  ],
  allowWatchBookmarks: ['boolean', 'Request periodic BOOKMARK events with the current resource version.'],
  timeoutSeconds: ['integer', 'Timeout for the request in seconds, regardless of activity.'],
  watch: ['boolean', 'Stream changes instead of returning a single response.'],
}

const allowedValues: Readonly<Record<string, readonly string[]>> = {
  dryRun: ['All'],
  fieldValidation: ['Strict', 'Warn', 'Ignore'],
  propagationPolicy: ['Background', 'Foreground', 'Orphan'],
  resourceVersionMatch: ['Exact', 'NotOlderThan'],
}

const listParams = [
  'labelSelector',
  'fieldSelector',
  'limit',
  'continue',
  'resourceVersion',
  'resourceVersionMatch',
]
const watchParams = ['allowWatchBookmarks', 'sendInitialEvents', 'shardSelector', 'timeoutSeconds']
const writeParams = ['dryRun', 'fieldManager', 'fieldValidation']
export const deleteParams = [
  'dryRun',
  'gracePeriodSeconds',
  'propagationPolicy',
  'orphanDependents',
  'ignoreStoreReadErrorWithClusterBreakingPotential',
]

/** `pretty` applies to all of these actions and is added separately. */
const paramsByAction: Readonly<Partial<Record<ApiAction, readonly string[]>>> = {
  list: [...listParams, ...watchParams, 'watch'],
  watch: [...listParams, ...watchParams, 'watch'],
  create: writeParams,
  replace: writeParams,
  patch: [...writeParams, 'force'],
  delete: deleteParams,
  deletecollection: [...deleteParams, ...listParams, 'sendInitialEvents', 'shardSelector', 'timeoutSeconds'],
}

export function getStandardParameters(action: ApiAction): readonly ApiParameter[] {
  const names = action === 'connect' || action === 'read' ? [] : ['pretty', ...(paramsByAction[action] ?? [])]
  return names.map(name => {
    const [type, documentation] = standardParameters[name] ?? ['string', '']
    return createParameter({ name, in: 'query', type, documentation })
  })
}

/** Returns a parameter for each `{placeholder}` in a path template. */
export function pathParameters(path: string): readonly ApiParameter[] {
  return [...path.matchAll(/\{([^}]+)\}/g)].map(([, name = '']) => {
    const documentation = describePathParameter(name)
    return createParameter({ name, in: 'path', type: 'string', documentation, isRequired: true })
  })
}

function describePathParameter(name: string): string {
  if (name === 'namespace') return 'Namespace of the object.'
  return name === 'name' ? 'Name of the object.' : 'Remainder of the URL path.'
}

/** The first parameter with a given name wins, so operation parameters override path item parameters. */
export function readParameters(path: string, parameterLists: readonly unknown[]): readonly ApiParameter[] {
  const parameters = new Map<string, ApiParameter>()
  for (const value of parameterLists.flatMap(listOf)) {
    const fields = fieldsOf(value)
    const location = fields.in === 'path' ? 'path' : fields.in === 'query' ? 'query' : null
    const name = stringOf(fields.name)
    if (location === null || name === '' || parameters.has(`${location} ${name}`)) continue
    // Proxy operations declare `path` in both the path and the query. Keep only one.
    if ((location === 'path') !== path.includes(`{${name}}`)) continue
    parameters.set(`${location} ${name}`, parseParameter(fields, name, location))
  }
  for (const parameter of pathParameters(path)) {
    if (!parameters.has(`path ${parameter.name}`)) parameters.set(`path ${parameter.name}`, parameter)
  }
  // Path parameters come first, in the order of the path.
  const position = ({ name, in: location }: ApiParameter): number =>
    location === 'path' ? path.indexOf(`{${name}}`) : path.length
  return [...parameters.values()].sort((a, b) => position(a) - position(b))
}

function parseParameter(fields: Fields, name: string, location: 'path' | 'query'): ApiParameter {
  const schema = fieldsOf(fields.schema)
  const type = schema.type === 'integer' || schema.type === 'boolean' ? schema.type : 'string'
  const documentation =
    stringOf(fields.description) ||
    standardParameters[name]?.[1] ||
    (location === 'path' ? describePathParameter(name) : '')
  return createParameter({ name, in: location, type, documentation, isRequired: fields.required === true })
}

function createParameter(
  fields: Pick<ApiParameter, 'name' | 'in' | 'type' | 'documentation'> & { readonly isRequired?: boolean },
): ApiParameter {
  const { name, type } = fields
  return {
    isRequired: false,
    ...fields,
    // exec takes one `command` parameter per argument, although OpenAPI declares a single string.
    isRepeated: name === 'command' || name === 'ports',
    choices:
      type === 'boolean' ? ['true', 'false'] : fields.in === 'query' ? (allowedValues[name] ?? []) : [],
  }
}

export function takesBody(method: ApiMethod): boolean {
  return method === 'POST' || method === 'PUT' || method === 'PATCH' || method === 'DELETE'
}
