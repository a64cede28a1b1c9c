const base64Digit = /[A-Za-z0-9+/]/

function skipNewlines(text: string, offset: number): number {
  let next = offset
  while (text[next] === '\n' || text[next] === '\r') next++
  return next
}

/** Returns the error offset that Go's `encoding/base64` reports, or null if the text is valid. */
function findErrorOffset(text: string): number | null {
  let offset = 0
  for (;;) {
    for (let digitCount = 0; digitCount < 4; digitCount++) {
      offset = skipNewlines(text, offset)
      const character = text[offset]
      if (character === undefined) return digitCount === 0 ? null : offset - digitCount
      offset++
      if (base64Digit.test(character)) continue
      if (character !== '=' || digitCount < 2) return offset - 1
      if (digitCount === 2) {
        offset = skipNewlines(text, offset)
        if (text[offset] === undefined) return text.length
        if (text[offset] !== '=') return offset - 1
        offset++
      }
      offset = skipNewlines(text, offset)
      return offset < text.length ? offset : null
    }
  }
}

/** Returns the API server's error message, or null if the text is valid base64. */
export function getBase64Error(text: string): string | null {
  const offset = findErrorOffset(text)
  return offset === null ? null : `illegal base64 data at input byte ${offset}`
}
