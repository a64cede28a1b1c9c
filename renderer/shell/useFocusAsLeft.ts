import { type RefObject, useLayoutEffect, useRef } from 'react'
import { create } from 'zustand'

/** Counts explicit requests to focus the active view. */
const views = create<{ readonly calls: number }>()(() => ({ calls: 0 }))
let followed = 0

/** Moves focus to the active view, even from a terminal in the dock. */
export function callForView(): void {
  views.setState(({ calls }) => ({ calls: calls + 1 }))
}

/**
 * Restores focus when a view becomes active again, since hidden elements lose it. If the view never had
 * focus, focuses its `data-takes-focus` element or its container, so that Tab starts inside the view.
 */
export function useFocusAsLeft(place: RefObject<HTMLElement | null>, isActive: boolean): void {
  const last = useRef<HTMLElement | null>(null)
  const calls = views(state => state.calls)
  useLayoutEffect(() => {
    const element = place.current
    if (element === null || !isActive) return
    const onFocus = (event: FocusEvent) => {
      if (event.target instanceof HTMLElement && event.target !== element) last.current = event.target
    }
    element.addEventListener('focusin', onFocus)
    const isCalled = followed !== calls
    followed = calls
    const take = () => {
      const { activeElement } = document
      if (isCalled ? element.contains(activeElement) : !isFree(activeElement)) return
      const first = element.querySelector<HTMLElement>('[data-takes-focus]') ?? element
      const left = last.current?.isConnected === true ? last.current : first
      left.focus({ preventScroll: true })
    }
    take()
    // Retry in the next frame: a closing dialog, such as the palette, may still trap focus.
    let frame = requestAnimationFrame(() => {
      take()
      // The dialog restores its previous focus one frame later.
      if (isCalled) frame = requestAnimationFrame(take)
    })
    return () => {
      cancelAnimationFrame(frame)
      element.removeEventListener('focusin', onFocus)
    }
  }, [place, isActive, calls])
}

function isFree(element: Element | null): boolean {
  return element === null || element === document.body || element.closest('[hidden]') !== null
}
