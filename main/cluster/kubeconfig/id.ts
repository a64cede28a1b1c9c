import { isAbsolute } from 'node:path'
import type { ContextId } from '#shared/kube/index.ts'

/**
 * Identity of a context: its file and its name, which may hold anything (slashes, colons, `#`,
 * emoji). `%` and `#` of the path are escaped, so that the first `#` ends it.
 * @param occurrence 0 for the first context of that name in its file
 */
export function contextIdOf(path: string, name: string, occurrence = 0): ContextId {
  const file = path.replaceAll('%', '%25').replaceAll('#', '%23')
  return `${file}${occurrence === 0 ? '' : `%00${occurrence}`}#${name}`
}

interface ContextIdParts {
  readonly path: string
  readonly name: string
  readonly occurrence: number
}

/** The inverse of `contextIdOf`. Null for the IDs of the sample cluster and of snapshots. */
export function parseContextId(id: ContextId): ContextIdParts | null {
  const [, file, occurrence = '0', name = ''] = /^([^#]+?)(?:%00(\d+))?#(.*)$/s.exec(id) ?? []
  if (file === undefined || !isAbsolute(file)) return null
  return { path: file.replaceAll('%23', '#').replaceAll('%25', '%'), name, occurrence: Number(occurrence) }
}
