/** An engine in the test process, with one open context. */
import { mkdtempSync } from 'node:fs'
import { join } from 'node:path'
import { vi } from 'vitest'
import { waitUntilReady } from '#main/cli/ready.ts'
import { RequestBudget } from '#main/cluster/api/budget.ts'
import { createEngine, type Engine } from '#main/engine/engine.ts'
import type { Contract, ParamsOf, StreamSource, ValueOf } from '#shared/ipc/index.ts'
import type { Cluster } from '../../cluster/harness/index.ts'
import { retry } from '../../support/platform/api.ts'

export interface Stream<Value> extends Disposable {
  /** The latest value, as soon as it has finished loading. */
  loaded(): Promise<Value>
}

export interface Session extends AsyncDisposable {
  readonly context: string
  open<Name extends keyof Engine['handlers']>(
    name: Name,
    params: ParamsOf<Contract[Name]>,
  ): Stream<ValueOf<Contract[Name]>>
  /** Reconnects, as after a network change. */
  wake(): void
}

const loadingPattern =
  /"(complete":false|isLoading":true|pendingCount":[1-9]|label":"[^"]*…"|(\w*[sS]tate|phase)":"(loading|waiting)")/

/** Reads a value only when notified, like the renderer, so that a missed notification fails the test. */
function watch<Value>(name: string, open: (notify: () => void) => StreamSource<never, Value>): Stream<Value> {
  let value: Value | undefined
  let isPending = false
  let isClosed = false
  const notify = (): void => {
    if (isPending) return
    isPending = true
    setImmediate(() => {
      isPending = false
      if (!isClosed) value = state.nextValue() ?? value
    })
  }
  const state = open(notify)
  const read = (): Value => {
    if (value === undefined) throw new Error(`${name} has no value yet`)
    const json = JSON.stringify(value)
    const index = json.search(loadingPattern)
    if (index >= 0) throw new Error(`${name} is still loading: ${json.slice(index, index + 2000)}`)
    return value
  }
  notify()
  return {
    loaded: () => retry(read, 60_000, 25),
    [Symbol.dispose]: () => {
      isClosed = true
      state.close()
    },
  }
}

export async function openSession({ dir, kubeconfig }: Cluster): Promise<Session> {
  const env = { HOME: mkdtempSync(join(dir, 'home-')) }
  const engine = await createEngine({ host: 'serve', version: '0', env, kubeconfig })
  const context =
    engine.kubeconfig.list.get().contexts.find(({ origin }) => origin === 'kubeconfig')?.id ?? ''
  await waitUntilReady(await engine.contexts.open(context))
  return {
    context,
    open: (name, params) =>
      watch(name, notify => Reflect.apply(engine.handlers[name], undefined, [params, notify])),
    wake: () => engine.wake(),
    [Symbol.asyncDispose]: () => engine.close(),
  }
}

/** Returns a function that advances polling timers, such as the one for `/metrics`, by a minute. */
export function controlPolling(): () => void {
  const { after } = RequestBudget.prototype
  const pendingTimers = new Set<() => void>()
  vi.spyOn(RequestBudget.prototype, 'after').mockImplementation(function (
    this: RequestBudget,
    delayMs,
    requests,
    run,
    group,
  ) {
    let remainingMs = delayMs
    const cancel = (): void => {
      pendingTimers.delete(advance)
      timer.cancel()
    }
    const start = (): void => {
      cancel()
      run()
    }
    const advance = (): void => {
      remainingMs -= 60_000
      if (remainingMs <= 0) start()
    }
    const timer = after.call(this, delayMs, requests, start, group)
    pendingTimers.add(advance)
    return { cancel }
  })
  return () => {
    for (const advance of [...pendingTimers]) if (pendingTimers.has(advance)) advance()
  }
}
