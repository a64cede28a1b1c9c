import type { Locator, Page } from '@playwright/test'

/** The rows of Overview that are problems now, without the predicted risks. */
export const problemRows = (page: Page): Locator =>
  page.getByRole('region', { name: 'Problems' }).locator('[data-problem=current]')

export const toggleRow = (row: Locator): Promise<void> => row.getByRole('button').first().press('Enter')

export const applicationCard = (page: Page, name: RegExp): Locator =>
  page.getByRole('list', { name: 'Applications' }).getByRole('link', { name })

/** Collects the messages that the page sends to the engine. Call it before the page opens. */
export function recordRequests(page: Page): (name: string) => readonly string[] {
  const messages: string[] = []
  page.on('websocket', socket => socket.on('framesent', ({ payload }) => messages.push(String(payload))))
  return name => messages.filter(message => message.includes(`"${name}"`))
}
