import type { ApiClient } from '#main/cluster/api/index.ts'
import type { Watches } from '#main/cluster/watch/index.ts'
import type { Served } from '#shared/apiserver/request/served.ts'
import type { Clock } from '#shared/async/index.ts'
import type { OpenState } from '#shared/ipc/index.ts'
import { type Known, parseApiVersion, type ResourceInfo } from '#shared/kube/index.ts'
import { ComputedState } from './computedState.ts'
import { type Wanted, WatchSet } from './watchSet.ts'

/** The data available to a live view: discovery and on-demand watches. */
export interface Sources {
  readonly served: Served
  /** Reads the preferred version of a kind. The result is `loading` until discovery completes. */
  readKind(group: string, kind: string, options?: Omit<Wanted, 'info'>): Known
  read(wanted: Wanted): Known
  readonly now: number
}

const defaultDebounceMs = 50
/** Certificates expire without a watch event, so views are also recomputed periodically. */
const refreshMs = 60_000

export interface LiveViewSetup<Value> {
  readonly api: ApiClient
  readonly watches: Pick<Watches, 'objects'>
  readonly clock: Clock
  readonly notify: () => void
  /** Everything that this function reads is watched. */
  readonly compute: (sources: Sources) => Value | Promise<Value>
  readonly gather?: number
  /** Subscribes to inputs other than watches. Returns the unsubscribe function. */
  readonly attach?: (changed: () => void) => () => void
}

/** Computes a value from watched objects. Recomputes it when they change, and emits it if it differs. */
export function liveView<Value>(setup: LiveViewSetup<Value>): OpenState<unknown, Value> {
  const { api, clock, notify } = setup
  const changed = (): void => state.changed()
  const set = new WatchSet(api, setup.watches, changed)
  const state = new ComputedState<Value>({
    clock,
    notify,
    pause: setup.gather ?? defaultDebounceMs,
    isEager: true,
    make() {
      const value = setup.compute(sourcesOf(api, set, clock.now()))
      if (value instanceof Promise) return value.finally(() => set.settle())
      set.settle()
      return value
    },
    release() {
      timer.cancel()
      unsubscribe()
      detach?.()
      set.close()
    },
  })
  const refresh = (): void => {
    timer = clock.after(refreshMs, refresh)
    changed()
  }
  let timer = clock.after(refreshMs, refresh)
  const unsubscribe = api.discovery.subscribe(changed)
  const detach = setup.attach?.(changed)
  state.flush()
  return { take: () => state.take(), update: () => undefined, close: () => state.close() }
}

/** Creates `Sources` that register every read with `watchSet`. */
export function sourcesOf(api: ApiClient, set: WatchSet, now: number): Sources {
  const discovery = api.discovery.get()
  const failedGroups = new Set(discovery.failures.map(each => parseApiVersion(each.groupVersion).group))
  const read = (wanted: Wanted) => set.read(wanted)
  return {
    served: { resources: discovery.resources, failedGroups },
    read,
    readKind(group, kind, options = {}) {
      const info = servedKind(api, group, kind)
      if (info !== null) return read({ ...options, info })
      if (discovery.readAt === 0) return { state: 'loading' }
      const failure = discovery.failures.find(each => parseApiVersion(each.groupVersion).group === group)
      return failure === undefined ? { state: 'notServed' } : { state: 'unreadable', error: failure.error }
    },
    now,
  }
}

// The preferred version of the group may lack a kind that an older version still has.
function servedKind(api: ApiClient, group: string, kind: string): ResourceInfo | null {
  const found = api.findKind(group, kind)
  if (found !== null) return found
  const all = api.discovery.get().resources.filter(each => each.group === group && each.kind === kind)
  return all[0] ?? null
}
