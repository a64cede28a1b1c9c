/** Locators and actions for the Trace view. */
import type { Locator, Page } from '@playwright/test'

export const view = (page: Page): Locator => page.locator('[data-view-active]')
export const steps = (page: Page): Locator => page.getByRole('region', { name: 'Steps' })
export const tracePath = (yaml: string, params: Record<string, string> = {}): string =>
  `whatif?${new URLSearchParams({ object: 'yaml', yaml, ...params })}`

export async function expandGroups(page: Page): Promise<void> {
  const folds = steps(page).getByRole('button', { name: /^\d+ /, expanded: false })
  while ((await folds.count()) > 0) await folds.first().click()
}
