import { manifestLimits } from '../../shared/manifest/index.ts'

/** These bound the memory that a revision takes. docs/helm.md lists them for users. */
export const releaseLimits = {
  /** In bytes. The API server limits a Secret to 1 MiB, so only a snapshot can exceed this. */
  stored: 4_000_000,
  decompressed: 32_000_000,
  /** For the release's JSON, and again for the YAML of its manifest. */
  nodes: manifestLimits.nodes,
  lines: manifestLimits.lines,
  documents: manifestLimits.documents,
  characters: manifestLimits.characters,
  /** Printing indents every line by its depth. */
  depth: 100,
} as const

const units = {
  nodes: 'keys and values',
  lines: 'lines',
  characters: 'characters',
  documents: 'documents',
  depth: 'levels of nesting',
}

export function formatLimit(limit: keyof typeof units): string {
  return `${releaseLimits[limit].toLocaleString('en')} ${units[limit]}`
}

/**
 * The first limit that a JSON text exceeds, or null. The worker's heap limit is not enough, because
 * `JSON.parse` cannot be interrupted and can allocate 40 times the size of the text.
 */
export function exceededLimit(json: Uint8Array): string | null {
  let [nodes, depth, lines] = [0, 0, 0]
  let inString = false
  for (let index = 0; index < json.length; index++) {
    const byte = json[index]
    if (byte === quote) inString = !inString
    else if (inString) {
      if (byte === backslash && json[++index] === letterN && ++lines > releaseLimits.lines)
        return formatLimit('lines')
    } else if (byte === closeBrace || byte === closeBracket) depth--
    else if (byte === openBrace || byte === openBracket || byte === comma || byte === colon) {
      if (++nodes > releaseLimits.nodes) return formatLimit('nodes')
      if (byte !== comma && byte !== colon && ++depth > releaseLimits.depth) return formatLimit('depth')
    }
  }
  return null
}

const [quote, backslash, letterN, comma, colon, openBrace, closeBrace, openBracket, closeBracket] =
  Buffer.from('"\\n,:{}[]')
