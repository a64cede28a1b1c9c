import { expect, type Locator, type Page } from '@playwright/test'

export const sidebar = (page: Page): Locator => page.getByRole('navigation', { name: 'Cluster', exact: true })
export const sectionTabs = (page: Page): Locator => page.getByRole('navigation', { name: 'Section' })
export const tabBar = (page: Page): Locator => page.getByRole('navigation', { name: 'Tabs' })

/** Waits until a context is open, then goes to a path in it, such as `l/core/v1/pods` or `audit`. */
export async function goTo(page: Page, path: string): Promise<void> {
  await expect(page).toHaveURL(/#\/c\/[^/]+\/./)
  await page.evaluate(to => {
    location.hash = location.hash.replace(/^(#\/c\/[^/]+).*/, (_, context) => `${context}/${to}`)
  }, path)
}

/** Opens the list of Pods in all namespaces, and waits for all of them, because rows move while others arrive. */
export async function openPods(page: Page): Promise<void> {
  await goTo(page, 'l/core/v1/pods')
  await expect(page.getByRole('textbox', { name: 'Filter Pods' })).toBeVisible()
  await expect(page.locator('[data-view-active] [aria-busy=true]')).toHaveCount(0)
}

/** Clicks through the sidebar: `openInSidebar(page, 'Tools', 'Changes')`. Open groups stay open. */
export async function openInSidebar(page: Page, ...path: readonly string[]): Promise<void> {
  for (const name of path.slice(0, -1)) {
    const group = sidebar(page).getByRole('button', { name, exact: true })
    if ((await group.getAttribute('aria-expanded')) === 'false') await group.click()
  }
  await sidebar(page)
    .getByText(path.at(-1) ?? '', { exact: true })
    .first()
    .click()
}

/** Clicks a tab of the current sidebar entry, such as Violations. */
export async function openSection(page: Page, name: string): Promise<void> {
  await sectionTabs(page).getByRole('link', { name, exact: true }).click()
}

/** Makes the active preview tab permanent. Moves the focus to the tab. */
export async function pinTab(page: Page): Promise<void> {
  const tab = tabBar(page).locator('[aria-current]')
  await tab.dblclick()
  await expect(tab).not.toHaveAttribute('data-preview')
}

/** Runs the palette's best match. Retries if a closing dialog swallows the shortcut. */
export async function runCommand(page: Page, text: string): Promise<void> {
  const palette = page.getByRole('dialog', { name: 'Command palette' })
  await expect(async () => {
    if (!(await palette.isVisible())) await page.keyboard.press('ControlOrMeta+k')
    await palette.getByRole('combobox').fill(text, { timeout: 3000 })
    await expect(palette.getByRole('option', { selected: true })).toBeVisible({ timeout: 3000 })
  }).toPass()
  await page.keyboard.press('Enter')
}

/** Presses Escape until no dialog is open. Escape in a review returns to the dialog that opened it. */
export async function closeDialogs(page: Page): Promise<void> {
  await expect(async () => {
    await page.keyboard.press('Escape')
    expect(await page.getByRole('dialog').count()).toBe(0)
  }).toPass({ intervals: [50], timeout: 60_000 })
}

/** Moves the focus from the dock to the view. Until the next frame, keys still go to the dock. */
export async function focusMainView(page: Page, modifier = 'ControlOrMeta'): Promise<void> {
  await page.keyboard.press(`${modifier}+Shift+ArrowUp`)
  await expect(page.locator('[data-view-active] :focus')).toHaveCount(1)
}

/** Opens an object from the search. This is one action. */
export async function openByName(page: Page, name: string, option: RegExp): Promise<void> {
  await page.keyboard.press('ControlOrMeta+k')
  await expect(page.getByRole('dialog', { name: 'Command palette' })).toBeVisible()
  await page.keyboard.type(name)
  await page.getByRole('option', { name: option }).first().click()
}
