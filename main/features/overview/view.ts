import type { ApiClient } from '#main/cluster/api/index.ts'
import { ComputedState, factStores, KindWatch } from '#main/cluster/live/index.ts'
import type { Watches } from '#main/cluster/watch/index.ts'
import type { Clock } from '#shared/async/index.ts'
import type { OpenState, Overview } from '#shared/ipc/index.ts'
import { readNode, summarizeNodes } from './nodes.ts'
import { claims, countByState, healthStores, workloads } from './workloads.ts'

const debounceMs = 500

const workloadKinds = workloads.map(kind => ({ ...kind, stores: healthStores(kind) }))
const claimKind = { ...claims, stores: healthStores(claims) }
const nodeKind = { group: '', kind: 'Node', stores: factStores('objects', readNode) }

/** Counts nodes, workloads and PVCs by state. */
export function inventoryView(
  { watches, clock }: { readonly watches: Pick<Watches, 'share'>; readonly clock: Clock },
  api: ApiClient,
  notify: () => void,
): OpenState<unknown, Overview> {
  const state = new ComputedState<Overview>({
    clock,
    notify,
    debounceMs,
    compute: () => ({
      nodes: summarizeNodes(nodes),
      workloads: workloadWatches.map(({ kind, watch }) => countByState(watch, kind)),
      claims: countByState(volumes, claims),
    }),
    release: () => {
      unsubscribe()
      for (const watch of allWatches) watch.close()
    },
  })
  const options = { api, watches, onChange: (): void => state.invalidate() }
  const workloadWatches = workloadKinds.map(kind => ({ kind, watch: new KindWatch(options, kind) }))
  const volumes = new KindWatch(options, claimKind)
  const nodes = new KindWatch(options, nodeKind)
  const allWatches = [...workloadWatches.map(({ watch }) => watch), volumes, nodes]
  const unsubscribe = api.discovery.subscribe(() => {
    for (const watch of allWatches) watch.syncDiscovery()
    state.invalidate()
  })
  state.invalidate()
  return state
}
