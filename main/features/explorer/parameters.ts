import type { ApiAction, ApiMethod, ApiParameter } from '#shared/ipc/index.ts'
import { type Fields, fieldsOf, listOf, stringOf } from '#shared/kube/index.ts'

type Type = ApiParameter['type']

/**
 * Standard parameters, for resources without an OpenAPI document. Source: kubernetes 1.36, apimachinery,
 * pkg/apis/meta/v1/types.go.
 */
const known: Readonly<Record<string, readonly [Type, string]>> = {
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

const choices: Readonly<Record<string, readonly string[]>> = {
  dryRun: ['All'],
  fieldValidation: ['Strict', 'Warn', 'Ignore'],
  propagationPolicy: ['Background', 'Foreground', 'Orphan'],
  resourceVersionMatch: ['Exact', 'NotOlderThan'],
}

const reading = [
  'labelSelector',
  'fieldSelector',
  'limit',
  'continue',
  'resourceVersion',
  'resourceVersionMatch',
]
const following = ['allowWatchBookmarks', 'sendInitialEvents', 'shardSelector', 'timeoutSeconds']
const writing = ['dryRun', 'fieldManager', 'fieldValidation']
export const deleting = [
  ...['dryRun', 'gracePeriodSeconds', 'propagationPolicy', 'orphanDependents'],
  'ignoreStoreReadErrorWithClusterBreakingPotential',
]

/** `pretty` applies to all of these actions and is added separately. */
const namesOf: Readonly<Partial<Record<ApiAction, readonly string[]>>> = {
  list: [...reading, ...following, 'watch'],
  watch: [...reading, ...following, 'watch'],
  create: writing,
  replace: writing,
  patch: [...writing, 'force'],
  delete: deleting,
  deletecollection: [...deleting, ...reading, 'sendInitialEvents', 'shardSelector', 'timeoutSeconds'],
}

export function knownParameters(action: ApiAction): readonly ApiParameter[] {
  const names = action === 'connect' || action === 'read' ? [] : ['pretty', ...(namesOf[action] ?? [])]
  return names.map(name => {
    const [type, documentation] = known[name] ?? ['string', '']
    return parameterOf({ name, in: 'query', type, documentation })
  })
}

/** Returns a parameter for each `{placeholder}` in a path template. */
export function pathParameters(path: string): readonly ApiParameter[] {
  return [...path.matchAll(/\{([^}]+)\}/g)].map(([, name = '']) =>
    parameterOf({ name, in: 'path', type: 'string', documentation: segmentText(name), isRequired: true }),
  )
}

function segmentText(name: string): string {
  if (name === 'namespace') return 'Namespace of the object.'
  return name === 'name' ? 'Name of the object.' : 'Remainder of the URL path.'
}

/** The first parameter with a given name wins, so operation parameters override path item parameters. */
export function readParameters(path: string, lists: readonly unknown[]): readonly ApiParameter[] {
  const found = new Map<string, ApiParameter>()
  for (const value of lists.flatMap(listOf)) {
    const fields = fieldsOf(value)
    const place = fields.in === 'path' ? 'path' : fields.in === 'query' ? 'query' : null
    const name = stringOf(fields.name)
    if (place === null || name === '' || found.has(`${place} ${name}`)) continue
    // Proxy operations declare `path` in both the path and the query. Keep only one.
    if ((place === 'path') !== path.includes(`{${name}}`)) continue
    found.set(`${place} ${name}`, declared(fields, name, place))
  }
  for (const parameter of pathParameters(path)) {
    if (!found.has(`path ${parameter.name}`)) found.set(`path ${parameter.name}`, parameter)
  }
  const inPath = (name: string): number => path.indexOf(`{${name}}`)
  return [...found.values()].sort((a, b) =>
    a.in === b.in ? (a.in === 'path' ? inPath(a.name) - inPath(b.name) : 0) : a.in === 'path' ? -1 : 1,
  )
}

function declared(fields: Fields, name: string, place: 'path' | 'query'): ApiParameter {
  const schema = fieldsOf(fields.schema)
  const type = schema.type === 'integer' || schema.type === 'boolean' ? schema.type : 'string'
  const documentation =
    stringOf(fields.description) || known[name]?.[1] || (place === 'path' ? segmentText(name) : '')
  return parameterOf({ name, in: place, type, documentation, isRequired: fields.required === true })
}

function parameterOf(
  given: Pick<ApiParameter, 'name' | 'in' | 'type' | 'documentation'> & { readonly isRequired?: boolean },
): ApiParameter {
  const { name, type } = given
  return {
    isRequired: false,
    ...given,
    // exec takes one `command` parameter per argument, although OpenAPI declares a single string.
    isRepeated: name === 'command' || name === 'ports',
    choices: type === 'boolean' ? ['true', 'false'] : given.in === 'query' ? (choices[name] ?? []) : [],
  }
}

export function takesBody(method: ApiMethod): boolean {
  return method === 'POST' || method === 'PUT' || method === 'PATCH' || method === 'DELETE'
}
