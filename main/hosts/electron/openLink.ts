import { type BrowserWindow, clipboard, shell } from 'electron'
import { AppError, errorMessage } from '#shared/errors/index.ts'
import { excerpt } from '#shared/text/index.ts'
import { showMessage } from './dialogs.ts'
import { parseExternalLink } from './externalLink.ts'

const windowsWithPrompt = new WeakSet<BrowserWindow>()

/** The dialog is native so that the page cannot confirm it. @throws AppError */
export async function confirmAndOpenLink(window: BrowserWindow, url: string): Promise<null> {
  const { href, host } = parseExternalLink(url)
  if (windowsWithPrompt.has(window)) return null
  windowsWithPrompt.add(window)
  const buttonIndex = await showMessage({
    parent: window,
    type: 'question',
    message: `Open ${host} in your browser?`,
    detail: `This link comes from a process in the cluster. The URL may differ from the link text in the terminal.\n\n${excerpt(href, 600)}`,
    buttons: ['Cancel', 'Copy Link', 'Open Link'],
    cancelId: 0,
  }).finally(() => windowsWithPrompt.delete(window))
  if (buttonIndex === 1) await clipboard.writeText(href)
  if (buttonIndex === 2)
    await shell.openExternal(href).catch((error: unknown) => {
      const message = `Cannot open the link: ${errorMessage(error)}. Copy it into your browser instead.`
      throw new AppError({ kind: 'badConfig', message })
    })
  return null
}
