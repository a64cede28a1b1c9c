import type { ApiClient } from '#main/cluster/api/index.ts'
import { supportsDryRun } from '#main/cluster/session/index.ts'
import type { PlannedRequest, PlanRequest } from '#main/features/writes/types.ts'
import type { Consequence } from '#shared/ipc/index.ts'
import { parseManifest } from '#shared/manifest/parse.ts'
import { type BuiltRequest, formatQuery, pathValues } from './request.ts'

/** Wraps a mutating request in a single-step write plan. */
export function toPlanRequest(request: BuiltRequest, api: ApiClient): PlanRequest {
  const { operation, path, query, body, contentType } = request
  const title = `${operation.method} ${path}`
  const target = resolveTarget(request, api)
  const isConnect = operation.action === 'connect'
  const plannedRequest: PlannedRequest = {
    ref: target.ref,
    kind: target.kind,
    title,
    method: operation.method as PlannedRequest['method'],
    path,
    query: Object.fromEntries(query),
    ...(body === null ? {} : { body, contentType, ...parseYamlBody(body, contentType) }),
    ...(isConnect ? { accept: request.accept } : {}),
    dryRun: !isConnect && canDryRun(request) ? 'query' : 'none',
    keepResponse: true,
    isAlwaysSent: true,
    undo: target.ref === null ? 'none' : 'default',
    ...(target.ref === null && { noUndoReason: 'Undo is available only for changes to a single object.' }),
  }
  const text = target.ref?.name ?? operation.resource
  return {
    title: `${title}${formatQuery(query)}`.slice(0, 200),
    requests: [plannedRequest],
    consequences: getConsequences(request),
    ...(isBulkDelete(request) && { confirmation: { text, reason: 'This request can delete many objects.' } }),
  }
}

/** Parses a YAML body into the object that the user intends to write. */
function parseYamlBody(
  body: string | Uint8Array,
  contentType: string,
): { readonly requestedObject?: unknown } {
  if (typeof body !== 'string' || !contentType.includes('yaml')) return {}
  const [document] = parseManifest(body).documents
  return document?.object ? { requestedObject: document.object } : {}
}

function canDryRun({ operation }: BuiltRequest): boolean {
  const { group, resource, subresource, method } = operation
  if (resource === '') return false
  return supportsDryRun(method as PlannedRequest['method'], { group, resource, subresource })
}

/** Identifies the target object from the request path. `ref` is null if there is no single target. */
function resolveTarget(request: BuiltRequest, api: ApiClient): Pick<PlannedRequest, 'ref' | 'kind'> {
  const { operation } = request
  const { group, version, resource } = operation
  const info = resource === '' ? null : api.find({ group, version, resource })
  const { namespace = '', name = '' } = pathValues(request)
  // A POST may create an object with a generated name, and a CONNECT does not modify its target.
  const isSingleObject =
    info !== null && name !== '' && operation.action !== 'connect' && operation.method !== 'POST'
  const ref = isSingleObject ? { resource: { group, version, resource }, namespace, name } : null
  return { ref, kind: info?.kind ?? operation.kind }
}

function isBulkDelete({ operation: { action, resource } }: BuiltRequest): boolean {
  const isCascading = resource === 'namespaces' || resource === 'customresourcedefinitions'
  return action === 'deletecollection' || (action === 'delete' && isCascading)
}

function getConsequences(request: BuiltRequest): readonly Consequence[] {
  const { operation } = request
  const singleConsequence = (severity: Consequence['severity'], text: string): readonly Consequence[] => [
    { severity, text, refs: [], total: 0 },
  ]
  if (operation.action === 'connect')
    return singleConsequence(
      'warning',
      `The API server forwards this request to the target of ${operation.resource}/${operation.subresource}. Its effect cannot be previewed.`,
    )
  if (operation.action === 'deletecollection')
    return singleConsequence(
      'danger',
      `Every ${operation.kind || operation.resource} that matches the selectors will be deleted. If no selector is set, all of them will be deleted.`,
    )
  if (!isBulkDelete(request)) return []
  const text = `Deleting this ${operation.kind} also deletes all objects that belong to it.`
  return singleConsequence('danger', text)
}
