import { useEventListener } from '#renderer/components/ui/index.ts'
import { useIsViewActive } from '#renderer/platform/live/index.ts'

export interface PasteOptions {
  readonly isEmpty: boolean
  readonly onPaste: (text: string) => void
}

/** Handles text that is pasted outside form fields and dialogs. Disabled if `options` is null. */
export function usePaste(options: PasteOptions | null): void {
  useEventListener(useIsViewActive() ? document : null, 'paste', event => {
    const text = event.clipboardData?.getData('text/plain') ?? ''
    if (options === null || event.defaultPrevented || isInFieldOrDialog(event.target)) return
    if (!shouldAcceptPaste(text, options.isEmpty)) return
    event.preventDefault()
    options.onPaste(text)
  })
}

function isInFieldOrDialog(target: EventTarget | null): boolean {
  if (!(target instanceof HTMLElement)) return false
  return target.isContentEditable || target.closest('input, textarea, [role=dialog]') !== null
}

/** An empty editor accepts any text. Otherwise the text must contain `apiVersion` and `kind`. */
export function shouldAcceptPaste(text: string, isEmpty: boolean): boolean {
  if (text.trim() === '') return false
  return isEmpty || (/^\s*"?apiVersion"?\s*:/m.test(text) && /^\s*"?kind"?\s*:/m.test(text))
}
