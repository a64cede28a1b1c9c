import type { ApiClient } from '#main/cluster/api/index.ts'
import { ComputedState, FollowedKind, factStores } from '#main/cluster/live/index.ts'
import type { Watches } from '#main/cluster/watch/index.ts'
import type { Clock } from '#shared/async/index.ts'
import type { OpenState, Overview } from '#shared/ipc/index.ts'
import { nodeFacts, readNode } from './nodes.ts'
import { claims, healthStores, talliesOf, workloads } from './workloads.ts'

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
    pause: debounceMs,
    make: () => ({
      nodes: nodeFacts(nodes),
      workloads: counted.map(({ kind, followed }) => talliesOf(followed, kind)),
      claims: talliesOf(volumes, claims),
    }),
    release: () => {
      unsubscribe()
      for (const followed of all) followed.close()
    },
  })
  const setup = { api, watches, changed: (): void => state.changed() }
  const counted = workloadKinds.map(kind => ({ kind, followed: new FollowedKind(setup, kind) }))
  const volumes = new FollowedKind(setup, claimKind)
  const nodes = new FollowedKind(setup, nodeKind)
  const all = [...counted.map(({ followed }) => followed), volumes, nodes]
  const unsubscribe = api.discovery.subscribe(() => {
    for (const followed of all) followed.look()
    state.changed()
  })
  state.changed()
  return state
}
