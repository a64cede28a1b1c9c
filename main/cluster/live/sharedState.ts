import type { ApiClient } from '#main/cluster/api/index.ts'
import type { OpenState } from '#shared/ipc/index.ts'

export type OpenFor<Update, Value> = (api: ApiClient, notify: () => void) => OpenState<Update, Value>

interface Share<Update, Value> {
  readonly state: OpenState<Update, Value>
  readonly listeners: Set<() => void>
  latest: Value | undefined
}

/** Shares one stream per context among all subscribers. Closes it when the last subscriber leaves. */
export function sharedState<Update, Value>(open: OpenFor<Update, Value>): OpenFor<Update, Value> {
  const shares = new WeakMap<ApiClient, Share<Update, Value>>()
  const start = (api: ApiClient): Share<Update, Value> => {
    const listeners = new Set<() => void>()
    const state = open(api, () => {
      for (const listener of [...listeners]) listener()
    })
    return { state, listeners, latest: undefined }
  }
  return (api, notify) => {
    const share = shares.get(api) ?? start(api)
    const listener = (): void => notify()
    let taken: Value | undefined
    shares.set(api, share)
    share.listeners.add(listener)
    notify()
    return {
      take() {
        share.latest = share.state.take() ?? share.latest
        if (taken === share.latest) return undefined
        taken = share.latest
        return taken
      },
      update: update => share.state.update(update),
      close() {
        if (share.listeners.delete(listener) && share.listeners.size === 0 && shares.delete(api))
          share.state.close()
      },
    }
  }
}

export function mapState<Update, From, To>(
  state: OpenState<Update, From>,
  convert: (value: From) => To,
): OpenState<Update, To> {
  return {
    take() {
      const value = state.take()
      return value === undefined ? undefined : convert(value)
    },
    update: update => state.update(update),
    close: () => state.close(),
  }
}
