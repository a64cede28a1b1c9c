import { createHmac, randomBytes } from 'node:crypto'
import { isMapping } from '#shared/kube/index.ts'
import {
  formatFingerprintMask,
  hiddenCopyText,
  hiddenValueText,
  maskMessages,
  replaceSecretData,
  type SecretField,
} from '#shared/secrets/index.ts'

/** Random for each process, so that fingerprints are comparable within a session but reveal no values. */
const fingerprintKey = randomBytes(32)

/**
 * Replaces each Secret value with its size and a fingerprint, so that changes remain visible. Also masks the
 * messages of an object, or of the items of a list.
 * @param isSecret the value belongs to Secrets even if it has no kind
 */
export function maskSecrets<Value>(value: Value, isSecret = false): Value {
  const masked = replaceSecretData(value, formatMask, { isSecret })
  if (!isMapping(masked)) return masked
  if (!Array.isArray(masked.items)) return maskMessages(masked)
  return { ...masked, items: masked.items.map(item => (isMapping(item) ? maskMessages(item) : item)) }
}

function formatMask(value: unknown, { type }: SecretField): string {
  if (type === 'copy') return hiddenCopyText
  if (type === 'token') return hiddenValueText
  const text = typeof value === 'string' ? value : JSON.stringify(value)
  const decoded = Buffer.from(text, 'base64')
  // Decoding skips invalid characters, which would give different values the same fingerprint.
  const isEncoded = type === 'base64' && decoded.toString('base64') === text.replace(/[\r\n]/g, '')
  const bytes = isEncoded ? decoded : Buffer.from(text)
  return formatFingerprintMask(
    bytes.length,
    createHmac('sha256', fingerprintKey).update(bytes).digest('hex').slice(0, 6),
  )
}
