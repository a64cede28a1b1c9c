import type { z } from 'zod'

/** A request-response call. The main process validates `params`; the renderer trusts the result. */
export interface Method<Params extends z.ZodType = z.ZodType, Result = unknown> {
  readonly type: 'method'
  readonly params: Params
  /** Carries the type only; never present at run time. */
  readonly result?: Result
}

/**
 * `state` sends only the latest value once the previous one is acknowledged. `append` sends paced batches and
 * drops nothing. `bytes` pauses the source when it runs out of credit.
 */
export type StreamMode = 'state' | 'append' | 'bytes'

export interface Stream<
  Params extends z.ZodType = z.ZodType,
  Update extends z.ZodType = z.ZodType,
  Value = unknown,
> {
  readonly type: 'stream'
  readonly mode: StreamMode
  readonly params: Params
  /** The schema for updates that the renderer sends to an open stream, such as a table's row window. */
  readonly update: Update
  readonly value?: Value
}

/** Declares a method: `method<Result>()(paramsSchema)`. */
export const method =
  <Result>() =>
  <Params extends z.ZodType>(params: Params): Method<Params, Result> => ({ type: 'method', params })

/** Declares a state stream: `stateStream<Value>()(paramsSchema, updateSchema)`. */
export const stateStream =
  <Value>() =>
  <Params extends z.ZodType, Update extends z.ZodType>(
    params: Params,
    update: Update,
  ): Stream<Params, Update, Value> => ({
    type: 'stream',
    mode: 'state',
    params,
    update,
  })

export type ParamsOf<D> = D extends { readonly params: infer P extends z.ZodType } ? z.infer<P> : never
export type UpdateOf<D> = D extends { readonly update: infer U extends z.ZodType } ? z.infer<U> : never
export type ResultOf<D> = D extends Method<z.ZodType, infer R> ? R : never
export type ValueOf<D> = D extends Stream<z.ZodType, z.ZodType, infer V> ? V : never
