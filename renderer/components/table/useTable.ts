import { useCallback, useEffect, useRef, useState } from 'react'
import { engine, type OpenedStream } from '#renderer/platform/bridge/index.ts'
import { useIsViewActive, useStable } from '#renderer/platform/live/index.ts'
import { systemClock } from '#shared/async/index.ts'
import type { Contract, ParamsOf, UpdateOf } from '#shared/ipc/index.ts'
import { RowFeed } from './liveRows.ts'
import { emptySnapshot, FrameMerger, type TableSnapshot } from './snapshot.ts'
import type { RowWindow } from './window.ts'

export type ViewParams = Omit<ParamsOf<Contract['tables.view']>, 'window'>

export interface Table {
  readonly snapshot: TableSnapshot
  /** Requests another range of rows. The current rows remain until it arrives. */
  readonly setWindow: (window: RowWindow) => void
}

const initialWindow: RowWindow = { start: 0, count: 120 }

/**
 * Streams table rows from the main process. Filter and sort changes update the open stream; other changes
 * reopen it.
 */
export function useTable(params: ViewParams): Table {
  const { filter, sort, ...sourceParams } = params
  const key = JSON.stringify(sourceParams)
  const source = useStable(key, sourceParams)
  const [state, setState] = useState<{ readonly key: string; readonly snapshot: TableSnapshot }>({
    key,
    snapshot: emptySnapshot,
  })
  const streamRef = useRef<OpenedStream<UpdateOf<Contract['tables.view']>> | null>(null)
  const latest = useRef({ filter, sort, window: initialWindow })
  const isActive = useIsViewActive()
  useEffect(() => {
    const merger = new FrameMerger()
    const feed = new RowFeed(emptySnapshot, systemClock, snapshot => setState({ key, snapshot }))
    latest.current = { ...latest.current, window: initialWindow }
    const stream = engine.openStream(
      'tables.view',
      { ...source, ...latest.current },
      {
        value: (frame, isOutdated) => {
          if (isOutdated) merger.cacheRows(frame)
          else feed.set(merger.merge(frame, feed.current))
        },
        end: error => feed.set({ ...feed.current, error: error ?? null }),
        reopened: () => merger.clear(),
      },
    )
    streamRef.current = stream
    return () => {
      streamRef.current = null
      stream.close()
      feed.close()
    }
  }, [key, source])
  useEffect(() => streamRef.current?.setBackground(!isActive))
  const { column, descending } = sort
  useEffect(() => {
    const next = { column, descending }
    const last = latest.current
    if (last.filter === filter && last.sort.column === column && last.sort.descending === descending) return
    latest.current = { ...last, filter, sort: next }
    streamRef.current?.update({ filter, sort: next })
  }, [filter, column, descending])
  const setWindow = useCallback((window: RowWindow) => {
    if (latest.current.window === window) return
    latest.current = { ...latest.current, window }
    streamRef.current?.update({ window })
  }, [])
  return { snapshot: state.key === key ? state.snapshot : emptySnapshot, setWindow }
}
