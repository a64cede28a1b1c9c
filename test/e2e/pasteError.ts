import type { Locator, Page } from '@playwright/test'

/** Opens the palette and inserts the text in one piece, as pasting does. */
export async function pasteError(page: Page, text: string): Promise<void> {
  await page.keyboard.press('ControlOrMeta+k')
  await page.getByRole('combobox', { name: /paste an error/ }).focus()
  await page.keyboard.insertText(text)
}

export const highlightedRule = (page: Page): Locator =>
  page.locator('[aria-current="true"]').filter({ hasText: 'Matches the error' })
export const paletteStatus = (page: Page): Locator => page.getByRole('dialog').getByRole('status')
