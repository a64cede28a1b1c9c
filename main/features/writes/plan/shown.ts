import { printYaml } from '#shared/diff/index.ts'
import { isMapping, type KubeObject, tryParseExact } from '#shared/kube/index.ts'
import type { PlannedRequest, WritesSources } from '../types.ts'

type Masking = Pick<WritesSources, 'isSecret' | 'maskSecret'>

/** Whether the request's values must not be displayed or saved. */
export function isOfSecret(
  { ref, kind }: Pick<PlannedRequest, 'ref' | 'kind'>,
  { isSecret }: Masking,
): boolean {
  return kind === 'Secret' || (ref !== null && isSecret(ref))
}

/** Masks Secret values before an object leaves the main process. */
export function shownObject(
  object: KubeObject | null,
  request: PlannedRequest,
  masking: Masking,
): KubeObject | null {
  if (object === null) return null
  return isOfSecret(request, masking) ? masking.maskSecret(object) : object
}

const mostShown = 2_000_000

/** Formats the request body for display, with Secret values masked. */
export function shownBody(request: PlannedRequest, masking: Masking): string {
  const { body } = request
  if (body === undefined) return ''
  if (typeof body !== 'string') return `(${body.length} bytes)`
  const value = tryParseExact(body)
  if (value === undefined) return isOfSecret(request, masking) ? '(hidden)' : body.slice(0, mostShown)
  const shown = isOfSecret(request, masking) ? maskedBody(value, masking) : value
  return printYaml(shown).slice(0, mostShown)
}

/** In a JSON Patch, any `value` can contain Secret data. Other bodies have the shape of the object. */
function maskedBody(value: unknown, { maskSecret }: Masking): unknown {
  if (isMapping(value)) return maskSecret(value as unknown as KubeObject)
  if (!Array.isArray(value)) return '(hidden)'
  return value.map(each => (isMapping(each) && 'value' in each ? { ...each, value: '(hidden)' } : each))
}

const mostOfValue = 4000

/** Formats a value as YAML, truncated for the list of changes. */
export function shownValue(value: unknown): string | undefined {
  if (value === undefined) return undefined
  const text = typeof value === 'string' ? value : printYaml(value).trimEnd()
  return text.length > mostOfValue ? `${text.slice(0, mostOfValue)} …` : text
}
