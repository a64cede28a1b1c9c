import { maxFallbackNamespaces, type Sources } from '#main/cluster/live/index.ts'
import { getListError, itemsOf } from '#shared/kube/index.ts'
import type { Overlay } from '#shared/overlay/index.ts'

/**
 * Wraps `sources` so that a forbidden cluster-wide list falls back to the namespaces that the plan changes.
 * The default fallback discovers readable namespaces later and may miss them.
 */
export function withPlanNamespaces(sources: Sources, { changes }: Overlay): Sources {
  const changedNamespaces = new Set(
    changes.flatMap(({ before, after }) => (before ?? after)?.metadata.namespace || []),
  )
  const namespaces = [...changedNamespaces].slice(0, maxFallbackNamespaces)
  return {
    ...sources,
    readKind(group, kind, options = {}) {
      const clusterWide = sources.readKind(group, kind, options)
      const listError = getListError(clusterWide)
      if (listError === null || !options.allowPartial || options.namespace) return clusterWide
      const info = sources.servedApis.resources.find(
        resource => resource.group === group && resource.kind === kind,
      )
      if (!info?.namespaced) return clusterWide
      const namespaceResults = namespaces.map(namespace =>
        sources.readKind(group, kind, { ...options, namespace }),
      )
      if (namespaceResults.some(({ state }) => state === 'loading')) return { state: 'loading' }
      const loaded = [clusterWide, ...namespaceResults].filter(result => result.state === 'known')
      if (loaded.length === 0) return clusterWide
      const otherItems = itemsOf(clusterWide).filter(
        ({ metadata }) => !namespaces.includes(metadata.namespace ?? ''),
      )
      const staleSince = loaded.find(result => result.staleSince !== null)?.staleSince ?? null
      const items = [...otherItems, ...namespaceResults.flatMap(itemsOf)]
      return { state: 'known', items, staleSince, partialError: listError }
    },
  }
}
