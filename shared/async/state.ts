import type { ReadonlyObservable } from './observable.ts'

/**
 * Lets a stream pull values from an observable. `nextValue` returns the current value first, then the latest
 * value if it has changed. `update` is a no-op that the stream interface requires.
 * @param notify called when a value may be available, never before this function returns
 */
export function observeState<T>(
  source: ReadonlyObservable<T>,
  notify: () => void,
): { nextValue(): T | undefined; update(): void; close(): void } {
  let isPending = true
  let isClosed = false
  const unsubscribe = source.subscribe(() => {
    isPending = true
    notify()
  })
  queueMicrotask(() => {
    if (isPending && !isClosed) notify()
  })
  return {
    nextValue: () => {
      if (!isPending) return undefined
      isPending = false
      return source.get()
    },
    update: () => undefined,
    close: () => {
      isClosed = true
      unsubscribe()
    },
  }
}
