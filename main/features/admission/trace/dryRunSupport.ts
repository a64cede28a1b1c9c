import { type ApiClient, getJson } from '#main/cluster/api/index.ts'
import { type ApiRequest, explainNoDryRun, supportsDryRun } from '#main/cluster/session/index.ts'
import { type AppError, appError, ignoreErrors } from '#shared/errors/index.ts'
import { isBuiltInGroup } from '#shared/kinds/index.ts'
import { at, fieldsOf, isMapping, objectsAt, type Resource } from '#shared/kube/index.ts'

type Target = Resource & { readonly subresource: string }

const ignoreUnavailable = ignoreErrors('gone', 'denied')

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
  if (!supportsDryRun(method, target)) throw noDryRunError(explainNoDryRun(target))
  // All built-in groups honor `dryRun`. `extensions` was removed, so it could be an aggregated API.
  if (isBuiltInGroup(target.group) && target.group !== 'extensions') return
  if (await declaresDryRun(api, method, target, signal)) return
  if (await isCustomResource(api, target, signal)) return
  throw noDryRunError(
    `The dry run was not sent. ${target.group}/${target.version} does not declare dry-run support for ${target.resource}, so the request could make a real change.`,
  )
}

export function noDryRunError(message: string): AppError {
  return appError('invalid', message, 'NoDryRun')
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
  const purpose = 'check whether the API supports dry run'
  const document = await getJson(api, `/openapi/v3${base}`, purpose, signal).catch(ignoreUnavailable)
  if (!isMapping(document) || !isMapping(document.paths)) return false
  const isCollection = method === 'POST' && subresource === ''
  const suffix = [isCollection ? '' : '/{name}', subresource === '' ? '' : `/${subresource}`].join('')
  const pathItems = ['', '/namespaces/{namespace}']
    .map(scope => at(document.paths, `/apis/${group}/${version}${scope}/${resource}${suffix}`))
    .filter(isMapping)
  return (
    pathItems.length > 0 &&
    pathItems.every(pathItem =>
      [pathItem.parameters, fieldsOf(at(pathItem, method.toLowerCase())).parameters].some(parameters =>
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
  const purpose = 'check whether the kind is a custom resource'
  const crd = await getJson(api, path, purpose, signal).catch(ignoreUnavailable)
  return objectsAt(crd, 'spec', 'versions').some(({ name, served }) => name === version && served === true)
}
