import { useEventListener } from '#renderer/components/ui/index.ts'
import { useIsViewActive } from '#renderer/platform/live/index.ts'

export interface PasteTarget {
  readonly isEmpty: boolean
  readonly onPaste: (text: string) => void
}

/** Handles text that is pasted outside form fields and dialogs. Disabled if `options` is null. */
export function usePaste(target: PasteTarget | null): void {
  useEventListener(useIsViewActive() ? document : null, 'paste', event => {
    const text = event.clipboardData?.getData('text/plain') ?? ''
    if (target === null || event.defaultPrevented || isField(event.target)) return
    if (!shouldAcceptPaste(text, target.isEmpty)) return
    event.preventDefault()
    target.onPaste(text)
  })
}

function isField(target: EventTarget | null): boolean {
  return (
    target instanceof HTMLElement &&
    (target.isContentEditable || target.closest('input, textarea, [role=dialog]') !== null)
  )
}

/** An empty editor accepts any text. Otherwise the text must contain `apiVersion` and `kind`. */
export function shouldAcceptPaste(text: string, isEmpty: boolean): boolean {
  if (text.trim() === '') return false
  return isEmpty || (/^\s*"?apiVersion"?\s*:/m.test(text) && /^\s*"?kind"?\s*:/m.test(text))
}
