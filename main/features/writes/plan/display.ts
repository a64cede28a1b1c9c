import { printYaml } from '#shared/diff/index.ts'
import { isMapping, type KubeObject, tryParseJsonExact } from '#shared/kube/index.ts'
import type { PlannedRequest, WritesDependencies } from '../types.ts'

type SecretMasker = Pick<WritesDependencies, 'isSecret' | 'maskSecret'>

/** Whether the request's values must not be displayed or saved. */
export function isSecretRequest(
  { ref, kind }: Pick<PlannedRequest, 'ref' | 'kind'>,
  { isSecret }: SecretMasker,
): boolean {
  return kind === 'Secret' || (ref !== null && isSecret(ref))
}

/** Masks Secret values before an object leaves the main process. */
export function redactObject(
  object: KubeObject | null,
  request: PlannedRequest,
  masker: SecretMasker,
): KubeObject | null {
  if (object === null) return null
  return isSecretRequest(request, masker) ? masker.maskSecret(object) : object
}

const maxBodyLength = 2_000_000

/** Formats the request body for display, with Secret values masked. */
export function formatBody(request: PlannedRequest, masker: SecretMasker): string {
  const { body } = request
  if (body === undefined) return ''
  if (typeof body !== 'string') return `(${body.length} bytes)`
  const value = tryParseJsonExact(body)
  if (value === undefined) return isSecretRequest(request, masker) ? '(hidden)' : body.slice(0, maxBodyLength)
  const masked = isSecretRequest(request, masker) ? maskBody(value, masker) : value
  return printYaml(masked).slice(0, maxBodyLength)
}

/** In a JSON Patch, any `value` can contain Secret data. Other bodies have the shape of the object. */
function maskBody(value: unknown, { maskSecret }: SecretMasker): unknown {
  if (isMapping(value)) return maskSecret(value as unknown as KubeObject)
  if (!Array.isArray(value)) return '(hidden)'
  return value.map(operation =>
    isMapping(operation) && 'value' in operation ? { ...operation, value: '(hidden)' } : operation,
  )
}

const maxValueLength = 4000

/** Formats a value as YAML, truncated for the list of changes. */
export function formatValue(value: unknown): string | undefined {
  if (value === undefined) return undefined
  const text = typeof value === 'string' ? value : printYaml(value).trimEnd()
  return text.length > maxValueLength ? `${text.slice(0, maxValueLength)} …` : text
}
