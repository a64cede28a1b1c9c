/** Number of bytes read to detect a file's type. */
export const headSize = 64 * 1024

/**
 * Detects whether a file is a kubeconfig. Gatekeeper and OpenShift also use `kind: Config`, with other API
 * versions. kubectl accepts a kubeconfig without `kind` and `apiVersion`.
 * @param head up to `headSize` leading bytes, possibly truncated mid-token
 */
export function detectFileType(head: Uint8Array): 'kubeconfig' | 'objects' {
  if (isArchive(head)) return 'objects'
  const text = new TextDecoder().decode(head).replace(/^\uFEFF/, '')
  const fields = /^\s*\{/.test(text) ? scanJsonKeys(text) : scanYamlKeys(text)
  const kind = fields.get('kind')
  const apiVersion = fields.get('apiVersion')
  if (kind !== undefined && kind !== 'Config') return 'objects'
  if (apiVersion !== undefined && apiVersion !== 'v1') return 'objects'
  if (kind === 'Config') return 'kubeconfig'
  return fields.has('clusters') && (fields.has('contexts') || fields.has('users')) ? 'kubeconfig' : 'objects'
}

/** Checks the magic numbers of gzip, zip, bzip2, xz, zstd and tar. */
function isArchive(head: Uint8Array): boolean {
  const signatures = [
    [0x1f, 0x8b],
    [0x50, 0x4b, 0x03, 0x04],
    [0x42, 0x5a, 0x68],
    [0xfd, 0x37, 0x7a, 0x58, 0x5a],
    [0x28, 0xb5, 0x2f, 0xfd],
  ]
  if (signatures.some(signature => signature.every((byte, index) => head[index] === byte))) return true
  return new TextDecoder('latin1').decode(head.subarray(257, 262)) === 'ustar'
}

/** Returns the top-level keys of the first document, with their inline values. */
function scanYamlKeys(text: string): ReadonlyMap<string, string> {
  const fields = new Map<string, string>()
  for (const line of text.split(/\r?\n/)) {
    if (/^(---|\.\.\.)/.test(line) && fields.size > 0) break
    const match = /^(?:---\s+)?["']?([A-Za-z][\w-]*)["']?\s*:(?:\s+(.*))?$/.exec(line)
    if (match?.[1] === undefined) continue
    const value = (match[2] ?? '').replace(/(^|\s)#.*$/, '').trim()
    if (!fields.has(match[1])) fields.set(match[1], value.replace(/^(["'])(.*)\1$/, '$2'))
  }
  return fields
}

/** Returns the top-level keys and string values. Scans tokens because the JSON may be truncated. */
function scanJsonKeys(text: string): ReadonlyMap<string, string> {
  const fields = new Map<string, string>()
  let depth = 0
  let key: string | null = null
  let lastString: string | null = null
  for (const [token] of text.matchAll(/"(?:[^"\\]|\\.)*"|[{}[\]:,]/g)) {
    if (token === '{' || token === '[') depth += 1
    else if (token === '}' || token === ']') depth -= 1
    else if (depth !== 1) continue
    else if (token === ':') {
      key = lastString
      if (key !== null && !fields.has(key)) fields.set(key, '')
    } else if (token === ',') key = null
    else {
      lastString = token.slice(1, -1)
      if (key !== null) fields.set(key, lastString)
    }
    if (depth === 0) break
  }
  return fields
}
