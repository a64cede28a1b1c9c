import { type RefObject, useLayoutEffect, useRef } from 'react'
import { create } from 'zustand'

/** Counts explicit requests to focus the active view. */
const focusStore = create<{ readonly requestCount: number }>()(() => ({ requestCount: 0 }))
let handledRequestCount = 0

/** Moves focus to the active view, even from a terminal in the dock. */
export function requestViewFocus(): void {
  focusStore.setState(({ requestCount }) => ({ requestCount: requestCount + 1 }))
}

/**
 * Restores focus when a view becomes active again, since hidden elements lose it. If the view never had
 * focus, focuses its `data-takes-focus` element or its container, so that Tab starts inside the view.
 */
export function useRestoreFocus(containerRef: RefObject<HTMLElement | null>, isActive: boolean): void {
  const lastFocused = useRef<HTMLElement | null>(null)
  const requestCount = focusStore(state => state.requestCount)
  useLayoutEffect(() => {
    const element = containerRef.current
    if (element === null || !isActive) return
    const onFocus = (event: FocusEvent) => {
      if (event.target instanceof HTMLElement && event.target !== element) lastFocused.current = event.target
    }
    element.addEventListener('focusin', onFocus)
    const isRequested = handledRequestCount !== requestCount
    handledRequestCount = requestCount
    const restoreFocus = () => {
      const { activeElement } = document
      if (isRequested ? element.contains(activeElement) : !isFocusLost(activeElement)) return
      const fallback = element.querySelector<HTMLElement>('[data-takes-focus]') ?? element
      const focusTarget = lastFocused.current?.isConnected === true ? lastFocused.current : fallback
      focusTarget.focus({ preventScroll: true })
    }
    restoreFocus()
    // Retry in the next frame: a closing dialog, such as the palette, may still trap focus.
    let frame = requestAnimationFrame(() => {
      restoreFocus()
      // The dialog restores its previous focus one frame later.
      if (isRequested) frame = requestAnimationFrame(restoreFocus)
    })
    return () => {
      cancelAnimationFrame(frame)
      element.removeEventListener('focusin', onFocus)
    }
  }, [containerRef, isActive, requestCount])
}

function isFocusLost(element: Element | null): boolean {
  return element === null || element === document.body || element.closest('[hidden]') !== null
}
