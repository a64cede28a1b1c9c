import { observeState } from '#shared/async/index.ts'
import type { HandlersOf } from '#shared/ipc/index.ts'
import { completePath } from './completePath.ts'
import type { SnapshotRegistry } from './snapshotRegistry.ts'

/**
 * Handlers for the `snapshots.*` methods.
 * @param home the user's home folder
 */
export function snapshotHandlers(registry: SnapshotRegistry, home: string): HandlersOf<'snapshots'> {
  return {
    'snapshots.list': (_params, notify) => observeState(registry.list, notify),
    'snapshots.add': async ({ paths, cluster }) => ({
      context: await registry.add(paths, { persist: true, cluster }),
    }),
    'snapshots.assumeComplete': async ({ context, assumeComplete }) =>
      registry.setComplete(context, assumeComplete),
    'snapshots.remove': async ({ context }) => registry.remove(context),
    'snapshots.completePath': ({ prefix }) => completePath(prefix, home),
  }
}
