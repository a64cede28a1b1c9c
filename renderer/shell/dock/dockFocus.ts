import { changeDock, currentDock, focusDock } from '#renderer/components/panels/dock.ts'
import { dockKey } from '#renderer/components/panels/dockItems.ts'
import { activeRows } from '#renderer/components/table/index.ts'

/** The element that was focused before the dock. */
let left: HTMLElement | null = null

export function isInDock(target: EventTarget | null): boolean {
  return target instanceof Element && target.closest('[data-dock]') !== null
}

export function leaveView(): void {
  const { activeElement } = document
  if (activeElement instanceof HTMLElement && activeElement !== document.body && !isInDock(activeElement))
    left = activeElement
}

/** Restores focus to the view's previously focused element, or to the view itself. */
export function focusView(): void {
  changeDock({ isMaximised: false })
  // Wait a frame, because a maximized dock hides the view.
  requestAnimationFrame(() => {
    const view = document.querySelector<HTMLElement>('[data-view-active]')
    const isThere = left?.isConnected === true && left.closest('[hidden]') === null
    const to = isThere ? left : (activeRows() ?? view)
    to?.focus({ preventScroll: true })
  })
}

/** Moves focus between the view and the dock. */
export function switchPart(from: EventTarget | null): void {
  if (isInDock(from)) focusView()
  else focusDock()
}

export function toggleDock(): void {
  if (!currentDock().isOpen) focusDock()
  else hideDock()
}

export function hideDock(): void {
  const hadFocus = isInDock(document.activeElement)
  changeDock({ isOpen: false, isMaximised: false })
  if (hadFocus) focusView()
}

export function maximiseDock(): void {
  const { isOpen, isMaximised } = currentDock()
  changeDock({ isOpen: true, isMaximised: !(isOpen && isMaximised) })
  focusDock()
}

/** Activates the next or previous dock tab. */
export function stepDockTab(step: 1 | -1): void {
  const { items, front, isOpen } = currentDock()
  if (!isOpen || items.length === 0) return
  const place = items.findIndex(item => dockKey(item) === front)
  const next = items[(place + step + items.length) % items.length]
  if (next !== undefined) changeDock({ front: dockKey(next) })
  focusDock()
}

/** How many frames a closing dialog may keep interfering with focus. */
const mostFrames = 60

/**
 * Focuses the active dock panel. A closing dialog traps focus and then drops it, so this retries for
 * `maxFrames` frames or until a key is pressed. Returns a function that cancels the retries.
 */
export function focusFront(dock: HTMLElement): () => void {
  let frame = 0
  let left = mostFrames
  const end = () => {
    cancelAnimationFrame(frame)
    document.removeEventListener('keydown', end, true)
  }
  const give = () => {
    const { activeElement } = document
    const panel = dock.querySelector<HTMLElement>('[data-dock-front]')
    // The panel itself has focus only until its content loads.
    const isFree = activeElement === null || activeElement === panel || activeElement === document.body
    if (left === mostFrames || isFree) {
      const to = panel?.querySelector<HTMLElement>('[data-dock-focus]') ?? panel
      to?.focus({ preventScroll: true })
    }
    left--
    if (left > 0) frame = requestAnimationFrame(give)
    else end()
  }
  document.addEventListener('keydown', end, true)
  give()
  return end
}
