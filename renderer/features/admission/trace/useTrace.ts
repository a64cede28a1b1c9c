import { useEffect, useRef, useState } from 'react'
import { useLatest } from '#renderer/components/ui/index.ts'
import { engine } from '#renderer/platform/bridge/index.ts'
import { useIsViewActive, useStableValue } from '#renderer/platform/live/index.ts'
import type { AppErrorBody } from '#shared/errors/index.ts'
import type { Trace, TraceQuery, TraceView } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'

export type CompletedTrace = Extract<TraceView, { readonly state: 'traced' }> & {
  readonly request: TraceQuery
}

export interface TraceState {
  readonly view: TraceView | null
  /** The last trace. It stays while the next one loads, and while the manifest is invalid. */
  readonly lastTrace: CompletedTrace | null
  /** The request has changed since `lastTrace`. */
  readonly isOutdated: boolean
  /** Why the stream ended. */
  readonly error: AppErrorBody | null
}

const initialState: TraceState = { view: null, lastTrace: null, isOutdated: false, error: null }

const typingDebounceMs = 150

type TraceStream = ReturnType<typeof engine.openStream<'admission.trace'>>

/** Whether the manifest was edited. Other changes are sent without a debounce. */
function isManifestEdit(before: TraceQuery | null, { object, user }: TraceQuery): boolean {
  if (before === null || before.object.type !== 'text' || object.type !== 'text') return false
  return before.object.text !== object.text && JSON.stringify(before.user) === JSON.stringify(user)
}

/** Large objects arrive as JSON text, so that the main process does not have to parse them. */
function parseObjects(view: TraceView): TraceView {
  if (view.state !== 'traced' || view.objectsJson === undefined) return view
  const { objectsJson, trace, ...rest } = view
  return { ...rest, trace: { ...trace, objects: JSON.parse(objectsJson) as Trace['objects'] } }
}

/** The live trace of a request. */
export function useTrace(context: ContextId, input: TraceQuery | null): TraceState {
  const key = input === null ? null : JSON.stringify(input)
  const request = useStableValue(key, input)
  const isActive = useIsViewActive()
  const streamRef = useRef<TraceStream | null>(null)
  const lastSent = useRef<TraceQuery | null>(null)
  const [state, setState] = useState<TraceState>(initialState)
  const hasRequest = request !== null
  const latest = useLatest(request)
  const [attempt, setAttempt] = useState(0)
  // biome-ignore lint/correctness/useExhaustiveDependencies: a new attempt reopens a stream that has ended
  useEffect(() => {
    const initialRequest = latest.current
    if (!hasRequest || initialRequest === null) return
    setState(initialState)
    lastSent.current = initialRequest
    const stream = engine.openStream(
      'admission.trace',
      { context, query: initialRequest },
      {
        value: (received, isForOldRequest) => {
          if (isForOldRequest) return
          const view = parseObjects(received)
          const sentRequest = lastSent.current ?? initialRequest
          const isTraceOutdated = latest.current !== lastSent.current || view.state !== 'traced'
          setState(previous => ({
            view,
            lastTrace: view.state === 'traced' ? { ...view, request: sentRequest } : previous.lastTrace,
            isOutdated: isTraceOutdated,
            error: null,
          }))
        },
        end: error => {
          streamRef.current = null
          // Discard a trace of an earlier request, because the closed stream will never update it.
          setState(previous => ({ ...(previous.isOutdated ? initialState : previous), error: error ?? null }))
        },
      },
    )
    streamRef.current = stream
    return () => {
      streamRef.current = null
      stream.close()
    }
  }, [context, hasRequest, attempt])
  useEffect(() => {
    if (request === null || request === lastSent.current) return
    setState(previous => ({ ...previous, isOutdated: true }))
    const send = () => {
      lastSent.current = request
      if (streamRef.current === null) setAttempt(count => count + 1)
      else streamRef.current.update({ query: request })
    }
    if (!isManifestEdit(lastSent.current, request)) return send()
    const timer = setTimeout(send, typingDebounceMs)
    return () => clearTimeout(timer)
  }, [request])
  useEffect(() => streamRef.current?.setBackground(!isActive))
  return hasRequest ? state : initialState
}
