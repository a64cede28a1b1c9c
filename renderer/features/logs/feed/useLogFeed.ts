import { useEffect, useMemo, useRef, useState } from 'react'
import { useLatest } from '#renderer/components/ui/index.ts'
import { engine, type OpenedStream } from '#renderer/platform/bridge/index.ts'
import { useStableValue } from '#renderer/platform/live/index.ts'
import { systemClock } from '#shared/async/index.ts'
import type { LogFilter, LogOptions, LogSearch, LogTarget } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import { LogFeed, type LogState } from './LogFeed.ts'

export interface LogRequest {
  readonly context: ContextId
  readonly target: LogTarget
  readonly options: LogOptions
  readonly filter: LogFilter
  /** Null if there is no search. */
  readonly search: LogSearch | null
}

export interface LogFeedState extends LogState {
  readonly feed: LogFeed
}

const initialState: LogState = { stats: null, error: null }
/** The number of lines to request until the grid has measured its viewport. */
const initialLineCount = 120

/**
 * Follows logs while the component is mounted. Filter and search changes update the open stream. Target and
 * option changes start a new one.
 */
export function useLogFeed(request: LogRequest, isActive: boolean): LogFeedState {
  const { context, target, options, filter, search } = request
  const key = JSON.stringify([context, target, options])
  const streamParams = useStableValue(key, { context, target, options })
  const latest = useLatest({ filter, search })
  const [state, setState] = useState<{ readonly feed: LogFeed } & LogState>()
  // biome-ignore lint/correctness/useExhaustiveDependencies: the key covers the context, target and options
  const feed = useMemo(() => {
    const newFeed = new LogFeed(
      crypto.randomUUID(),
      {
        window: { start: 'end', count: initialLineCount },
        filter: { ...latest.current.filter, hidden: [] },
        search: latest.current.search,
        isPaused: false,
      },
      systemClock,
      next => setState({ feed: newFeed, ...next }),
    )
    return newFeed
  }, [key])
  const streamRef = useRef<Pick<OpenedStream<never>, 'setBackground'> | null>(null)
  useEffect(() => {
    const stream = engine.openStream(
      'logs.follow',
      { ...streamParams, session: feed.session, view: feed.view },
      {
        value: (frame, isOutdated) => feed.receive(frame, isOutdated),
        end: error => feed.end(error ?? null),
        reopened: () => feed.onReopened(),
      },
    )
    feed.connect(stream)
    streamRef.current = stream
    return () => {
      streamRef.current = null
      stream.close()
      feed.close()
    }
  }, [feed, streamParams])
  useEffect(() => streamRef.current?.setBackground(!isActive))
  const stableFilter = useStableValue(JSON.stringify(filter), filter)
  const stableSearch = useStableValue(JSON.stringify(search), search)
  useEffect(
    () => feed.updateView({ filter: stableFilter, search: stableSearch }),
    [feed, stableFilter, stableSearch],
  )
  return state?.feed === feed ? state : { feed, ...initialState }
}
