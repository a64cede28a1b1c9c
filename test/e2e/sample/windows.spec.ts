import { test as base, expect } from '@playwright/test'
import { type App, startApp } from '../app.ts'
import { goTo, openPods, runCommand, tabBar } from '../navigation.ts'
import { collectPageErrors } from '../pageErrors.ts'

// The default fixture treats every pop-up as an error.
const test = base.extend<{ app: App }>({
  app: async ({ page }, use) => {
    const errors = await collectPageErrors(page)
    const app = await startApp()
    await use(app)
    await app.stop()
    expect(errors).toEqual([expect.stringMatching(/^window: /)])
  },
})

test('the New window command opens a second page, and each page keeps its own tabs after a reload', async ({
  page,
  app,
}) => {
  await page.goto(app.url)
  await openPods(page)
  const [secondPage] = await Promise.all([page.waitForEvent('popup'), runCommand(page, 'new window')])
  await goTo(secondPage, 'policies')
  await expect(tabBar(secondPage).getByRole('link')).toHaveText(['Policies'])
  await tabBar(secondPage).getByRole('link').dblclick()
  await goTo(secondPage, 'webhooks')
  await expect(tabBar(secondPage).getByRole('link')).toHaveText(['Policies', 'Webhooks'])
  await page.reload()
  await expect(tabBar(page).getByRole('link')).toHaveText(['Pods'])
  // Tabs are saved by window index. Closing the first page frees its index, which the second must not reuse.
  await page.close()
  await secondPage.reload()
  await expect(tabBar(secondPage).getByRole('link')).toHaveText(['Policies', 'Webhooks'])
  await secondPage.close()
})
