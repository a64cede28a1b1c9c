import { isAbsolute } from 'node:path'
import type { ContextId } from '#shared/kube/index.ts'

/**
 * Builds a context ID from its file and name. The name can contain any character, so `%` and `#` are escaped
 * in the path and the first `#` is the separator.
 * @param occurrence 0 for the first context with that name in the file; duplicates add `%00N` to the path
 */
export function formatContextId(path: string, name: string, occurrence = 0): ContextId {
  const escapedPath = path.replaceAll('%', '%25').replaceAll('#', '%23')
  return `${escapedPath}${occurrence === 0 ? '' : `%00${occurrence}`}#${name}`
}

interface ContextIdParts {
  readonly path: string
  readonly name: string
  readonly occurrence: number
}

/** The inverse of `formatContextId`. Returns null for sample cluster and snapshot IDs. */
export function parseContextId(id: ContextId): ContextIdParts | null {
  const [, escapedPath, occurrence = '0', name = ''] = /^([^#]+?)(?:%00(\d+))?#(.*)$/s.exec(id) ?? []
  if (escapedPath === undefined || !isAbsolute(escapedPath)) return null
  const path = escapedPath.replaceAll('%23', '#').replaceAll('%25', '%')
  return { path, name, occurrence: Number(occurrence) }
}
