/** Locators and actions for the Webhooks view. */
import type { Locator, Page } from '@playwright/test'

export const pipeline = (page: Page): Locator => page.getByRole('region', { name: 'Admission pipeline' })

/** Switches from the pipeline to the table, and returns it. */
export async function showWebhookTable(page: Page): Promise<Locator> {
  const button = page.getByRole('button', { name: 'Table', exact: true })
  if ((await button.getAttribute('aria-pressed')) === 'false') await button.click()
  return page.getByRole('grid', { name: 'Webhooks in call order' })
}
