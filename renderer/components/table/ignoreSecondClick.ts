/**
 * Call this when a click in a row opens another page. Rows also open on a double-click, whose second click would
 * otherwise press whatever the new page has at that position.
 */
export function ignoreSecondClick(): void {
  const controller = new AbortController()
  const onMouseEvent = (event: MouseEvent): void => {
    if (event.detail < 2) {
      controller.abort()
      return
    }
    event.preventDefault()
    event.stopPropagation()
  }
  for (const type of ['mousedown', 'click', 'dblclick'] as const)
    window.addEventListener(type, onMouseEvent, { capture: true, signal: controller.signal })
}
