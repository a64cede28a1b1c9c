import { omitKeys } from '#renderer/components/view/omitKeys.ts'
import type { Settings } from '#shared/ipc/index.ts'

type Paths = Settings['compare']['paths']

/** A field path that comparisons ignore. */
export interface IgnoredPath {
  /** For example `apps/deployments`. Empty means all kinds. */
  readonly kind: string
  readonly path: string
}

/** Returns global paths first, then paths grouped by kind, each in insertion order. */
export function listIgnoredPaths(paths: Paths): readonly IgnoredPath[] {
  return Object.keys(paths)
    .sort()
    .flatMap(kind => (paths[kind] ?? []).map(path => ({ kind, path })))
}

/** Removes a path, and removes its kind if no paths remain. */
export function withoutPath(paths: Paths, { kind, path }: IgnoredPath): Paths {
  const rest = (paths[kind] ?? []).filter(other => other !== path)
  return rest.length === 0 ? omitKeys(paths, kind) : { ...paths, [kind]: rest }
}
