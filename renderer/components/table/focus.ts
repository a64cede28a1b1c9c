/** Marks the element that handles a view's row shortcuts. */
export const rowKeyTargetProps = { 'data-takes-row-keys': '' } as const

/** Finds the row container of the active view. Hidden views are in the document too. */
export function findActiveRowContainer(): HTMLElement | null {
  return document.querySelector<HTMLElement>('[data-view-active] [data-takes-row-keys]')
}

/** Moves focus to the active view's rows, such as from its filter field. */
export function focusRows(): void {
  findActiveRowContainer()?.focus()
}
