import type { ApiClient } from '#main/cluster/api/index.ts'
import { factStores, LiveView } from '#main/cluster/live/index.ts'
import type { Watches } from '#main/cluster/watch/index.ts'
import type { Clock } from '#shared/async/index.ts'
import type { OpenState, Overview } from '#shared/ipc/index.ts'
import { isBuiltInGroup, kindInfo, kinds, primaryWorkloads } from '#shared/kinds/index.ts'
import { readNode, summarizeNodes } from './nodes.ts'
import { countByState, healthStores } from './workloads.ts'

const debounceMs = 500

const workloadKinds = primaryWorkloads.map(kind => ({ ...kind, stores: healthStores(kind) }))
const claims = kindInfo(kinds.volumeClaim)
const claimKind = { ...claims, stores: healthStores(claims) }
const nodeKind = { group: '', kind: 'Node', stores: factStores('objects', readNode) }

/** Counts nodes, workloads and PVCs by state. */
export function inventoryView(
  { watches, clock }: { readonly watches: Watches; readonly clock: Clock },
  api: ApiClient,
  notify: () => void,
): OpenState<unknown, Overview> {
  const view = new LiveView({ api, watches, clock, notify, debounceMs, isLazy: true })
  const workloadWatches = workloadKinds.map(kind => ({ kind, watch: view.watchKind(kind) }))
  const volumes = view.watchKind(claimKind)
  const nodes = view.watchKind(nodeKind)
  return view.start(() => ({
    nodes: summarizeNodes(nodes),
    workloads: workloadWatches
      .filter(({ kind, watch }) => isBuiltInGroup(kind.group) || watch.source().state !== 'notServed')
      .map(({ kind, watch }) => countByState(watch, kind)),
    claims: countByState(volumes, claims),
  }))
}
