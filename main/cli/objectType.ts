import { apiVersionOf, kindError, parseApiVersion, type ResourceInfo } from '#shared/kube/index.ts'
import { nearestName } from '#shared/text/index.ts'

export interface ObjectTypeError {
  readonly field: 'apiVersion' | 'kind'
  readonly message: string
}

/** Detects an apiVersion or kind that no API server would accept. Used by offline commands. */
export function validateObjectType(
  apiVersion: string,
  kind: string,
  builtInResources: readonly ResourceInfo[],
): ObjectTypeError | null {
  if (apiVersion === '') return { field: 'apiVersion', message: 'The object has no apiVersion.' }
  if (kind === '') return { field: 'kind', message: 'The object has no kind.' }
  if (!/^([a-z0-9.-]+\/)?[a-z0-9-]+$/.test(apiVersion))
    return { field: 'apiVersion', message: 'The apiVersion is invalid. Use lowercase, as in v1 or apps/v1.' }
  const { group } = parseApiVersion(apiVersion)
  const kinds = builtInResources.filter(item => item.group === group).map(item => item.kind)
  if (kinds.includes(kind)) return null
  const correctedKind = kinds.find(item => item.toLowerCase() === kind.toLowerCase())
  const error = kindError(kind, correctedKind)
  if (error !== undefined) return { field: 'kind', message: error }
  // The group of a CRD always has a dot. `extensions` is a former built-in group.
  if (group.includes('.') || group === 'extensions') return null
  const otherGroupMatch = builtInResources.find(item => item.kind === kind && item.preferred)
  if (otherGroupMatch !== undefined) {
    const message = `${apiVersion} has no kind ${kind}. Change the apiVersion to ${apiVersionOf(otherGroupMatch)}.`
    return { field: 'apiVersion', message }
  }
  const suggestion = nearestName(kind, kinds)
  return suggestion === null
    ? null
    : { field: 'kind', message: `${apiVersion} has no kind ${kind}. Did you mean ${suggestion}?` }
}
