import type { Contract } from './contract.ts'
import type { Method, ParamsOf, ResultOf, Stream, UpdateOf, ValueOf } from './define.ts'

export type MethodName = { [K in keyof Contract]: Contract[K] extends Method ? K : never }[keyof Contract]
export type StreamName = { [K in keyof Contract]: Contract[K] extends Stream ? K : never }[keyof Contract]

/** If the result is always null, the handler may return nothing. */
type HandlerResult<Result> = [Result] extends [null] ? Promise<null> | Promise<void> : Promise<Result>

/** `signal` aborts when the caller cancels or disconnects. */
export type MethodHandler<M extends MethodName> = (
  params: ParamsOf<Contract[M]>,
  signal: AbortSignal,
) => HandlerResult<ResultOf<Contract[M]>>

/**
 * The source of an open state stream. It calls `notify` when a value may be available. `nextValue` is called once
 * the receiver acknowledges the previous value, coalescing notifications.
 */
export interface StreamSource<Update, Value> {
  /** The latest value, or `undefined` when nothing changed since the last `nextValue`. */
  nextValue(): Value | undefined
  update(update: Update): void
  /** Releases the stream's resources. Called exactly once. */
  close(): void
}

export type StreamHandler<S extends StreamName> = (
  params: ParamsOf<Contract[S]>,
  notify: () => void,
) => StreamSource<UpdateOf<Contract[S]>, ValueOf<Contract[S]>>

/** Handlers for a subset of the contract. `engine.ts` merges the handlers of all domains. */
export type Handlers<Names extends keyof Contract = keyof Contract> = {
  readonly [K in Names]: K extends MethodName
    ? MethodHandler<K>
    : K extends StreamName
      ? StreamHandler<K>
      : never
}

/** All handlers except `host.*`, which each host provides. */
export type EngineHandlers = Handlers<Exclude<keyof Contract, `host.${string}`>>

/** The handlers for one domain prefix, e.g. `HandlersOf<'tables'>`. */
export type HandlersOf<Domain extends string> = Handlers<Extract<keyof Contract, `${Domain}.${string}`>>
