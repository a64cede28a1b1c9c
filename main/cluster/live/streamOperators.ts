import type { ApiClient } from '#main/cluster/api/index.ts'
import type { StreamSource } from '#shared/ipc/index.ts'

export type StreamFactory<Update, Value> = (api: ApiClient, notify: () => void) => StreamSource<Update, Value>

interface SharedStream<Update, Value> {
  readonly source: StreamSource<Update, Value>
  readonly listeners: Set<() => void>
  latest: Value | undefined
}

/** Shares one stream per context among all subscribers. Closes it when the last subscriber leaves. */
export function shareStream<Update, Value>(open: StreamFactory<Update, Value>): StreamFactory<Update, Value> {
  const streams = new WeakMap<ApiClient, SharedStream<Update, Value>>()
  const start = (api: ApiClient): SharedStream<Update, Value> => {
    const listeners = new Set<() => void>()
    const source = open(api, () => {
      for (const listener of [...listeners]) listener()
    })
    return { source, listeners, latest: undefined }
  }
  return (api, notify) => {
    const stream = streams.get(api) ?? start(api)
    const listener = (): void => notify()
    let lastEmitted: Value | undefined
    streams.set(api, stream)
    stream.listeners.add(listener)
    notify()
    return {
      nextValue() {
        stream.latest = stream.source.nextValue() ?? stream.latest
        if (lastEmitted === stream.latest) return undefined
        lastEmitted = stream.latest
        return lastEmitted
      },
      update: update => stream.source.update(update),
      close() {
        if (stream.listeners.delete(listener) && stream.listeners.size === 0 && streams.delete(api))
          stream.source.close()
      },
    }
  }
}

export function mapStream<Update, From, To>(
  source: StreamSource<Update, From>,
  convert: (value: From) => To,
): StreamSource<Update, To> {
  return {
    nextValue() {
      const value = source.nextValue()
      return value === undefined ? undefined : convert(value)
    },
    update: update => source.update(update),
    close: () => source.close(),
  }
}

/** Creates one instance per context on first use, and closes it with the context's session. */
export function perSession<T extends { close(): void }>(
  create: (api: ApiClient) => T,
): (api: ApiClient) => T {
  const instances = new Map<ApiClient, T>()
  return api => {
    const existing = instances.get(api)
    if (existing !== undefined) return existing
    const instance = create(api)
    instances.set(api, instance)
    const unsubscribe = api.session.state.subscribe(({ phase }) => {
      if (phase !== 'closed') return
      unsubscribe()
      instances.delete(api)
      instance.close()
    })
    return instance
  }
}

/** Emits the latest values of all streams when any of them changes. A value is undefined until it arrives. */
export function combineStreams<From, To>(
  streams: readonly StreamSource<unknown, From>[],
  combine: (values: readonly (From | undefined)[]) => To,
): StreamSource<unknown, To> {
  let latest: readonly (From | undefined)[] = []
  return {
    nextValue() {
      const updates = streams.map(stream => stream.nextValue())
      if (updates.every(value => value === undefined)) return undefined
      latest = updates.map((value, index) => value ?? latest[index])
      return combine(latest)
    },
    update: () => undefined,
    close() {
      for (const stream of streams) stream.close()
    },
  }
}

/**
 * Wraps a source as a stream. `nextValue()` returns the initial value, and then undefined until the source calls
 * `onChange`.
 */
export function streamChanges<Update, Value>(
  notify: () => void,
  open: (onChange: () => void) => { nextValue(): Value; update?(update: Update): void; close(): void },
): StreamSource<Update, Value> {
  let isChanged = true
  const source = open(() => {
    isChanged = true
    notify()
  })
  return {
    nextValue() {
      if (!isChanged) return undefined
      isChanged = false
      return source.nextValue()
    },
    update: update => source.update?.(update),
    close: () => source.close(),
  }
}

/** Streams the progress and result of a task. Closing the stream aborts the task. */
export function streamTask<Value>(
  notify: () => void,
  run: (signal: AbortSignal, publish: (value: Value) => void) => Promise<Value>,
): StreamSource<unknown, Value> {
  const controller = new AbortController()
  let state: { readonly value?: Value } | { readonly error: unknown } = {}
  const setState = (next: typeof state): void => {
    state = next
    if (!controller.signal.aborted) notify()
  }
  const publish = (value: Value): void => setState({ value })
  run(controller.signal, publish).then(publish, (error: unknown) => setState({ error }))
  return {
    nextValue() {
      if ('error' in state) throw state.error
      const { value } = state
      state = {}
      return value
    },
    update: () => undefined,
    close: () => controller.abort(),
  }
}
