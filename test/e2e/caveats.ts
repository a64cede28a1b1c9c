import type { Locator } from '@playwright/test'

/** Opens the only caveat chip in `scope`, and returns its popover. */
export async function openCaveats(scope: Locator): Promise<Locator> {
  await scope.getByRole('button', { name: /^\d+ (not checked|assumptions?)$/ }).press('Enter')
  return scope.page().getByRole('dialog', { name: 'Caveats' })
}
