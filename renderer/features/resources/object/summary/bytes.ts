import { decodeUtf8 } from '#shared/text/index.ts'

/** Returns null if the input is not valid base64. */
export function tryDecodeBase64(base64: string): Uint8Array | null {
  try {
    return Uint8Array.from(atob(base64), character => character.charCodeAt(0))
  } catch {
    return null
  }
}

/** Decodes UTF-8 text. Returns null if the bytes are invalid or contain control characters. */
export function decodePrintableText(bytes: Uint8Array): string | null {
  const text = decodeUtf8(bytes)
  return text === null || /[\u0000-\u0008\u000e-\u001f]/.test(text) ? null : text
}

const bytesPerLine = 16

/** Formats bytes like `xxd`, with offsets, hex values and ASCII characters. */
export function formatHex(bytes: Uint8Array, limit = 4096): string {
  const lines: string[] = []
  for (let offset = 0; offset < Math.min(bytes.length, limit); offset += bytesPerLine) {
    const row = [...bytes.subarray(offset, Math.min(offset + bytesPerLine, limit))]
    const hex = row.map(byte => byte.toString(16).padStart(2, '0')).join(' ')
    const characters = row.map(byte => (byte >= 32 && byte < 127 ? String.fromCharCode(byte) : '.')).join('')
    lines.push(`${offset.toString(16).padStart(8, '0')}  ${hex.padEnd(bytesPerLine * 3 - 1)}  ${characters}`)
  }
  if (bytes.length > limit) lines.push(`… ${(bytes.length - limit).toLocaleString('en')} more bytes`)
  return lines.join('\n')
}

/** Formats a size such as `1 byte`, `512 bytes` or `12.5 KiB`. */
export function formatSize(bytes: number): string {
  if (bytes === 1) return '1 byte'
  if (bytes < 1024) return `${bytes} bytes`
  if (bytes < 1024 * 1024) return `${(bytes / 1024).toFixed(1)} KiB`
  return `${(bytes / 1024 / 1024).toFixed(1)} MiB`
}
