import { formatNameList } from '#shared/admission/model/format.ts'
import { isNotInSnapshot } from '#shared/errors/index.ts'
import type { ContextEntry, SessionState } from '#shared/ipc/index.ts'
import type { SourceLoadState } from '#shared/kube/index.ts'
import { pluralize } from '#shared/text/index.ts'
import type { ComparedCluster } from './matrix.ts'

/** Returns the load status of each compared kind. Namespaces and policy parameters are not compared. */
export function getLoadStatuses(cluster: ComparedCluster): readonly SourceLoadState[] {
  const sources = [cluster.policies, cluster.webhooks, cluster.catalog]
    .flatMap(item => item?.sources ?? [])
    .filter(({ kind }) => kind !== 'Namespace' && kind !== 'Parameter')
  return [...new Map(sources.map(item => [item.kind, item])).values()]
}

export function isClusterLoading(cluster: ComparedCluster): boolean {
  const isPending = cluster.policies === null || cluster.webhooks === null || cluster.catalog === null
  return isPending || getLoadStatuses(cluster).some(({ state }) => state === 'loading')
}

/** Describes the kinds that could not be listed, or returns null if the data is complete. */
export function describeMissingKinds(cluster: ComparedCluster): string | null {
  const unreadable = getLoadStatuses(cluster).filter(({ state }) => state === 'unreadable')
  if (unreadable.length === 0) return null
  const kindNames = unreadable.map(({ kind }) => kind)
  const kinds = formatNameList(kindNames, 6)
  const reason = unreadable.every(({ error }) => isNotInSnapshot(error))
    ? `the snapshot does not include all ${kinds} objects.`
    : `could not list ${kinds} objects.`
  return `${reason} The missing objects are shown as unknown.`
}

/** Returns the time (epoch ms) when the context's data became stale, or null if it is current. */
export function getStaleSince(cluster: ComparedCluster): number | null {
  const times = getLoadStatuses(cluster).flatMap(({ state, since = null }) =>
    state === 'stale' && since !== null ? [since] : [],
  )
  return times.length === 0 ? null : Math.min(...times)
}

/** Counts the contexts that cannot be compared, by connection state. */
export function describeSkippedContexts(
  entries: readonly Pick<ContextEntry, 'id'>[],
  sessions: readonly Pick<SessionState, 'context' | 'phase'>[],
): readonly string[] {
  const phases = Map.groupBy(
    entries,
    ({ id }) => sessions.find(session => session.context === id)?.phase ?? 'closed',
  )
  phases.delete('ready')
  return [...phases].map(([phase, { length }]) =>
    pluralize(length, phase === 'loginNeeded' ? 'signed-out context' : `${phase} context`),
  )
}
