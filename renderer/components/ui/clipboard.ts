import { announce } from './announcement.ts'

/** Copies text to the clipboard and announces success or failure. */
export async function copyText(text: string, label: string): Promise<void> {
  try {
    await navigator.clipboard.writeText(text)
    announce(`Copied ${label}`)
  } catch {
    announce(copyBySelection(text) ? `Copied ${label}` : 'Could not copy: clipboard access was denied')
  }
}

// Fallback for pages without the clipboard permission.
function copyBySelection(text: string): boolean {
  const area = document.createElement('textarea')
  area.value = text
  document.body.append(area)
  area.select()
  const succeeded = document.execCommand('copy')
  area.remove()
  return succeeded
}
