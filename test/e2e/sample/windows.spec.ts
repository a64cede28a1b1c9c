import { test as base, expect } from '@playwright/test'
import { type App, startApp } from '../app.ts'
import { goTo, openPods, openTabs, runCommand } from '../navigation.ts'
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

test('New window opens a browser tab that keeps its own tabs across a reload', async ({ page, app }) => {
  await page.goto(app.url)
  await openPods(page)
  const [second] = await Promise.all([page.waitForEvent('popup'), runCommand(page, 'new window')])
  await goTo(second, 'policies')
  await expect(openTabs(second).getByRole('link')).toHaveText(['Policies'])
  await openTabs(second).getByRole('link').dblclick()
  await goTo(second, 'webhooks')
  await expect(openTabs(second).getByRole('link')).toHaveText(['Policies', 'Webhooks'])
  await page.reload()
  await expect(openTabs(page).getByRole('link')).toHaveText(['Pods'])
  // Tabs are saved by window index. Closing the first page frees its index, which the second must not reuse.
  await page.close()
  await second.reload()
  await expect(openTabs(second).getByRole('link')).toHaveText(['Policies', 'Webhooks'])
  await second.close()
})
