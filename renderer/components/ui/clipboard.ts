import { announce } from './announcement.ts'

/** Copies text to the clipboard and announces success or failure. */
export async function copyText(text: string, what: string): Promise<void> {
  try {
    await navigator.clipboard.writeText(text)
    announce(`Copied ${what}`)
  } catch {
    announce(copyBySelection(text) ? `Copied ${what}` : 'Could not copy: clipboard access was denied')
  }
}

// Fallback for pages without the clipboard permission.
function copyBySelection(text: string): boolean {
  const area = document.createElement('textarea')
  area.value = text
  document.body.append(area)
  area.select()
  const done = document.execCommand('copy')
  area.remove()
  return done
}
