import { mask } from './mask.ts'
import { textRules } from './textRules.ts'

/** Names of credential fields in kubeconfigs, HTTP headers and OAuth. */
const credentialNames = new Set(
  [
    'authorization',
    'proxy-authorization',
    'cookie',
    'set-cookie',
    'token',
    'bearer',
    'bearer-token',
    'id-token',
    'access-token',
    'refresh-token',
    'session-key',
    'password',
    'passphrase',
    'client-secret',
    'passwd',
    'pass',
    'pwd',
    'secret-key',
    'access-key',
    'secret-access-key',
    'api-key',
    'session-token',
    'client-key',
    'client-key-data',
    'client-certificate-data',
    'private-key',
    'kubectl.kubernetes.io/last-applied-configuration',
  ].map(normalizeName),
)

/** Treats `clientKeyData`, `client-key-data` and `client_key_data` as the same name. */
function normalizeName(name: string): string {
  return name.toLowerCase().replace(/[-_]/g, '')
}

/**
 * Suffix matches such as `X-Auth-Token` or `DB_PASS` apply only to strings, so a volume's `secret` object is
 * kept.
 */
function isCredentialField(name: string, value: unknown): boolean {
  if (credentialNames.has(normalizeName(name))) return true
  if (typeof value !== 'string') return false
  return (
    /(?:token|password|passwd|passphrase|secret|apikey|accesskey|privatekey)$/.test(normalizeName(name)) ||
    /[_-]pass$/i.test(name)
  )
}

/** Redacts tokens, credential headers, private keys, passwords and Secret data in free text. */
export function redactText(text: string): string {
  const isSecret = isSecretText(text)
  if (isSecret) {
    const structured = redactJson(text)
    if (structured !== null) return structured
  }
  let result = isSecret ? maskSecretText(text) : text
  for (const applyRule of textRules) result = applyRule(result)
  return result
}

function isSecretText(text: string): boolean {
  return /kind\\*["']?\s*:\s*\\*["']?Secret(?:List)?\b/.test(text)
}

/** Redacts JSON structurally, since values can contain braces and quotes. Returns null for other text. */
function redactJson(text: string): string | null {
  if (!/^\s*[{["]/.test(text)) return null
  try {
    return JSON.stringify(redact(JSON.parse(text))) + (text.endsWith('\n') ? '\n' : '')
  } catch {
    return null
  }
}

/** Masks `data` and `stringData` in a Secret written as JSON (escaped or not) or YAML. */
function maskSecretText(text: string): string {
  const withoutMaps = text.replace(/((?:data|stringData)\\*["']?\s*:\s*)\{[^{}]*\}/g, '$1{}')
  const lines: string[] = []
  /** Indentation of the key whose nested lines are being dropped. */
  let keyIndent: number | null = null
  for (const line of withoutMaps.split('\n')) {
    const indent = /^[ \t]*/.exec(line)?.[0].length ?? 0
    // Block scalars may have empty lines.
    if (keyIndent !== null && (line.trim() === '' || indent > keyIndent)) continue
    const [match, prefix = ''] =
      /^([ \t]*(?:-[ \t]+)*)["']?(?:data|stringData)["']?:[ \t\r]*$/.exec(line) ?? []
    keyIndent = match === undefined ? null : prefix.length
    lines.push(match === undefined ? line : `${match.trimEnd()} ${mask}`)
  }
  return lines.join('\n')
}

/**
 * Returns a copy with credential fields and Secret data masked, and `redactText` applied to every string.
 * Nesting beyond 12 levels is truncated, which also handles cycles.
 */
export function redact(value: unknown): unknown {
  return redactValue(value, 0, false)
}

/** @param isSecretItem true for the items of a `SecretList`, which have no `kind` */
function redactValue(value: unknown, depth: number, isSecretItem: boolean): unknown {
  if (typeof value === 'string') return redactText(value)
  if (typeof value === 'bigint') return value.toString()
  if (value instanceof Uint8Array) return `[${value.byteLength} bytes]`
  if (typeof value !== 'object' || value === null) return value
  if (depth > 12) return '[too deep]'
  if (value instanceof Error) return redactError(value, depth)
  if (Array.isArray(value)) return value.map(item => redactValue(item, depth + 1, isSecretItem))
  if (value instanceof Map) return redactValue(Object.fromEntries(value), depth, isSecretItem)
  const { kind } = value as { readonly kind?: unknown }
  const isSecretObject = isSecretItem || kind === 'Secret'
  const isAppErrorBody = isErrorBody(value)
  return Object.fromEntries(
    Object.entries(value).map(([name, item]) => {
      if (isAppErrorBody && name === 'causes' && Array.isArray(item))
        return [name, omittedLinesNote(item.length)]
      const isMasked = isCredentialField(name, item) || (isSecretObject && /^(data|stringData)$/.test(name))
      if (isMasked && item !== undefined && item !== null) return [name, mask]
      return [name, redactValue(item, depth + 1, kind === 'SecretList' && name === 'items')]
    }),
  )
}

/** Detects an `AppErrorBody`, whose `causes` contain arbitrary output from plugins or servers. */
function isErrorBody(value: object): boolean {
  return 'kind' in value && 'message' in value && typeof value.message === 'string'
}

function omittedLinesNote(count: number): string {
  return `[${count} ${count === 1 ? 'line' : 'lines'} of output not recorded]`
}

function redactError(error: Error, depth: number): unknown {
  return {
    name: error.name,
    message: redactText(error.message),
    stack: redactText(error.stack ?? ''),
    ...('code' in error ? { code: error.code } : {}),
    ...('body' in error ? { body: redactValue(error.body, depth + 1, false) } : {}),
    ...(error.cause === undefined ? {} : { cause: redactValue(error.cause, depth + 1, false) }),
  }
}
