import { manifestLimits } from '#shared/manifest/limits.ts'

/** Limits on the memory used by one revision. Documented in docs/reference/limits.md. */
export const releaseLimits = {
  /** The API server limits a Secret to 1 MiB, so only a snapshot can exceed this. */
  storedBytes: 4_000_000,
  decompressedBytes: 32_000_000,
  /** Applied separately to the release JSON and the manifest YAML. */
  nodes: manifestLimits.nodes,
  lines: manifestLimits.lines,
  documents: manifestLimits.documents,
  characters: manifestLimits.characters,
  depth: 100,
  /** Maximum total indentation, in characters, when the values are printed as YAML. */
  indentation: 16_000_000,
} as const

const units = {
  nodes: 'keys and values',
  lines: 'lines',
  characters: 'characters',
  documents: 'documents',
  depth: 'levels of nesting',
  indentation: 'characters of indentation',
}

export function formatLimit(limit: keyof typeof units): string {
  return `${releaseLimits[limit].toLocaleString('en')} ${units[limit]}`
}

/**
 * The first limit that a JSON text exceeds, or null. The worker's heap limit is not enough, because
 * V8 aborts the whole process if a single operation, such as `JSON.parse`, goes far beyond it.
 */
export function findExceededLimit(json: Buffer): string | null {
  let [nodes, depth, lines, indentation] = [0, 0, 0, 0]
  let inString = false
  for (let index = 0; index < json.length; index++) {
    const byte = json[index]
    if (byte === quote) inString = !inString
    else if (inString) {
      if (byte !== backslash || !mayBeLineFeed(json, ++index)) continue
      if (++lines > releaseLimits.lines) return formatLimit('lines')
      indentation += 2 * depth
    } else if (byte === closeBrace || byte === closeBracket) depth--
    else if (byte === openBrace || byte === openBracket || byte === comma || byte === colon) {
      if (++nodes > releaseLimits.nodes) return formatLimit('nodes')
      if (byte !== comma && byte !== colon && ++depth > releaseLimits.depth) return formatLimit('depth')
      if (byte !== colon) indentation += 2 * depth
    }
  }
  return indentation > releaseLimits.indentation ? formatLimit('indentation') : null
}

/** Whether the escape sequence at `index` is `n` or `u00XX`, which includes the line feed `u000a`. */
function mayBeLineFeed(json: Buffer, index: number): boolean {
  if (json[index] === letterN) return true
  return json[index] === letterU && json[index + 3] === zero && json[index + 2] === zero
}

const [
  quote,
  backslash,
  letterN,
  letterU,
  zero,
  comma,
  colon,
  openBrace,
  closeBrace,
  openBracket,
  closeBracket,
] = Buffer.from('"\\nu0,:{}[]')
