import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { type BrowserContext, test as base, expect } from '@playwright/test'
import { isSoak } from '../support/soak.ts'
import { type App, type AppOptions, startApp, startAppOnStablePort } from './app.ts'
import { collectPageErrors } from './pageErrors.ts'
import { SharedApp } from './sharedApp.ts'

interface Fixtures {
  /**
   * Opens the app in this test's page, and fails the test on any page error. Without an argument, the engine
   * is shared with other tests. `open({})` starts a private one.
   */
  readonly open: (options?: AppOptions) => Promise<App>
}

interface WorkerFixtures {
  readonly sharedApp: SharedApp
  /** A browser profile on disk, because only such a profile caches compiled scripts. */
  readonly profile: BrowserContext
}

/** All pages share one renderer process, which keeps its compiled code and fonts from test to test. */
const singleRendererFlags = [
  '--renderer-process-limit=1',
  '--process-per-site',
  '--disable-site-isolation-trials',
]

/** Optimizing a page that lives for seconds is wasted work. Soak runs report timings, so they omit these. */
const shortLivedPageFlags = [
  '--no-flush-bytecode --no-maglev --no-turbofan --always-sparkplug --no-lazy-feedback-allocation',
  '--single-threaded-gc --min-semi-space-size=32',
].join(' ')

/**
 * Runs in the page. Data that arrives between mouse down and mouse up can move the target. Playwright checks
 * only the first event, so it would report a click that never happened.
 */
function keepClicksOnTarget(): void {
  const mouseId = 1
  window.addEventListener(
    'mousedown',
    ({ target }) => {
      const control = (target as Element).closest('button, a[href], summary')
      if (control?.isConnected) control.setPointerCapture(mouseId)
    },
    { capture: true },
  )
}

export const test = base.extend<Fixtures, WorkerFixtures>({
  sharedApp: [
    // biome-ignore lint/correctness/noEmptyPattern: Playwright reads a fixture's dependencies from this pattern
    async ({}, use) => {
      const app = new SharedApp()
      await use(app)
      await app.stop()
    },
    { scope: 'worker' },
  ],
  profile: [
    async ({ playwright, launchOptions, headless }, use, { project }) => {
      const folder = await mkdtemp(join(tmpdir(), 'gatehouse-profile-'))
      const { viewport = null, actionTimeout = 0 } = project.use
      const context = await playwright.chromium.launchPersistentContext(folder, {
        ...launchOptions,
        args: [
          ...(launchOptions.args ?? []),
          ...singleRendererFlags,
          ...(isSoak ? [] : [`--js-flags=${shortLivedPageFlags}`]),
        ],
        headless,
        viewport,
      })
      context.setDefaultTimeout(actionTimeout)
      if (!isSoak) await context.addInitScript(keepClicksOnTarget)
      await use(context)
      await context.close()
      await rm(folder, { recursive: true, force: true, maxRetries: 5 })
    },
    { scope: 'worker' },
  ],
  context: async ({ profile, permissions }, use) => {
    const existingPages = profile.pages()
    if (permissions !== undefined) await profile.grantPermissions(permissions)
    await use(profile)
    for (const page of profile.pages()) if (!existingPages.includes(page)) await page.close()
    await profile.clearPermissions()
  },
  open: async ({ page, sharedApp }, use) => {
    const pageErrors = await collectPageErrors(page)
    const apps: App[] = []
    await use(async options => {
      if (options === undefined) return sharedApp.open(page)
      const app = await (page.url() === 'about:blank' && apps.length === 0
        ? startAppOnStablePort(1, options)
        : startApp(options))
      apps.push(app)
      await page.goto(app.url)
      return app
    })
    await page.close()
    for (const app of apps) await app.stop()
    await sharedApp.reset()
    expect(pageErrors).toEqual([])
  },
})

export { expectAccessible } from './accessibility.ts'
export { expect }
