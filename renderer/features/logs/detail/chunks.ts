/** Small enough to lay out well within one frame. */
const chunkLength = 2000

/** Splits text into chunks without breaking surrogate pairs. */
export function splitIntoChunks(text: string): readonly string[] {
  const chunks: string[] = []
  for (let from = 0; from < text.length; ) {
    let to = Math.min(text.length, from + chunkLength)
    const lastCodeUnit = text.charCodeAt(to - 1)
    if (to < text.length && lastCodeUnit >= 0xd800 && lastCodeUnit < 0xdc00) to += 1
    chunks.push(text.slice(from, to))
    from = to
  }
  return chunks
}
