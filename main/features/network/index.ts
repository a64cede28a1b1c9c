/**
 * Network reachability. The main process watches the inputs, and each stream has a worker that owns the
 * model.
 */
import type { HandlersOf, NetworkResult } from '#shared/ipc/index.ts'
import { type NetworkOptions, openNetwork } from './session.ts'

export { networkImpact } from './impact.ts'

export function createNetwork(options: NetworkOptions): HandlersOf<'network'> {
  return {
    'network.view': ({ context, query }, notify) =>
      openNetwork<NetworkResult>(options, context, query, notify),
  }
}
