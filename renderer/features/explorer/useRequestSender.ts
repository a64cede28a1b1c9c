import { useEffect, useRef, useState } from 'react'
import { openReview } from '#renderer/components/panels/review.ts'
import { engine } from '#renderer/platform/bridge/index.ts'
import { type AppErrorBody, errorBody, isCanceled } from '#shared/errors/index.ts'
import type {
  ApiCall,
  ApiCallResponse,
  ApiStreamEntry,
  ApiStreamFrame,
  CallMode,
  ChannelFrame,
} from '#shared/ipc/index.ts'

/** Older stream entries are discarded. */
export const maxBufferedEntries = 1000

export type ResponseState =
  | { readonly type: 'idle' }
  | { readonly type: 'waiting'; readonly mode: CallMode }
  | { readonly type: 'failed'; readonly error: AppErrorBody }
  | { readonly type: 'response'; readonly response: ApiCallResponse }
  | {
      readonly type: 'stream'
      readonly frame: Omit<ApiStreamFrame, 'entries'>
      readonly entries: readonly ApiStreamEntry[]
    }
  | {
      readonly type: 'channel'
      readonly frame: Omit<ChannelFrame, 'messages'>
      readonly messages: ChannelFrame['messages']
      readonly sendInput: (text: string) => void
    }
  | { readonly type: 'planned' } // A write, which opens the review dialog instead of being sent.

export interface RequestSender {
  readonly state: ResponseState
  /** True while a request is pending or a stream is open. */
  readonly isBusy: boolean
  send(mode: CallMode, revealSecrets: boolean): void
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
  const send = (mode: CallMode, revealSecrets: boolean) => {
    cancelRef.current?.()
    setIsBusy(true)
    setState({ type: 'waiting', mode })
    cancelRef.current = startCall(mode, call, revealSecrets, setState, onDone)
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
  mode: CallMode,
  call: ApiCall,
  revealSecrets: boolean,
  onState: StateListener,
  onDone: () => void,
): () => void {
  const onEnd = (error?: AppErrorBody) => {
    if (error !== undefined) onState({ type: 'failed', error })
    onDone()
  }
  const onFrame = (state: Extract<ResponseState, { readonly frame: unknown }>) => {
    onState(state)
    if (state.frame.phase === 'ended' || state.frame.phase === 'failed') onDone()
  }
  if (mode === 'stream') {
    let buffer: readonly ApiStreamEntry[] = []
    const onValue = ({ entries, ...frame }: ApiStreamFrame) => {
      buffer = [...buffer, ...entries].slice(-maxBufferedEntries)
      onFrame({ type: 'stream', frame, entries: buffer })
    }
    return engine.openStream(
      'explorer.stream',
      { ...call, reveal: revealSecrets },
      { value: onValue, end: onEnd },
    ).close
  }
  if (mode === 'channel') {
    let buffer: ChannelFrame['messages'] = []
    const onValue = ({ messages, ...frame }: ChannelFrame) => {
      buffer = [...buffer, ...messages].slice(-maxBufferedEntries)
      onFrame({ type: 'channel', frame, messages: buffer, sendInput: text => stream.update({ input: text }) })
    }
    const stream = engine.openStream('explorer.channel', call, { value: onValue, end: onEnd })
    return stream.close
  }
  const controller = new AbortController()
  const send = async (): Promise<ResponseState> => {
    if (mode === 'read')
      return {
        type: 'response',
        response: await engine.call('explorer.call', { ...call, reveal: revealSecrets }, controller.signal),
      }
    openReview(await engine.call('explorer.plan', call, controller.signal))
    return { type: 'planned' }
  }
  send()
    .then(onState)
    .then(onDone, (error: unknown) => isCanceled(error) || onEnd(errorBody(error)))
  return () => controller.abort()
}
