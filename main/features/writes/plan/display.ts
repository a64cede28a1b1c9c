import { maskSecrets, maskSecretsIn } from '#main/platform/secrets/index.ts'
import { printYaml } from '#shared/diff/index.ts'
import type { AppErrorBody } from '#shared/errors/index.ts'
import { formatPath, type KubeObject, tryParseJsonExact } from '#shared/kube/index.ts'
import {
  hiddenText,
  isMask,
  isSecretResource,
  mayContainMask,
  replaceSecretData,
} from '#shared/secrets/index.ts'
import type { PlannedRequest } from '../types.ts'

/** Whether the request's values must not be displayed or saved. */
export function isSecretRequest({ ref, kind }: Pick<PlannedRequest, 'ref' | 'kind'>): boolean {
  return kind === 'Secret' || (ref !== null && isSecretResource(ref.resource))
}

/** Masks Secret values before an object leaves the main process. */
export function redactObject(object: KubeObject | null, request: PlannedRequest): KubeObject | null {
  return maskSecrets(object, isSecretRequest(request))
}

/** Adds the kind to the patch of a Secret, so that its data is recognized. */
function parseBody(request: PlannedRequest): unknown {
  const body = typeof request.body === 'string' ? tryParseJsonExact(request.body) : null
  return isSecretRequest(request) ? { kind: 'SecretList', items: [body] } : body
}

/** A policy or webhook can quote the new and the live values of a Secret. */
export function redactMessages(
  messages: readonly string[],
  request: PlannedRequest,
  live: KubeObject | null,
): readonly string[] {
  return messages.length === 0 ? messages : maskSecretsIn(messages, [parseBody(request), live])
}

export function redactError(
  error: AppErrorBody,
  request: PlannedRequest,
  live: KubeObject | null,
): AppErrorBody {
  const [message = '', ...causes] = redactMessages([error.message, ...(error.causes ?? [])], request, live)
  const warnings = error.warnings && redactMessages(error.warnings, request, live)
  return { ...error, message, ...(error.causes && { causes }), ...(warnings && { warnings }) }
}

/** YAML that was copied from Gatehouse would overwrite real values with their masks. */
export function findMaskedData(request: PlannedRequest): AppErrorBody | undefined {
  if (typeof request.body !== 'string' || !mayContainMask(request.body)) return undefined
  const fields: string[] = []
  replaceSecretData(
    tryParseJsonExact(request.body),
    (value, { path }) => {
      if (typeof value === 'string' && isMask(value)) fields.push(formatPath(path))
      return value
    },
    // The timeline also masks the ConfigMaps inside a policy.
    { isSecret: isSecretRequest(request), includeConfigMaps: request.kind !== 'ConfigMap' },
  )
  if (fields.length === 0) return undefined
  return {
    kind: 'invalid',
    message: `The object contains masked Secret values, such as ${fields[0]}. Replace them with the real values, or remove them.`,
  }
}

const maxBodyLength = 2_000_000

/** Formats the request body for display, with Secret values masked. */
export function formatBody(request: PlannedRequest): string {
  const { body } = request
  if (body === undefined) return ''
  if (typeof body !== 'string') return `(${body.length} bytes)`
  const value = tryParseJsonExact(body)
  if (typeof value !== 'object') return isSecretRequest(request) ? hiddenText : body.slice(0, maxBodyLength)
  const masked = maskSecrets(value, isSecretRequest(request))
  return printYaml(masked).slice(0, maxBodyLength)
}

const maxValueLength = 4000

/** Formats a value as YAML, truncated for the list of changes. */
export function formatValue(value: unknown): string | undefined {
  if (value === undefined) return undefined
  const text = typeof value === 'string' ? value : printYaml(value).trimEnd()
  return text.length > maxValueLength ? `${text.slice(0, maxValueLength)} …` : text
}
