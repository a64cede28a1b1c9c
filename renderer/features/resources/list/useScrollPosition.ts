import { type RefObject, useEffect, useRef } from 'react'
import { useLatest } from '#renderer/components/ui/index.ts'
import { useIsViewActive } from '#renderer/platform/live/index.ts'
import { currentAddress, navigate, urlFor } from '#renderer/routing/index.ts'

const debounceMs = 400

export interface ScrollState {
  readonly row: number // The index of the first visible row.
  readonly rowCount: number // The number of rows that match the filter.
  /** True once all sources have finished loading. */
  readonly isLoaded: boolean
  readonly rowHeight: number
}

/** Stores the first visible row in the URL, and restores that position once the row has loaded. */
export function useScrollPosition(container: RefObject<HTMLElement | null>, scroll: ScrollState): void {
  const { row, rowCount, isLoaded, rowHeight } = scroll
  const isActive = useIsViewActive()
  const pendingRow = useRef(row)
  const rowHeightRef = useLatest(rowHeight)
  useEffect(() => {
    const grid = findGrid(container.current)
    if (pendingRow.current === 0 || grid === null || rowCount === 0) return
    // The browser can scroll a row to the top only if the rows below it fill the view.
    if ((rowCount - pendingRow.current) * rowHeight < grid.clientHeight && !isLoaded) return
    grid.scrollTop = pendingRow.current * rowHeight
    pendingRow.current = 0
  }, [container, rowCount, isLoaded, rowHeight])
  useEffect(() => {
    const element = container.current
    if (element === null || !isActive) return
    let timer: ReturnType<typeof setTimeout> | undefined
    const onScroll = (event: Event) => {
      if (event.target !== findGrid(element)) return
      // Cancel the pending restore once the user scrolls.
      pendingRow.current = 0
      clearTimeout(timer)
      timer = setTimeout(() => savePosition(element, rowHeightRef.current), debounceMs)
    }
    element.addEventListener('scroll', onScroll, { capture: true, passive: true })
    return () => {
      clearTimeout(timer)
      element.removeEventListener('scroll', onScroll, { capture: true })
    }
  }, [container, isActive])
}

function savePosition(element: HTMLElement, rowHeight: number): void {
  const route = currentAddress()
  const grid = findGrid(element)
  // The view may have been hidden during the debounce.
  if (route.view !== 'list' || grid === null || grid.offsetParent === null) return
  const row = Math.round(grid.scrollTop / rowHeight)
  if (row === route.query.row) return
  navigate(urlFor.list(route.context, route.resource, { ...route.query, row }), { replace: true })
}

function findGrid(container: HTMLElement | null): HTMLElement | null {
  return container?.querySelector<HTMLElement>('[role=grid]') ?? null
}
