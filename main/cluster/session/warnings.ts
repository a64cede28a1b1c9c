/**
 * Returns the unique messages in `Warning: 299 - "text"` headers. A header can contain several
 * comma-separated warnings with backslash escapes (RFC 7234, section 5.5).
 */
export function parseWarnings(headers: readonly string[]): readonly string[] {
  const texts = new Set<string>()
  for (const header of headers) {
    for (const match of header.matchAll(/(\d{3}) +(?:"[^"]*"|[^\s"]+) +"((?:[^"\\]|\\.)*)"/gs)) {
      if (match[1] === '299') texts.add(decodeAsUtf8((match[2] ?? '').replace(/\\(.)/gs, '$1')))
    }
  }
  return [...texts]
}

/** Node decodes headers as Latin-1, but the server sends UTF-8. Invalid UTF-8 is left unchanged. */
function decodeAsUtf8(text: string): string {
  try {
    return new TextDecoder('utf-8', { fatal: true }).decode(Buffer.from(text, 'latin1'))
  } catch {
    return text
  }
}
