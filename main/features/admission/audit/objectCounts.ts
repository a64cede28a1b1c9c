import type { ApiClient } from '#main/cluster/api/index.ts'
import { mapConcurrent } from '#shared/async/index.ts'
import { AppError, ignoreErrors } from '#shared/errors/index.ts'
import type { ResourceInfo } from '#shared/kube/index.ts'
import { backgroundLimits } from '#shared/policy/audit/background.ts'

/** One resource in one namespace, or in all of them. */
export interface AuditList {
  readonly info: ResourceInfo
  readonly namespace: string
}

const concurrency = 4

/** Cluster-scoped resources are skipped if specific namespaces are selected. */
export function toAuditLists(
  resources: readonly ResourceInfo[],
  namespaces: readonly string[] = [],
): readonly AuditList[] {
  return resources.flatMap(info => {
    if (info.namespaced && namespaces.length > 0) return namespaces.map(namespace => ({ info, namespace }))
    return info.namespaced || !namespaces[0] ? [{ info, namespace: '' }] : []
  })
}

/** Estimates the total from the lists' remaining item counts, and drops the lists that are empty. */
export async function countObjects(
  api: ApiClient,
  lists: readonly AuditList[],
  signal: AbortSignal,
): Promise<{ readonly total: number; readonly lists: readonly AuditList[] }> {
  const emptyLists = new Set<AuditList>()
  let total = 0
  await mapConcurrent(lists, concurrency, async list => {
    // Ignore errors here. They are reported when the objects are listed.
    const page = await api
      .list(list.info, { namespace: list.namespace, limit: 1, signal })
      .catch(ignoreErrors())
    if (page === null) return
    total += page.items.length + (page.remaining ?? 0)
    if (page.items.length === 0 && page.continue === '') emptyLists.add(list)
  })
  return { total, lists: lists.filter(list => !emptyLists.has(list)) }
}

/** @throws AppError if a background audit would read too much */
export function checkBackgroundLimit(unit: keyof typeof backgroundLimits, count: number): void {
  if (count <= backgroundLimits[unit]) return
  const limit = backgroundLimits[unit].toLocaleString('en-US')
  const message = `The policies match more than ${limit} ${unit}, so the audit does not run in the background. Select Run audit.`
  throw new AppError({ kind: 'invalid', reason: 'LimitExceeded', message })
}
