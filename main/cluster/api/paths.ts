import { AppError } from '#shared/errors/index.ts'
import type { Resource } from '#shared/kube/index.ts'

interface PathParams {
  /** Empty for a cluster-scoped object, or for all namespaces. */
  readonly namespace?: string
  readonly name?: string
  readonly subresource?: string
}

/**
 * Builds the URL path of a collection, object or subresource. Segments are percent-encoded because RBAC names
 * can contain colons. Slashes are rejected because the server routes on the decoded path.
 * @throws AppError `invalid` if a segment is not a valid name
 */
export function resourcePath(
  resource: Resource,
  { namespace = '', name, subresource }: PathParams = {},
): string {
  const segments = [
    ...(resource.group === '' ? ['api'] : ['apis', resource.group]),
    resource.version,
    ...(namespace === '' ? [] : ['namespaces', namespace]),
    resource.resource,
    ...(name === undefined ? [] : [name]),
    ...(subresource === undefined ? [] : [subresource]),
  ]
  return `/${segments.map(encodeSegment).join('/')}`
}

/** Follows IsValidPathSegmentName in apimachinery, pkg/api/validation/path. */
function encodeSegment(segment: string): string {
  if (segment === '' || segment === '.' || segment === '..' || /[/%]/.test(segment))
    throw new AppError({
      kind: 'invalid',
      reason: 'InvalidName',
      message: `${JSON.stringify(segment)} is not a valid name. A name cannot be empty, \`.\` or \`..\`, or contain \`/\` or \`%\`.`,
    })
  return encodeURIComponent(segment)
}
