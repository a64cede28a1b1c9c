import { useEffect, useRef, useState } from 'react'
import { openReview } from '#renderer/components/panels/review.ts'
import { engine } from '#renderer/platform/bridge/index.ts'
import { type AppErrorBody, assertNever, errorBody, isCancelled } from '#shared/errors/index.ts'
import type {
  ApiCall,
  ApiCallResponse,
  ApiStreamEntry,
  ApiStreamFrame,
  CallRoute,
  ChannelFrame,
} from '#shared/ipc/index.ts'

/** Older stream entries are discarded. */
export const maxBufferedEntries = 1000

export type ResponseState =
  | { readonly type: 'idle' }
  | { readonly type: 'waiting'; readonly route: CallRoute }
  | { readonly type: 'failed'; readonly error: AppErrorBody }
  | { readonly type: 'answer'; readonly response: ApiCallResponse }
  | {
      readonly type: 'stream'
      readonly frame: Omit<ApiStreamFrame, 'entries'>
      readonly entries: readonly ApiStreamEntry[]
    }
  | {
      readonly type: 'channel'
      readonly frame: Omit<ChannelFrame, 'messages'>
      readonly messages: ChannelFrame['messages']
      readonly input: (text: string) => void
    }
  | { readonly type: 'planned' }

export interface RequestSender {
  readonly state: ResponseState
  /** True while a request is pending or a stream is open. */
  readonly isBusy: boolean
  send(route: CallRoute, reveal: boolean): void
  stop(): void
}

/** Sends one API call at a time and cancels it on unmount. */
export function useRequestSender(call: ApiCall): RequestSender {
  const [state, setState] = useState<ResponseState>({ type: 'idle' })
  const cancelRef = useRef<(() => void) | null>(null)
  const [isBusy, setIsBusy] = useState(false)
  useEffect(() => () => cancelRef.current?.(), [])
  const onDone = () => {
    cancelRef.current = null
    setIsBusy(false)
  }
  const stop = () => {
    cancelRef.current?.()
    onDone()
    setState(toStoppedState)
  }
  const send = (route: CallRoute, reveal: boolean) => {
    cancelRef.current?.()
    setIsBusy(true)
    setState({ type: 'waiting', route })
    cancelRef.current = startCall(route, call, reveal, setState, onDone)
  }
  return { state, isBusy, send, stop }
}

function toStoppedState(state: ResponseState): ResponseState {
  if (state.type === 'stream') return { ...state, frame: { ...state.frame, phase: 'ended' } }
  if (state.type === 'channel') return { ...state, frame: { ...state.frame, phase: 'ended' } }
  return state.type === 'waiting' ? { type: 'idle' } : state
}

type StateListener = (state: ResponseState) => void

/** @returns a function that cancels the call */
function startCall(
  route: CallRoute,
  call: ApiCall,
  reveal: boolean,
  onState: StateListener,
  onDone: () => void,
): () => void {
  switch (route) {
    case 'read':
      return sendOnce(
        signal => engine.call('explorer.call', { ...call, reveal }, signal),
        response => onState({ type: 'answer', response }),
        onState,
        onDone,
      )
    case 'plan':
      return sendOnce(
        signal => engine.call('explorer.plan', call, signal),
        plan => {
          onState({ type: 'planned' })
          openReview(plan)
        },
        onState,
        onDone,
      )
    case 'stream':
      return openStream(call, reveal, onState, onDone)
    case 'channel':
      return openChannel(call, onState, onDone)
    default:
      return assertNever(route)
  }
}

function sendOnce<T>(
  request: (signal: AbortSignal) => Promise<T>,
  onSuccess: (value: T) => void,
  onState: StateListener,
  onDone: () => void,
): () => void {
  const controller = new AbortController()
  request(controller.signal).then(
    value => {
      if (controller.signal.aborted) return
      onSuccess(value)
      onDone()
    },
    (error: unknown) => {
      if (controller.signal.aborted || isCancelled(error)) return
      onState({ type: 'failed', error: errorBody(error) })
      onDone()
    },
  )
  return () => controller.abort()
}

function openStream(call: ApiCall, reveal: boolean, onState: StateListener, onDone: () => void): () => void {
  let buffer: readonly ApiStreamEntry[] = []
  const stream = engine.openStream(
    'explorer.stream',
    { ...call, reveal },
    {
      value: ({ entries, ...frame }) => {
        buffer = [...buffer, ...entries].slice(-maxBufferedEntries)
        onState({ type: 'stream', frame, entries: buffer })
        if (frame.phase === 'ended' || frame.phase === 'failed') onDone()
      },
      end: error => {
        if (error !== undefined) onState({ type: 'failed', error })
        onDone()
      },
    },
  )
  return () => stream.close()
}

function openChannel(call: ApiCall, onState: StateListener, onDone: () => void): () => void {
  let buffer: ChannelFrame['messages'] = []
  const stream = engine.openStream('explorer.channel', call, {
    value: ({ messages, ...frame }) => {
      buffer = [...buffer, ...messages].slice(-maxBufferedEntries)
      onState({ type: 'channel', frame, messages: buffer, input: text => stream.update({ input: text }) })
      if (frame.phase === 'ended' || frame.phase === 'failed') onDone()
    },
    end: error => {
      if (error !== undefined) onState({ type: 'failed', error })
      onDone()
    },
  })
  return () => stream.close()
}
