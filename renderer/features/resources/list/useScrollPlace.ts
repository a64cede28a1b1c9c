import { type RefObject, useEffect, useRef } from 'react'
import { useIsViewActive } from '#renderer/platform/live/index.ts'
import { addressOf, currentAddress, navigate } from '#renderer/routing/index.ts'

const rest = 400

export interface ScrollPlace {
  readonly row: number
  readonly matching: number
  /** True once all sources have finished loading. */
  readonly isWhole: boolean
  readonly rowHeight: number
}

/** Stores the first visible row in the URL, and restores that position once the row has loaded. */
export function useScrollPlace(place: RefObject<HTMLElement | null>, scroll: ScrollPlace): void {
  const { row, matching, isWhole, rowHeight } = scroll
  const isActive = useIsViewActive()
  const wanted = useRef(row)
  const height = useRef(rowHeight)
  height.current = rowHeight
  useEffect(() => {
    const grid = gridIn(place.current)
    if (wanted.current === 0 || grid === null || matching === 0) return
    // The browser can scroll a row to the top only if the rows below it fill the view.
    if ((matching - wanted.current) * rowHeight < grid.clientHeight && !isWhole) return
    grid.scrollTop = wanted.current * rowHeight
    wanted.current = 0
  }, [place, matching, isWhole, rowHeight])
  useEffect(() => {
    const element = place.current
    if (element === null || !isActive) return
    let timer: ReturnType<typeof setTimeout> | undefined
    const onScroll = (event: Event) => {
      if (event.target !== gridIn(element)) return
      // Cancel the pending restore once the user scrolls.
      wanted.current = 0
      clearTimeout(timer)
      timer = setTimeout(() => tell(element, height.current), rest)
    }
    element.addEventListener('scroll', onScroll, { capture: true, passive: true })
    return () => {
      clearTimeout(timer)
      element.removeEventListener('scroll', onScroll, { capture: true })
    }
  }, [place, isActive])
}

function tell(element: HTMLElement, rowHeight: number): void {
  const address = currentAddress()
  const grid = gridIn(element)
  // The view may have been hidden during the debounce.
  if (address.view !== 'list' || grid === null || grid.offsetParent === null) return
  const row = Math.round(grid.scrollTop / rowHeight)
  if (row === address.query.row) return
  navigate(addressOf.list(address.context, address.resource, { ...address.query, row }), { replace: true })
}

function gridIn(place: HTMLElement | null): HTMLElement | null {
  return place?.querySelector<HTMLElement>('[role=grid]') ?? null
}
