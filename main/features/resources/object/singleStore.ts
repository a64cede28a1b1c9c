import type { StoreFactory, WatchStore } from '#main/cluster/watch/index.ts'
import type { KubeObject } from '#shared/kube/index.ts'

interface SingleObjectStore extends WatchStore {
  exists: boolean
}

/**
 * A store that reports every version of one object, and null when the object does not exist.
 * It filters by name itself, because some aggregated APIs ignore field selectors.
 */
export function createSingleObjectStore(
  name: string,
  onChange: (object: KubeObject | null) => void,
): StoreFactory<SingleObjectStore> {
  const publish = (object: KubeObject | null): void => {
    store.exists = object !== null
    onChange(object)
  }
  const store: SingleObjectStore = {
    exists: false,
    setColumns: () => undefined,
    begin: () => {
      store.exists = false
    },
    put: item => {
      if (item.name === name) publish(item.object)
    },
    remove: (_namespace, removedName) => {
      if (removedName === name) publish(null)
    },
    commit: () => {
      if (!store.exists) publish(null)
    },
    clear: () => publish(null),
  }
  return { format: 'objects', preserveBigInts: true, preserveMessages: true, create: () => store }
}
