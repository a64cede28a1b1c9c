import { useEffect, useRef, useState } from 'react'
import { engine } from '#renderer/platform/bridge/index.ts'
import { useIsViewActive, useStable } from '#renderer/platform/live/index.ts'
import type { AppErrorBody } from '#shared/errors/index.ts'
import type { Trace, TraceQuestion, TraceView } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'

export type Traced = Extract<TraceView, { readonly state: 'traced' }> & { readonly question: TraceQuestion }

export interface TraceState {
  readonly view: TraceView | null
  /** The last trace. It stays while the next one loads, and while the manifest is invalid. */
  readonly traced: Traced | null
  /** The request has changed since `traced`. */
  readonly isOutdated: boolean
  /** Why the stream ended. */
  readonly error: AppErrorBody | null
}

const initialState: TraceState = { view: null, traced: null, isOutdated: false, error: null }

const typingDebounceMs = 150

type TraceStream = ReturnType<typeof engine.openStream<'admission.trace'>>

/** Whether the manifest was edited. Other changes are sent without a debounce. */
function isTyped(before: TraceQuestion | null, { object, user }: TraceQuestion): boolean {
  if (before === null || before.object.type !== 'text' || object.type !== 'text') return false
  return before.object.text !== object.text && JSON.stringify(before.user) === JSON.stringify(user)
}

/** Large objects arrive as JSON text, so that the main process does not have to parse them. */
function withObjects(view: TraceView): TraceView {
  if (view.state !== 'traced' || view.objectsText === undefined) return view
  const { objectsText, trace, ...rest } = view
  return { ...rest, trace: { ...trace, objects: JSON.parse(objectsText) as Trace['objects'] } }
}

/** The live trace of a request. */
export function useTrace(context: ContextId, question: TraceQuestion | null): TraceState {
  const key = question === null ? null : JSON.stringify(question)
  const request = useStable(key, question)
  const isActive = useIsViewActive()
  const opened = useRef<TraceStream | null>(null)
  const sent = useRef<TraceQuestion | null>(null)
  const [state, setState] = useState<TraceState>(initialState)
  const hasRequest = request !== null
  const latest = useRef(request)
  latest.current = request
  const [attempt, setAttempt] = useState(0)
  // biome-ignore lint/correctness/useExhaustiveDependencies: a new attempt reopens a stream that has ended
  useEffect(() => {
    const first = latest.current
    if (!hasRequest || first === null) return
    setState(initialState)
    sent.current = first
    const stream = engine.openStream(
      'admission.trace',
      { context, question: first },
      {
        value: (received, isOutdated) => {
          if (isOutdated) return
          const view = withObjects(received)
          const traced = sent.current ?? first
          const isOther = latest.current !== sent.current || view.state !== 'traced'
          setState(last => ({
            view,
            traced: view.state === 'traced' ? { ...view, question: traced } : last.traced,
            isOutdated: isOther,
            error: null,
          }))
        },
        end: error => {
          opened.current = null
          // An outdated trace belongs to another request, and no new one will replace it.
          setState(last => ({ ...(last.isOutdated ? initialState : last), error: error ?? null }))
        },
      },
    )
    opened.current = stream
    return () => {
      opened.current = null
      stream.close()
    }
  }, [context, hasRequest, attempt])
  useEffect(() => {
    if (request === null || request === sent.current) return
    setState(last => ({ ...last, isOutdated: true }))
    const send = () => {
      sent.current = request
      if (opened.current === null) setAttempt(count => count + 1)
      else opened.current.update({ question: request })
    }
    if (!isTyped(sent.current, request)) return send()
    const timer = setTimeout(send, typingDebounceMs)
    return () => clearTimeout(timer)
  }, [request])
  useEffect(() => opened.current?.setBackground(!isActive))
  return hasRequest ? state : initialState
}
