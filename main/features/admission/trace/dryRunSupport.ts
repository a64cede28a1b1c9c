import type { ApiClient } from '#main/cluster/api/index.ts'
import { type ApiRequest, explainNoDryRun, supportsDryRun } from '#main/cluster/session/index.ts'
import { AppError, isAppError } from '#shared/errors/index.ts'
import { at, fieldsOf, isMapping } from '#shared/kube/index.ts'

interface Target {
  readonly group: string
  readonly version: string
  readonly resource: string
  readonly subresource: string
}

/** API groups that the API server itself serves. They all honor `dryRun`. */
const builtInGroups = new Set([
  '',
  'admissionregistration.k8s.io',
  'apiextensions.k8s.io',
  'apiregistration.k8s.io',
  'apps',
  'authentication.k8s.io',
  'authorization.k8s.io',
  'autoscaling',
  'batch',
  'certificates.k8s.io',
  'coordination.k8s.io',
  'discovery.k8s.io',
  'events.k8s.io',
  'flowcontrol.apiserver.k8s.io',
  'internal.apiserver.k8s.io',
  'networking.k8s.io',
  'node.k8s.io',
  'policy',
  'rbac.authorization.k8s.io',
  'resource.k8s.io',
  'scheduling.k8s.io',
  'storage.k8s.io',
  'storagemigration.k8s.io',
])

/**
 * Checks that an endpoint honors `dryRun`. An aggregated API server may ignore the parameter and write.
 * A kind that is not built in must declare the parameter in OpenAPI, or be defined by a CRD.
 * @throws AppError `invalid` with reason `NoDryRun` if support cannot be confirmed
 */
export async function assertDryRunSupported(
  api: ApiClient,
  method: ApiRequest['method'],
  target: Target,
  signal: AbortSignal,
): Promise<void> {
  if (!supportsDryRun(method, target)) throw unsupportedDryRun(explainNoDryRun(target))
  if (builtInGroups.has(target.group)) return
  if (await declaresDryRun(api, method, target, signal)) return
  if (await isCustomResource(api, target, signal)) return
  throw unsupportedDryRun(
    `The dry run was not sent. ${target.group}/${target.version} does not declare dry-run support for ${target.resource}, so the request could make a real change.`,
  )
}

export function unsupportedDryRun(message: string): AppError {
  return new AppError({ kind: 'invalid', reason: 'NoDryRun', message })
}

/** Whether OpenAPI v3 declares the parameter for this exact operation. */
async function declaresDryRun(
  api: ApiClient,
  method: ApiRequest['method'],
  target: Target,
  signal: AbortSignal,
): Promise<boolean> {
  const { group, version, resource, subresource } = target
  const base = `/apis/${encodeURIComponent(group)}/${encodeURIComponent(version)}`
  const document = await readOrNull(
    api,
    `/openapi/v3${base}`,
    'check whether the API supports dry run',
    signal,
  )
  if (!isMapping(document) || !isMapping(document.paths)) return false
  const isCollection = method === 'POST' && subresource === ''
  const suffix = [isCollection ? '' : '/{name}', subresource === '' ? '' : `/${subresource}`].join('')
  const pathItems = ['', '/namespaces/{namespace}']
    .map(scope => at(document.paths, `/apis/${group}/${version}${scope}/${resource}${suffix}`))
    .filter(isMapping)
  return (
    pathItems.length > 0 &&
    pathItems.every(path =>
      [path.parameters, fieldsOf(at(path, method.toLowerCase())).parameters].some(parameters =>
        hasDryRun(parameters, document),
      ),
    )
  )
}

function hasDryRun(parameters: unknown, document: Readonly<Record<string, unknown>>): boolean {
  if (!Array.isArray(parameters)) return false
  return parameters.some(item => {
    const fields = fieldsOf(item)
    const reference = /^#\/components\/parameters\/([^/]+)$/.exec(String(fields.$ref ?? ''))?.[1]
    const { name, in: location } =
      reference === undefined ? fields : fieldsOf(at(fieldsOf(document.components).parameters, reference))
    return name === 'dryRun' && location === 'query'
  })
}

/** Whether a CRD defines the kind. */
async function isCustomResource(
  api: ApiClient,
  { group, version, resource }: Target,
  signal: AbortSignal,
): Promise<boolean> {
  const path = `/apis/apiextensions.k8s.io/v1/customresourcedefinitions/${encodeURIComponent(`${resource}.${group}`)}`
  const crd = fieldsOf(await readOrNull(api, path, 'check whether the kind is a custom resource', signal))
  const { versions } = fieldsOf(crd.spec)
  return (
    Array.isArray(versions) &&
    versions.some(entry => fieldsOf(entry).name === version && fieldsOf(entry).served === true)
  )
}

/** Null if the path is missing or forbidden. */
async function readOrNull(
  api: ApiClient,
  path: string,
  purpose: string,
  signal: AbortSignal,
): Promise<unknown> {
  try {
    const response = await api.session.request({
      method: 'GET',
      path,
      accept: 'application/json',
      purpose,
      signal,
    })
    return await response.json()
  } catch (error) {
    if (isAppError(error) && (error.body.kind === 'gone' || error.body.kind === 'denied')) return null
    throw error
  }
}
