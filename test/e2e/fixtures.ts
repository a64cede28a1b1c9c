import { test as base, expect } from '@playwright/test'
import { type App, type AppOptions, startApp } from './app.ts'
import { watchFaults } from './faults.ts'

interface Fixtures {
  /** Opens the product in the page of this test; fails the test on any fault the page reports. */
  readonly open: (options?: AppOptions) => Promise<App>
}

export const test = base.extend<Fixtures>({
  open: async ({ page }, use) => {
    const faults = await watchFaults(page)
    const apps: App[] = []
    await use(async options => {
      const app = await startApp(options)
      apps.push(app)
      await page.goto(app.address)
      return app
    })
    await page.close()
    for (const app of apps) await app.stop()
    expect(faults).toEqual([])
  },
})

export { expectAccessible } from './accessibility.ts'
export { expect }
