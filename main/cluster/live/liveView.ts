import type { ApiClient } from '#main/cluster/api/index.ts'
import type { Watches } from '#main/cluster/watch/index.ts'
import type { ServedResources } from '#shared/apiserver/request/served.ts'
import type { Clock } from '#shared/async/index.ts'
import type { OpenState } from '#shared/ipc/index.ts'
import { type ObjectListState, parseApiVersion, type ResourceInfo } from '#shared/kube/index.ts'
import { ComputedState } from './computedState.ts'
import { type LiveQuery, WatchSet } from './watchSet.ts'

/** The data available to a live view: discovery and on-demand watches. */
export interface Sources {
  readonly served: ServedResources
  /** Reads the preferred version of a kind. The result is `loading` until discovery completes. */
  readKind(group: string, kind: string, options?: Omit<LiveQuery, 'info'>): ObjectListState
  read(query: LiveQuery): ObjectListState
  readonly now: number
}

const defaultDebounceMs = 50
/** Certificates expire without a watch event, so views are also recomputed periodically. */
const refreshMs = 60_000

export interface LiveViewOptions<Value> {
  readonly api: ApiClient
  readonly watches: Pick<Watches, 'objects'>
  readonly clock: Clock
  readonly notify: () => void
  /** Everything that this function reads is watched. */
  readonly compute: (sources: Sources) => Value | Promise<Value>
  readonly debounceMs?: number
  /** Subscribes to inputs other than watches. Returns the unsubscribe function. */
  readonly attach?: (onChange: () => void) => () => void
}

/** Computes a value from watched objects. Recomputes it when they change, and emits it if it differs. */
export function liveView<Value>(options: LiveViewOptions<Value>): OpenState<unknown, Value> {
  const { api, clock, notify } = options
  const onChange = (): void => state.invalidate()
  const watchSet = new WatchSet(api, options.watches, onChange)
  const state = new ComputedState<Value>({
    clock,
    notify,
    debounceMs: options.debounceMs ?? defaultDebounceMs,
    isEager: true,
    compute() {
      const value = options.compute(createSources(api, watchSet, clock.now()))
      if (value instanceof Promise) return value.finally(() => watchSet.releaseUnused())
      watchSet.releaseUnused()
      return value
    },
    release() {
      timer.cancel()
      unsubscribe()
      detach?.()
      watchSet.close()
    },
  })
  const refresh = (): void => {
    timer = clock.after(refreshMs, refresh)
    onChange()
  }
  let timer = clock.after(refreshMs, refresh)
  const unsubscribe = api.discovery.subscribe(onChange)
  const detach = options.attach?.(onChange)
  state.flush()
  return { take: () => state.take(), update: () => undefined, close: () => state.close() }
}

/** Creates `Sources` that register every read with `watchSet`. */
export function createSources(api: ApiClient, watchSet: WatchSet, now: number): Sources {
  const discovery = api.discovery.get()
  const failedGroups = new Set(discovery.failures.map(entry => parseApiVersion(entry.groupVersion).group))
  const read = (query: LiveQuery) => watchSet.read(query)
  return {
    served: { resources: discovery.resources, failedGroups },
    read,
    readKind(group, kind, options = {}) {
      const info = findServedKind(api, group, kind)
      if (info !== null) return read({ ...options, info })
      if (discovery.readAt === 0) return { state: 'loading' }
      const failure = discovery.failures.find(entry => parseApiVersion(entry.groupVersion).group === group)
      return failure === undefined ? { state: 'notServed' } : { state: 'unreadable', error: failure.error }
    },
    now,
  }
}

// The preferred version of the group may lack a kind that an older version still has.
function findServedKind(api: ApiClient, group: string, kind: string): ResourceInfo | null {
  const preferred = api.findKind(group, kind)
  if (preferred !== null) return preferred
  const all = api.discovery.get().resources.filter(entry => entry.group === group && entry.kind === kind)
  return all[0] ?? null
}
