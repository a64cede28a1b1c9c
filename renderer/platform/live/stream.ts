import { createContext, use, useEffect, useMemo, useRef, useState } from 'react'
import { engine, type OpenedStream } from '#renderer/platform/bridge/index.ts'
import type { AppErrorBody } from '#shared/errors/index.ts'
import type { Contract, ObjectState, ParamsOf, StreamName, UpdateOf, ValueOf } from '#shared/ipc/index.ts'

/** A stream's latest value, which is null until the first one arrives. */
export interface StreamState<Value> {
  readonly value: Value | null
  /** The error that ended the stream. The last value is kept. */
  readonly error: AppErrorBody | null
}

const initialState = { value: null, params: null, error: null }

/** Whether the enclosing view is visible. Streams in background views update once per second. */
export const ViewActiveContext = createContext(true)

export function useIsViewActive(): boolean {
  return use(ViewActiveContext)
}

/**
 * Subscribes to a stream while the component is mounted. Pass `null` params to skip it. When the params
 * change (compared as JSON), the stream is reopened and its value is cleared.
 *
 * @param options.updateWith the param that is sent as a stream update instead, which keeps the stream
 * open and keeps the last value until the next one arrives
 * @returns the stream's state and the params that its value was computed for
 */
export function useStream<S extends StreamName>(
  name: S,
  params: ParamsOf<Contract[S]> | null,
  { updateWith }: { readonly updateWith?: keyof ParamsOf<Contract[S]> & string } = {},
): StreamState<ValueOf<Contract[S]>> & { readonly params: ParamsOf<Contract[S]> | null } {
  const json = JSON.stringify(params)
  const keyJson =
    updateWith === undefined ? json : JSON.stringify({ ...(params as object), [updateWith]: null })
  const key = params === null ? null : `${name} ${keyJson}`
  const stableParams = useStableValue(json, params)
  const isActive = useIsViewActive()
  const streamRef = useRef<OpenedStream<UpdateOf<Contract[S]>> | null>(null)
  const sentParams = useRef(stableParams)
  const [state, setState] = useState<
    StreamState<ValueOf<Contract[S]>> & { readonly key: string | null; readonly params: typeof params }
  >({ key, ...initialState })
  // biome-ignore lint/correctness/useExhaustiveDependencies: the key covers the params that reopen the stream
  useEffect(() => {
    if (key === null || stableParams === null) return
    sentParams.current = stableParams
    const stream = engine.openStream(name, stableParams, {
      value: (value, isOutdated) => {
        if (!isOutdated) setState({ key, value, params: sentParams.current, error: null })
      },
      end: error => {
        if (error !== undefined)
          setState(previous => ({ ...(previous.key === key ? previous : initialState), key, error }))
      },
    })
    streamRef.current = stream
    return () => {
      streamRef.current = null
      stream.close()
    }
  }, [name, key])
  useEffect(() => {
    if (updateWith === undefined || stableParams === null || sentParams.current === stableParams) return
    sentParams.current = stableParams
    const update = stableParams[updateWith] as UpdateOf<Contract[S]>
    streamRef.current?.update(update, { [updateWith]: update })
  }, [stableParams, updateWith])
  useEffect(() => streamRef.current?.setBackground(!isActive))
  return state.key === key ? state : initialState
}

/** Returns the same reference while the key is unchanged, for use in dependency arrays. */
export function useStableValue<T>(key: string | null, value: T): T {
  // biome-ignore lint/correctness/useExhaustiveDependencies: the key identifies the value
  return useMemo(() => value, [key])
}

/** Opens one stream for each set of params. A stream keeps its last value when it ends or is closed. */
export function useStreams<S extends StreamName>(
  name: S,
  paramsList: readonly ParamsOf<Contract[S]>[],
): readonly StreamState<ValueOf<Contract[S]>>[] {
  type State = StreamState<ValueOf<Contract[S]>>
  const stableParamsList = useStableValue(JSON.stringify(paramsList), paramsList)
  const [states, setStates] = useState<Readonly<Record<string, State>>>({})
  useEffect(() => {
    const streams = stableParamsList.map(params => {
      const key = JSON.stringify(params)
      const update = (patch: Partial<State>) =>
        setStates(previous => ({ ...previous, [key]: { ...initialState, ...previous[key], ...patch } }))
      return engine.openStream(name, params, {
        value: value => update({ value, error: null }),
        end: error => error && update({ error }),
      })
    })
    return () => {
      for (const stream of streams) stream.close()
    }
  }, [name, stableParamsList])
  return useMemo(
    () => stableParamsList.map(params => states[JSON.stringify(params)] ?? initialState),
    [stableParamsList, states],
  )
}

/** Why a watched object could not be loaded, or null. */
export function getWatchFailure({ value, error }: StreamState<ObjectState>): AppErrorBody | null {
  return error ?? (value?.status.phase === 'failed' ? value.status.error : null)
}
