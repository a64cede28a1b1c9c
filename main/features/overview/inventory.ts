import type { ApiClient } from '#main/cluster/api/index.ts'
import { defineSummaryStore, LiveView } from '#main/cluster/live/index.ts'
import type { Watches } from '#main/cluster/watch/index.ts'
import type { Clock } from '#shared/async/index.ts'
import type { Overview, StreamSource } from '#shared/ipc/index.ts'
import { isBuiltInGroup, kindInfo, kinds, primaryWorkloads } from '#shared/kinds/index.ts'
import { readNode, summarizeNodes } from './nodes.ts'
import { countByState, createHealthStoreFactory } from './workloads.ts'

const debounceMs = 500

const workloadQueries = primaryWorkloads.map(kind => ({
  ...kind,
  storeFactory: createHealthStoreFactory(kind),
}))
const pvcInfo = kindInfo(kinds.volumeClaim)
const pvcQuery = { ...pvcInfo, storeFactory: createHealthStoreFactory(pvcInfo) }
const nodeQuery = { group: '', kind: 'Node', storeFactory: defineSummaryStore('objects', readNode) }

/** Counts nodes, workloads and PVCs by state. Empty `namespaces` means all. */
export function watchInventory(
  { watches, clock }: { readonly watches: Watches; readonly clock: Clock },
  api: ApiClient,
  notify: () => void,
  namespaces: readonly string[] = [],
): StreamSource<unknown, Overview> {
  const view = new LiveView({ api, watches, clock, notify, debounceMs, isLazy: true })
  const workloadWatches = workloadQueries.map(kind => ({ kind, watch: view.watchKind(kind) }))
  const pvcs = view.watchKind(pvcQuery)
  const nodes = view.watchKind(nodeQuery)
  return view.start(() => ({
    nodes: summarizeNodes(nodes),
    workloads: workloadWatches
      .filter(({ kind, watch }) => isBuiltInGroup(kind.group) || watch.getStatus().state !== 'notServed')
      .map(({ kind, watch }) => countByState(watch, kind, namespaces)),
    claims: countByState(pvcs, pvcInfo, namespaces),
  }))
}
