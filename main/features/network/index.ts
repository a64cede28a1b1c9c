/** Network reachability. The main process watches the cluster, and a worker per stream runs queries. */
import type { HandlersOf, NetworkResult } from '#shared/ipc/index.ts'
import { type NetworkOptions, openNetworkStream } from './session.ts'

export { createNetworkImpact } from './impact.ts'

export function createNetworkHandlers(options: NetworkOptions): HandlersOf<'network'> {
  return {
    'network.view': ({ context, query }, notify) =>
      openNetworkStream<NetworkResult>(options, context, query, notify),
  }
}
