/**
 * Base64 certificates and keys make up about 90% of a kubeconfig and slow down the YAML parser, so they are
 * replaced with placeholders during parsing.
 */
const blobPattern = /(: +["']?)([A-Za-z0-9+/]{80,}={0,2})(?=["']?[ \t]*\r?$)/gm

// Random for each process, so that file content cannot collide with it.
const marker = `blob${Math.random().toString(36).slice(2)}x`
const placeholderPattern = new RegExp(`^${marker}(\\d+)$`)

/** Preserves line numbers. Columns shift only after a blob on the same line. */
export function extractBlobs(text: string): { readonly text: string; readonly blobs: readonly string[] } {
  const blobs: string[] = []
  const stripped = text.replace(blobPattern, (_match, prefix: string, value: string) => {
    blobs.push(value)
    return `${prefix}${marker}${blobs.length - 1}`
  })
  return { text: stripped, blobs }
}

/** Replaces the placeholders with their blobs, mutating the tree. Shared nodes are visited once. */
export function restoreBlobs(root: unknown, blobs: readonly string[], seen = new Set<unknown>()): unknown {
  if (blobs.length === 0) return root
  if (typeof root === 'string') return blobs[Number(placeholderPattern.exec(root)?.[1] ?? -1)] ?? root
  if (typeof root !== 'object' || root === null || seen.has(root)) return root
  seen.add(root)
  const fields = root as Record<string, unknown>
  for (const key of Object.keys(fields)) {
    const value = fields[key]
    if (typeof value === 'object') restoreBlobs(value, blobs, seen)
    else if (typeof value === 'string' && value.startsWith(marker)) {
      fields[key] = restoreBlobs(value, blobs, seen)
    }
  }
  return root
}
