import { observeState } from '#shared/async/index.ts'
import type { HandlersOf } from '#shared/ipc/index.ts'
import type { OpenContexts } from './types.ts'

export function resourceHandlers(
  contexts: OpenContexts,
): Omit<HandlersOf<'resources'>, 'resources.namespaces'> {
  return {
    'resources.discovery': ({ context }, notify) => observeState(contexts.get(context).discovery, notify),
    'resources.refresh': async ({ context }) => contexts.get(context).refreshDiscovery(),
    'resources.schema': ({ context, group, version, kind }) =>
      contexts.get(context).schema(group, version, kind),
  }
}
