/** Decodes UTF-8, with or without a BOM, and UTF-16 in either byte order. PowerShell writes UTF-16. */
export function decodeText(bytes: Uint8Array): string {
  return new TextDecoder(detectEncoding(bytes)).decode(bytes)
}

/** Encodes text with the encoding and byte order mark of `original`. */
export function reencodeText(original: Uint8Array, text: string): Buffer {
  const encoding = detectEncoding(original)
  const start = new TextDecoder(encoding, { ignoreBOM: true }).decode(original.subarray(0, 4))
  const withBom = start.startsWith('\uFEFF') ? `\uFEFF${text}` : text
  return encoding === 'utf-16be' ? Buffer.from(withBom, 'utf-16le').swap16() : Buffer.from(withBom, encoding)
}

/** Kubeconfigs start with ASCII, so a zero byte shows the byte order when there is no mark. */
function detectEncoding([first, second]: Uint8Array): 'utf-8' | 'utf-16le' | 'utf-16be' {
  if ((first === 0xff && second === 0xfe) || second === 0) return 'utf-16le'
  if ((first === 0xfe && second === 0xff) || (first === 0 && second !== undefined)) return 'utf-16be'
  return 'utf-8'
}

/** kubectl accepts CR-only line endings and the YAML library does not. Offsets are preserved. */
export function replaceBareCr(text: string): string {
  return text.replace(/\r(?!\n)/g, '\n')
}
