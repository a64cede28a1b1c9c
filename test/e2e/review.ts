import { expect, type Locator, type Page } from '@playwright/test'
import { goTo, runCommand } from './navigation.ts'

/** The button that sends a plan, whether or not the forecast found a break. */
export const sendButton = (page: Page): Locator =>
  page
    .getByRole('dialog')
    .getByRole('button', { name: /^(Apply (to|without)|Delete from|Drain in|(Apply|Delete|Drain) anyway)/ })

export const dialogForecast = (page: Page): Locator =>
  page.getByRole('dialog').getByRole('region', { name: 'Forecast' })

/** Waits for the forecast, then sends the plan with the keyboard. */
export async function sendReview(page: Page): Promise<void> {
  await expect(sendButton(page)).toBeEnabled()
  await page.keyboard.press('ControlOrMeta+Enter')
}

/** Pastes a manifest into a new draft, and opens its review. */
export async function reviewManifest(page: Page, text: string): Promise<void> {
  await goTo(page, 'journal')
  await runCommand(page, 'apply yaml')
  await page.getByRole('textbox', { name: 'Manifest' }).focus()
  await page.keyboard.insertText(text)
  await page.keyboard.press('ControlOrMeta+s')
}
