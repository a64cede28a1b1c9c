import { expect, onTestFinished } from 'vitest'
import { waitForSettled } from '#main/cluster/live/index.ts'
import type { Engine } from '#main/engine/engine.ts'
import { contract } from '#shared/ipc/contract.ts'
import type { Contract, ParamsOf, ResultOf, StreamSource, ValueOf } from '#shared/ipc/index.ts'
import { mapValues } from '#shared/kube/index.ts'

type Name = keyof Engine['handlers']
type Handler = (params: unknown, signalOrNotify: unknown) => unknown

/** Shorter than the test's timeout, so that a failure names the stream. */
const readTimeoutMs = 90_000
const { signal } = new AbortController()

/** Records every result and stream value of an engine, including those that are sent while it loads. */
export class Recorder {
  readonly outputs = new Map<string, string>()
  readonly engine: Engine

  constructor(engine: Engine) {
    const handlers = mapValues(engine.handlers, (handler, name) =>
      this.#wrap(name as Name, handler as Handler),
    )
    this.engine = { ...engine, handlers: handlers as Engine['handlers'] }
  }

  call<Method extends Name>(
    name: Method,
    params: ParamsOf<Contract[Method]>,
  ): Promise<ResultOf<Contract[Method]>> {
    return (this.engine.handlers[name] as Handler)(params, signal) as Promise<ResultOf<Contract[Method]>>
  }

  /** Waits until the JSON of a value matches. The stream stays open until the test ends. */
  async read<Stream extends Name>(
    name: Stream,
    params: ParamsOf<Contract[Stream]>,
    pattern = /planted/,
  ): Promise<ValueOf<Contract[Stream]>> {
    const open = (notify: () => void) => {
      const stream = (this.engine.handlers[name] as Handler)(params, notify) as StreamSource<
        never,
        ValueOf<Contract[Stream]>
      >
      onTestFinished(() => stream.close())
      return { nextValue: () => stream.nextValue(), close: () => undefined }
    }
    const value = await waitForSettled(
      open,
      next => pattern.test(JSON.stringify(next)),
      signal,
      readTimeoutMs,
    )
    expect.soft(JSON.stringify(value), name).toMatch(pattern)
    return value
  }

  #wrap(name: Name, handler: Handler): Handler {
    const record = (value: unknown): unknown => {
      if (value !== undefined)
        this.outputs.set(name, `${this.outputs.get(name) ?? ''}${JSON.stringify(value)}`)
      return value
    }
    if (contract[name].type === 'method') return async (params, abort) => record(await handler(params, abort))
    return (params, notify) => {
      const stream = handler(params, notify) as StreamSource<never, unknown>
      return { nextValue: () => record(stream.nextValue()), close: () => stream.close() }
    }
  }
}
