import { isMapping, type KubeObject, mapValues } from '#shared/kube/index.ts'
import type { BuiltRequest } from './request.ts'

export type Mask = (object: KubeObject) => KubeObject

export function returnsSecrets({ operation: { group, resource } }: BuiltRequest): boolean {
  return group === '' && resource === 'secrets'
}

/** Deeper than any real object. */
const maxDepth = 64

/**
 * Masks every Secret in a value, including those nested in lists, tables and watch events.
 * @param inSecretResponse treat objects without a `kind`, such as list items, as Secrets
 */
export function maskSecretsDeep(value: unknown, mask: Mask, inSecretResponse: boolean, depth = 0): unknown {
  if (depth > maxDepth) return '(nested too deeply to show)'
  if (Array.isArray(value)) return value.map(item => maskSecretsDeep(item, mask, inSecretResponse, depth + 1))
  if (!isMapping(value)) return value
  const needsMask = shouldMask(value, inSecretResponse)
  const object = needsMask
    ? (mask(value as unknown as KubeObject) as unknown as Record<string, unknown>)
    : value
  return mapValues(object, (item, key) =>
    // These two fields are already masked. Others may contain nested objects.
    needsMask && (key === 'data' || key === 'stringData')
      ? item
      : maskSecretsDeep(item, mask, inSecretResponse, depth + 1),
  )
}

/** Matches Secrets by kind. In a Secret response, also matches any object with data or annotations. */
function shouldMask(value: Readonly<Record<string, unknown>>, inSecretResponse: boolean): boolean {
  if (value.kind === 'Secret' && (value.apiVersion === 'v1' || value.apiVersion === undefined)) return true
  if (!inSecretResponse) return false
  const { metadata } = value
  return (
    isMapping(value.data) ||
    isMapping(value.stringData) ||
    (isMapping(metadata) && isMapping(metadata.annotations))
  )
}
