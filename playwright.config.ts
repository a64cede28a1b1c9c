import { defineConfig } from '@playwright/test'
import { launchOptions } from './build/chromium.ts'
import { isSoak } from './test/support/soak.ts'

// Playwright applies source maps to the stack of every call. Code that Node runs itself has none.
Reflect.deleteProperty(Error, 'prepareStackTrace')

/** The main journeys, which `npm test` runs. */
const journeys = 'sample/{compat,stories,writes}.spec.ts'
const realistic =
  'cluster/{access,authoring,helm,map,network,pasteError,policies,search,summaries,trace}.spec.ts'

export default defineConfig({
  testDir: 'test/e2e',
  // Node runs TypeScript itself, several times faster than Playwright's Babel.
  build: { external: ['**/*.ts'] },
  outputDir: 'test-results/playwright',
  // Generous, because a shared machine can be four times slower for minutes. Only a failing test waits this long.
  timeout: 300_000,
  expect: { timeout: 60_000 },
  workers: 2,
  // On a shared machine a test is tried twice (docs/decisions/0010-second-try.md); the report names each that needed it.
  retries: process.env.CI ? 1 : 0,
  // A fault in shared code fails every test, each after a full wait.
  maxFailures: 5,
  ...(isSoak ? {} : { grepInvert: /@soak/ }),
  forbidOnly: true,
  reporter: [['list'], ['./build/durations.ts'], ['json', { outputFile: 'test-results/playwright.json' }]],
  projects: [
    { name: 'journeys', testMatch: journeys },
    { name: 'sample', testMatch: '{components,sample,electron}/**/*.spec.ts', testIgnore: journeys },
    // One worker, so that each fixture is installed once.
    { name: 'realistic', testMatch: realistic, workers: 1 },
    { name: 'platform', testMatch: 'platform/*.spec.ts', workers: 1 },
    { name: 'cluster', testMatch: 'cluster/**/*.spec.ts', testIgnore: realistic },
  ],
  use: {
    viewport: { width: 1600, height: 1000 },
    actionTimeout: 60_000,
    screenshot: 'only-on-failure',
    launchOptions,
  },
})
