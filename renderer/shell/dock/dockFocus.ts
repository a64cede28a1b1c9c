import { currentDock, focusDock, updateDock } from '#renderer/components/panels/dock.ts'
import { dockKey } from '#renderer/components/panels/dockItems.ts'
import { findActiveRowContainer } from '#renderer/components/table/index.ts'

/** The element that was focused before the dock. */
let previousFocus: HTMLElement | null = null

export function isInDock(target: EventTarget | null): boolean {
  return target instanceof Element && target.closest('[data-dock]') !== null
}

export function saveViewFocus(): void {
  const { activeElement } = document
  if (activeElement instanceof HTMLElement && activeElement !== document.body && !isInDock(activeElement))
    previousFocus = activeElement
}

/** Restores focus to the view's previously focused element, or to the view itself. */
export function focusView(): void {
  updateDock({ isMaximized: false })
  // Wait a frame, because a maximized dock hides the view.
  requestAnimationFrame(() => {
    const view = document.querySelector<HTMLElement>('[data-view-active]')
    const isVisible = previousFocus?.isConnected === true && previousFocus.closest('[hidden]') === null
    const target = isVisible ? previousFocus : (findActiveRowContainer() ?? view)
    target?.focus({ preventScroll: true })
  })
}

/** Moves focus between the view and the dock. */
export function toggleDockFocus(from: EventTarget | null): void {
  if (isInDock(from)) focusView()
  else focusDock()
}

export function toggleDock(): void {
  if (!currentDock().isOpen) focusDock()
  else hideDock()
}

export function hideDock(): void {
  const hadFocus = isInDock(document.activeElement)
  updateDock({ isOpen: false, isMaximized: false })
  if (hadFocus) focusView()
}

export function toggleDockMaximized(): void {
  const { isOpen, isMaximized } = currentDock()
  updateDock({ isOpen: true, isMaximized: !(isOpen && isMaximized) })
  focusDock()
}

/** Activates the next or previous dock tab. */
export function cycleDockTab(step: 1 | -1): void {
  const { items, activeKey, isOpen } = currentDock()
  if (!isOpen || items.length === 0) return
  const index = items.findIndex(item => dockKey(item) === activeKey)
  const next = items[(index + step + items.length) % items.length]
  if (next !== undefined) updateDock({ activeKey: dockKey(next) })
  focusDock()
}

/** How many frames a closing dialog may keep interfering with focus. */
const maxFrames = 60

/**
 * Focuses the active dock panel. A closing dialog traps focus and then drops it, so this retries for
 * `maxFrames` frames or until a key is pressed. Returns a function that cancels the retries.
 */
export function focusActivePanel(dock: HTMLElement): () => void {
  let frameId = 0
  let remainingFrames = maxFrames
  const cancel = () => {
    cancelAnimationFrame(frameId)
    document.removeEventListener('keydown', cancel, true)
  }
  const tryFocus = () => {
    const { activeElement } = document
    const panel = dock.querySelector<HTMLElement>('[data-dock-front]')
    // The panel itself has focus only until its content loads.
    const isFocusLost = activeElement === null || activeElement === panel || activeElement === document.body
    if (remainingFrames === maxFrames || isFocusLost) {
      const target = panel?.querySelector<HTMLElement>('[data-dock-focus]') ?? panel
      target?.focus({ preventScroll: true })
    }
    remainingFrames--
    if (remainingFrames > 0) frameId = requestAnimationFrame(tryFocus)
    else cancel()
  }
  document.addEventListener('keydown', cancel, true)
  tryFocus()
  return cancel
}
