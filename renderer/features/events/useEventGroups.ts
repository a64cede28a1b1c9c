import { useEffect, useRef, useState } from 'react'
import { useIsRecentlyVisible } from '#renderer/components/charts/useVisibleStream.ts'
import { engine, type OpenedStream } from '#renderer/platform/bridge/index.ts'
import { useIsViewActive } from '#renderer/platform/live/index.ts'
import type { AppErrorBody } from '#shared/errors/index.ts'
import type { EventFilter, EventGroups } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'

interface EventGroupsState {
  readonly value: EventGroups | null
  readonly error: AppErrorBody | null
}

/** Streams the event groups that match a filter. Filter changes update the open stream. */
export function useEventGroups(context: ContextId, filter: EventFilter): EventGroupsState {
  const [state, setState] = useState<EventGroupsState & { readonly context: ContextId }>({
    context,
    value: null,
    error: null,
  })
  const streamRef = useRef<OpenedStream<EventFilter> | null>(null)
  const latest = useRef(filter)
  const isVisible = useIsRecentlyVisible()
  const isActive = useIsViewActive()
  useEffect(() => {
    if (!isVisible) return
    const stream = engine.openStream(
      'events.groups',
      { context, filter: latest.current },
      {
        value: (value, isOutdated) => {
          if (!isOutdated) setState({ context, value, error: null })
        },
        end: error => setState(previous => ({ ...previous, error: error ?? null })),
      },
    )
    streamRef.current = stream
    return () => {
      streamRef.current = null
      stream.close()
    }
  }, [context, isVisible])
  useEffect(() => streamRef.current?.setBackground(!isActive))
  const filterKey = JSON.stringify(filter)
  // biome-ignore lint/correctness/useExhaustiveDependencies: filterKey compares the filter by value
  useEffect(() => {
    if (JSON.stringify(latest.current) === filterKey) return
    latest.current = filter
    streamRef.current?.update(filter)
  }, [filterKey])
  return state.context === context ? state : { value: null, error: null }
}
