import { defineConfig } from '@playwright/test'
import { launchOptions } from './build/chromium.ts'
import { workerCount } from './build/workers.ts'
import { isSoak } from './test/support/soak.ts'

// Skip Playwright's per-call source map lookup: TypeScript run natively by Node has no source maps.
Reflect.deleteProperty(Error, 'prepareStackTrace')

/** The main user journeys, which `npm test` runs. */
const journeySpecs = 'sample/{compat,stories,writes}.spec.ts'
/** These share one large, production-like cluster fixture. */
const realisticSpecs =
  'cluster/{access,authoring,helm,map,network,pasteError,policies,search,summaries,trace}.spec.ts'

export default defineConfig({
  testDir: 'test/e2e',
  // Node runs TypeScript itself, several times faster than Playwright's Babel.
  build: { external: ['**/*.ts'] },
  outputDir: 'test-results/playwright',
  // A shared machine can be four times slower under load. Only a failing test waits this long.
  timeout: 300_000,
  expect: { timeout: 60_000 },
  workers: workerCount('browser'),
  // Retry once in CI (docs/development/decisions/0010-test-retries.md). The report lists the retried tests.
  retries: process.env.CI ? 1 : 0,
  // Stop early: a bug in shared code would make every test wait for its full timeout.
  maxFailures: 5,
  ...(isSoak ? {} : { grepInvert: /@soak/ }),
  forbidOnly: true,
  reporter: [['dot'], ['./build/durations.ts'], ['json', { outputFile: 'test-results/playwright.json' }]],
  projects: [
    { name: 'journeys', testMatch: journeySpecs },
    { name: 'sample', testMatch: '{components,sample,electron}/**/*.spec.ts', testIgnore: journeySpecs },
    // One worker, so that each fixture is installed once.
    { name: 'realistic', testMatch: realisticSpecs, workers: 1 },
    { name: 'platform', testMatch: 'platform/*.spec.ts', workers: 1 },
    { name: 'cluster', testMatch: 'cluster/**/*.spec.ts', testIgnore: realisticSpecs },
  ],
  use: {
    viewport: { width: 1600, height: 1000 },
    actionTimeout: 60_000,
    screenshot: 'only-on-failure',
    launchOptions,
  },
})
