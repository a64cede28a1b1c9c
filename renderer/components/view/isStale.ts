import type { AppErrorBody } from '#shared/errors/index.ts'
import type { SourceLoadState } from '#shared/kube/index.ts'

/** True if the data has stopped updating. Stale data must not be shown as healthy. */
export function isStale(sources: readonly SourceLoadState[], error: AppErrorBody | null): boolean {
  return error !== null || sources.some(({ state }) => state === 'stale')
}
