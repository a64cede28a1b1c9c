import type { Page } from '@playwright/test'
import { expectAccessible } from './accessibility.ts'

/** Scans the current screen in the dark and light themes, and leaves the page in the light theme. */
export async function expectAccessibleInBothThemes(page: Page): Promise<void> {
  for (const colorScheme of ['dark', 'light'] as const) {
    await page.emulateMedia({ colorScheme })
    await expectAccessible(page)
  }
}
