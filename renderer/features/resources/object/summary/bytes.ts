import { decodeUtf8, formatHex } from '#shared/text/index.ts'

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

export function formatHexPreview(bytes: Uint8Array, limit = 4096): string {
  const rest = bytes.length > limit ? `\n… ${(bytes.length - limit).toLocaleString('en')} more bytes` : ''
  return formatHex(bytes.subarray(0, limit)) + rest
}
