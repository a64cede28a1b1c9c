/** Helm's storage format: JSON, compressed with gzip and encoded as base64. A Secret encodes it once more. */
import { gunzipSync } from 'node:zlib'
import { AppError } from '#shared/errors/index.ts'
import { at, type Fields, isMapping, parseJsonExact, textAt } from '#shared/kube/index.ts'
import { formatBytes } from '#shared/text/index.ts'
import { findExceededLimit, releaseLimits } from './limits.ts'

export interface StoredRelease {
  readonly kind: 'Secret' | 'ConfigMap'
  readonly name: string
  /** The value of `data.release`. */
  readonly data: string
}

/**
 * Error messages never quote the content, which can hold credentials.
 * @throws AppError if the release is absent, corrupt or too large (reason `LimitExceeded`)
 */
export function decodeRelease({ kind, name, data }: StoredRelease): Fields {
  const invalid = (reason: string, detail: string): AppError =>
    new AppError({ kind: 'invalid', reason, message: `Cannot read ${kind} ${name}: ${detail}` })
  const corrupt = (detail: string): AppError =>
    invalid(
      'CorruptRelease',
      `data.release ${detail}. The revision is corrupt, or a snapshot tool redacted it.`,
    )
  const tooLarge = (maxBytes: number, stage: string): AppError =>
    invalid(
      'LimitExceeded',
      `the ${stage} release exceeds the limit of ${formatBytes(maxBytes)}. Read it with Helm instead.`,
    )
  if (data === '')
    throw invalid('NoReleaseData', `data.release is missing. A snapshot must include the ${kind}’s data.`)
  if (data.length > releaseLimits.storedBytes) throw tooLarge(releaseLimits.storedBytes, 'stored')
  const encoded = kind === 'Secret' ? fromBase64(data)?.toString('latin1') : data
  let bytes = encoded === undefined ? undefined : fromBase64(encoded)
  if (bytes === undefined) throw corrupt('is not valid base64')
  try {
    if (bytes[0] === 0x1f && bytes[1] === 0x8b)
      bytes = gunzipSync(bytes, { maxOutputLength: releaseLimits.decompressedBytes })
  } catch (error) {
    throw error instanceof RangeError
      ? tooLarge(releaseLimits.decompressedBytes, 'decompressed')
      : corrupt('is not valid gzip data')
  }
  const limit = findExceededLimit(bytes)
  if (limit !== null)
    throw invalid('LimitExceeded', `the release exceeds the limit of ${limit}. Read it with Helm instead.`)
  let release: unknown
  try {
    release = parseJsonExact(bytes.toString('utf8'))
  } catch {
    throw corrupt('is not valid JSON')
  }
  if (!isMapping(release) || textAt(release, 'name') === '' || !isMapping(at(release, 'info')))
    throw corrupt('is not a Helm release')
  return release
}

/** Like Go's decoder, ignores line breaks and rejects any other character outside the alphabet. */
function fromBase64(text: string): Buffer | undefined {
  const joined = text.replace(/[\r\n]/g, '')
  return /^[A-Za-z0-9+/]*={0,2}$/.test(joined) ? Buffer.from(joined, 'base64') : undefined
}
