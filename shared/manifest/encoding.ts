export interface FileEncoding {
  readonly charset: 'utf-8' | 'utf-16le' | 'utf-16be'
  readonly hasBom: boolean
}

export const plainUtf8: FileEncoding = { charset: 'utf-8', hasBom: false }

const bom = 0xfeff

/**
 * Decodes a file, stripping any BOM. UTF-16 is detected by its BOM or leading zero bytes. Invalid bytes
 * become a lone surrogate so that `parseManifest` can report their position.
 */
export function decodeText(bytes: Uint8Array): { readonly text: string; readonly encoding: FileEncoding } {
  const encoding = detectFileEncoding(bytes)
  const text =
    encoding.charset === 'utf-8' ? decodeUtf8(bytes) : decodeUtf16(bytes, encoding.charset === 'utf-16le')
  return { text: text.charCodeAt(0) === bom ? text.slice(1) : text, encoding }
}

/** The inverse of `decodeText`. */
export function encodeText(text: string, encoding: FileEncoding): Uint8Array {
  const content = encoding.hasBom ? `\ufeff${text}` : text
  if (encoding.charset === 'utf-8') return new TextEncoder().encode(content)
  const bytes = new Uint8Array(content.length * 2)
  const view = new DataView(bytes.buffer)
  const isLittleEndian = encoding.charset === 'utf-16le'
  for (let index = 0; index < content.length; index++)
    view.setUint16(index * 2, content.charCodeAt(index), isLittleEndian)
  return bytes
}

/** Detects the encoding from the BOM, or else from the position of null bytes. */
export function detectFileEncoding(bytes: Uint8Array): FileEncoding {
  const [a, b, c, d] = bytes
  if (a === 0xef && b === 0xbb && c === 0xbf) return { charset: 'utf-8', hasBom: true }
  if (a === 0xff && b === 0xfe) return { charset: 'utf-16le', hasBom: true }
  if (a === 0xfe && b === 0xff) return { charset: 'utf-16be', hasBom: true }
  if (bytes.length % 2 !== 0 || bytes.length < 4) return plainUtf8
  if (a !== 0 && b === 0 && d === 0) return { charset: 'utf-16le', hasBom: false }
  return a === 0 && b !== 0 && c === 0 ? { charset: 'utf-16be', hasBom: false } : plainUtf8
}

function decodeUtf8(bytes: Uint8Array): string {
  try {
    return new TextDecoder('utf-8', { fatal: true }).decode(bytes)
  } catch {
    // Replace in chunks, because millions of matches at once would use hundreds of megabytes.
    const markInvalid = (part: string): string => part.split('\ufffd').join('\udcff')
    return new TextDecoder('utf-8').decode(bytes).replace(/.{1,8192}/gs, markInvalid)
  }
}

/** The number of code units per `String.fromCharCode` call. */
const chunkSize = 8192

// Avoids TextDecoder, which replaces lone surrogates and would break round-tripping.
function decodeUtf16(bytes: Uint8Array, isLittleEndian: boolean): string {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength)
  const length = bytes.length >> 1
  let text = ''
  for (let offset = 0; offset < length; offset += chunkSize) {
    const units = new Uint16Array(Math.min(chunkSize, length - offset))
    text += String.fromCharCode(
      ...units.map((_, index) => view.getUint16((offset + index) * 2, isLittleEndian)),
    )
  }
  // A leftover byte means that the file is truncated.
  return bytes.length % 2 === 0 ? text : `${text}\udcff`
}
