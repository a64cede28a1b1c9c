import { useCallback, useEffect, useRef, useState } from 'react'
import { engine, type OpenedStream } from '#renderer/platform/bridge/index.ts'
import { useIsViewActive, useStableValue } from '#renderer/platform/live/index.ts'
import { systemClock } from '#shared/async/index.ts'
import type { Contract, ParamsOf, UpdateOf } from '#shared/ipc/index.ts'
import { RowFeed } from './liveRows.ts'
import { emptySnapshot, FrameMerger, type TableSnapshot } from './snapshot.ts'
import { initialWindow, type RowWindow } from './window.ts'

export type ViewParams = Omit<ParamsOf<Contract['tables.view']>, 'window'>

export interface Table {
  readonly snapshot: TableSnapshot
  /** Requests another range of rows. The current rows remain until it arrives. */
  readonly setWindow: (window: RowWindow) => void
}

/** Streams rows from the main process. Filter and sort changes update the stream; other changes reopen it. */
export function useTable(params: ViewParams): Table {
  const { filter, sort, ...sourceParams } = params
  const key = JSON.stringify(sourceParams)
  const stableParams = useStableValue(key, sourceParams)
  const [state, setState] = useState({ key, snapshot: emptySnapshot })
  const streamRef = useRef<OpenedStream<UpdateOf<Contract['tables.view']>> | null>(null)
  const latestParams = useRef({ filter, sort, window: initialWindow })
  const isActive = useIsViewActive()
  useEffect(() => {
    const merger = new FrameMerger()
    const rowFeed = new RowFeed(emptySnapshot, systemClock, snapshot => setState({ key, snapshot }))
    latestParams.current = { ...latestParams.current, window: initialWindow }
    const stream = engine.openStream(
      'tables.view',
      { ...stableParams, ...latestParams.current },
      {
        value: (frame, isOutdated) => {
          if (isOutdated) merger.cacheRows(frame)
          else rowFeed.set(merger.merge(frame, rowFeed.current))
        },
        end: error => rowFeed.set({ ...rowFeed.current, error: error ?? null }),
        reopened: () => merger.clear(),
      },
    )
    streamRef.current = stream
    return () => {
      streamRef.current = null
      stream.close()
      rowFeed.close()
    }
  }, [key, stableParams])
  useEffect(() => streamRef.current?.setBackground(!isActive))
  const { column, descending } = sort
  useEffect(() => {
    const nextSort = { column, descending }
    const previous = latestParams.current
    const isSameSort = previous.sort.column === column && previous.sort.descending === descending
    if (previous.filter === filter && isSameSort) return
    latestParams.current = { ...previous, filter, sort: nextSort }
    streamRef.current?.update({ filter, sort: nextSort })
  }, [filter, column, descending])
  const setWindow = useCallback((window: RowWindow) => {
    if (latestParams.current.window === window) return
    latestParams.current = { ...latestParams.current, window }
    streamRef.current?.update({ window })
  }, [])
  return { snapshot: state.key === key ? state.snapshot : emptySnapshot, setWindow }
}
