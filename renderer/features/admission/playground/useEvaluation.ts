import { useEffect, useState } from 'react'
import { engine } from '#renderer/platform/bridge/index.ts'
import { useIsViewActive, useStableValue } from '#renderer/platform/live/index.ts'
import { type AppErrorBody, errorBody, isCanceled } from '#shared/errors/index.ts'
import type { PlaygroundInput, PlaygroundResult, TraceQuery } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'

export interface Evaluation {
  /** The latest result. It is kept while the next evaluation runs. */
  readonly result: PlaygroundResult | null
  readonly error: AppErrorBody | null
  /** True if the input or the request has changed since `result` was computed. */
  readonly isOutdated: boolean
}

const debounceMs = 200

/** Evaluates the input against a request, and re-evaluates when either changes. */
export function useEvaluation(
  context: ContextId,
  input: PlaygroundInput | null,
  request: TraceQuery | null,
): Evaluation {
  const params = input === null || request === null ? null : { context, input, query: request }
  const key = params === null ? null : JSON.stringify(params)
  const stableParams = useStableValue(key, params)
  const isViewActive = useIsViewActive()
  const [state, setState] = useState<Omit<Evaluation, 'isOutdated'> & { readonly key: string | null }>({
    key: null,
    result: null,
    error: null,
  })
  const isCurrent = state.key === key
  useEffect(() => {
    if (stableParams === null || isCurrent || !isViewActive) return
    const controller = new AbortController()
    const timer = setTimeout(() => {
      engine.call('admission.evaluate', stableParams, controller.signal).then(
        result => setState({ key, result, error: null }),
        (error: unknown) => {
          if (!isCanceled(error))
            setState(previous => ({ key, result: previous.result, error: errorBody(error) }))
        },
      )
    }, debounceMs)
    return () => {
      clearTimeout(timer)
      controller.abort()
    }
  }, [key, stableParams, isCurrent, isViewActive])
  if (key === null) return { result: null, error: null, isOutdated: false }
  return { result: state.result, error: isCurrent ? state.error : null, isOutdated: !isCurrent }
}
