import { useCallback, useEffect, useState } from 'react'
import { engine } from '#renderer/platform/bridge/index.ts'
import { type AppErrorBody, errorBody, isCanceled } from '#shared/errors/index.ts'
import type { Contract, MethodName, ParamsOf, ResultOf } from '#shared/ipc/index.ts'
import { type ContextId, type KubeObject, parseApiVersion, type ResourceInfo } from '#shared/kube/index.ts'
import { useStableValue } from './stream.ts'

export interface CallState<Value> {
  readonly value: Value | null
  readonly error: AppErrorBody | null
  readonly isLoading: boolean
  /** Repeats the call, keeping the current value until the response arrives. */
  readonly refetch: () => void
}

/**
 * Calls a method on mount and whenever the params change, discarding stale responses. Null params skip the
 * call.
 */
export function useCall<M extends MethodName>(
  method: M,
  params: ParamsOf<Contract[M]> | null,
): CallState<ResultOf<Contract[M]>> {
  const key = params === null ? null : `${method} ${JSON.stringify(params)}`
  const stableParams = useStableValue(key, params)
  const [attempt, setAttempt] = useState(0)
  const [state, setState] = useState<{
    readonly key: string | null
    readonly attempt: number
    readonly value: ResultOf<Contract[M]> | null
    readonly error: AppErrorBody | null
  }>({ key: null, attempt: -1, value: null, error: null })
  useEffect(() => {
    if (key === null || stableParams === null) return
    const controller = new AbortController()
    engine.call(method, stableParams, controller.signal).then(
      value => setState({ key, attempt, value, error: null }),
      (error: unknown) => {
        if (!isCanceled(error)) setState({ key, attempt, value: null, error: errorBody(error) })
      },
    )
    return () => controller.abort()
  }, [method, key, stableParams, attempt])
  const refetch = useCallback(() => setAttempt(count => count + 1), [])
  const isCurrent = state.key === key
  return {
    value: isCurrent ? state.value : null,
    error: isCurrent ? state.error : null,
    isLoading: key !== null && (!isCurrent || state.attempt !== attempt),
    refetch,
  }
}

/** The OpenAPI schema of a kind or of an object's kind. Null until it has loaded. */
export function useSchema(context: ContextId, source: KubeObject | ResourceInfo | null | undefined) {
  const { group = '', version = '' } =
    source && 'apiVersion' in source ? parseApiVersion(String(source.apiVersion)) : (source ?? {})
  return useCall('resources.schema', source ? { context, group, version, kind: source.kind } : null).value
}
