import { useEffect, useRef, useState } from 'react'
import { useIsLooked } from '#renderer/components/charts/useLooked.ts'
import { engine, type OpenedStream } from '#renderer/platform/bridge/index.ts'
import { useIsViewActive } from '#renderer/platform/live/index.ts'
import type { AppErrorBody } from '#shared/errors/index.ts'
import type { EventFilter, EventGroups } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'

interface Groups {
  readonly value: EventGroups | null
  readonly error: AppErrorBody | null
}

/** Streams the event groups that match a filter. Filter changes update the open stream. */
export function useEventGroups(context: ContextId, filter: EventFilter): Groups {
  const [state, setState] = useState<Groups & { readonly context: ContextId }>({
    context,
    value: null,
    error: null,
  })
  const opened = useRef<OpenedStream<EventFilter> | null>(null)
  const latest = useRef(filter)
  const isLooked = useIsLooked()
  const isActive = useIsViewActive()
  useEffect(() => {
    if (!isLooked) return
    const stream = engine.openStream(
      'events.groups',
      { context, filter: latest.current },
      {
        value: (value, isOutdated) => {
          if (!isOutdated) setState({ context, value, error: null })
        },
        end: error => setState(last => ({ ...last, error: error ?? null })),
      },
    )
    opened.current = stream
    return () => {
      opened.current = null
      stream.close()
    }
  }, [context, isLooked])
  useEffect(() => opened.current?.setBackground(!isActive))
  const text = JSON.stringify(filter)
  // biome-ignore lint/correctness/useExhaustiveDependencies: filterKey compares the filter by value
  useEffect(() => {
    if (JSON.stringify(latest.current) === text) return
    latest.current = filter
    opened.current?.update(filter)
  }, [text])
  return state.context === context ? state : { value: null, error: null }
}
