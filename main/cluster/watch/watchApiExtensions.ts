import type { ApiClient } from '#main/cluster/api/index.ts'
import type { Clock, Timer } from '#shared/async/index.ts'
import { backgroundStoreFactory, ObjectWatchHandle } from './objectStore.ts'
import type { Watches } from './types.ts'

/** Resources that add or remove kinds. */
const extensionResources = [
  { group: 'apiextensions.k8s.io', version: 'v1', resource: 'customresourcedefinitions' },
  { group: 'apiregistration.k8s.io', version: 'v1', resource: 'apiservices' },
]

/** The server needs a moment to start serving a new CRD, so refresh twice. */
const refreshDelaysMs = [300, 2500]

/**
 * Refreshes discovery when a CRD or APIService changes, so that new kinds appear without a reconnect. If
 * watching them is forbidden, only the regular discovery refresh applies.
 * @returns a function that stops the watches
 */
export function watchApiExtensions(api: ApiClient, watches: Watches, clock: Clock): () => void {
  let timers: readonly Timer[] = []
  const scheduleRefresh = (): void => {
    for (const timer of timers) timer.cancel()
    timers = refreshDelaysMs.map(delay => clock.after(delay, () => void api.refreshDiscovery()))
  }
  const handles = extensionResources.map(resource => {
    const target = { resource, namespace: '', labelSelector: '', fieldSelector: '' }
    const watch = new ObjectWatchHandle(watches.share(api, target, backgroundStoreFactory), clock)
    let syncedVersion: number | null = null
    watch.subscribe(() => {
      if (syncedVersion !== null && syncedVersion !== watch.changes.version) scheduleRefresh()
      syncedVersion = watch.isSynced ? watch.changes.version : null
    })
    return watch
  })
  return () => {
    for (const timer of timers) timer.cancel()
    for (const watch of handles) watch.release()
  }
}
