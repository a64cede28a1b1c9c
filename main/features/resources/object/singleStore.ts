import type { StoreFactory, WatchStore } from '#main/cluster/watch/index.ts'
import type { KubeObject } from '#shared/kube/index.ts'

interface SingleStore extends WatchStore {
  exists: boolean
}

/**
 * A store that reports every version of one object, and null when the object does not exist.
 * It filters by name itself, because some aggregated APIs ignore field selectors.
 */
export function createSingleObjectStore(
  name: string,
  onChange: (object: KubeObject | null) => void,
): StoreFactory<SingleStore> {
  const set = (object: KubeObject | null): void => {
    store.exists = object !== null
    onChange(object)
  }
  const store: SingleStore = {
    exists: false,
    setColumns: () => undefined,
    begin: () => {
      store.exists = false
    },
    put: item => {
      if (item.name === name) set(item.object)
    },
    remove: (_namespace, removedName) => {
      if (removedName === name) set(null)
    },
    commit: () => {
      if (!store.exists) set(null)
    },
    clear: () => set(null),
  }
  return { format: 'objects', isExact: true, create: () => store }
}
