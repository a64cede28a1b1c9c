import { rm } from 'node:fs/promises'
import { join } from 'node:path'
import { ensureBrowser } from './browser.ts'
import { root } from './root.ts'
import { run, runPackage } from './run-tool.ts'
import {
  addTotals,
  emptyTotals,
  parseGoTotals,
  readPlaywrightTotals,
  readVitestReport,
  type Totals,
  type VitestFile,
  vitestTotals,
} from './tally.ts'

const resultsDir = join(root, 'test-results')
const testEnv = {
  // Tests start the app hundreds of times. The compile cache halves the startup time.
  NODE_COMPILE_CACHE: join(root, 'node_modules/.cache/compiled'),
  // Several control planes run at once. With one thread each, they use a sixth less CPU time.
  ...(process.env.GATEHOUSE_SOAK === '1' ? {} : { GOMAXPROCS: '1' }),
}
const singleFailure: Totals = { passed: 0, failed: 1, skipped: 0 }
const crashTotals: Totals = { ...singleFailure, failures: ['Vitest reported an error outside the tests'] }

/** Above this many failed files, the cause is unlikely to be transient, so nothing is retried. */
const maxRetriedFiles = 4

/** Runs one Vitest project. In CI, failed live files run once more (docs/development/decisions/0010-test-retries.md). */
export async function runVitestProject(
  project: 'unit' | 'process' | 'live',
  filters: readonly string[],
): Promise<Totals> {
  const firstRun = await runVitest(project, filters)
  const failed = firstRun.files.filter(({ status }) => status === 'failed').map(({ name }) => name)
  const canRetry =
    project === 'live' && process.env.CI && failed.length > 0 && failed.length <= maxRetriedFiles
  const rerun = canRetry ? await runVitest(project, failed) : null
  const totals = vitestTotals(firstRun.files, rerun?.files)
  return firstRun.hasCrashed || rerun?.hasCrashed ? addTotals(totals, crashTotals) : totals
}

/** `hasCrashed` means an error that no test file accounts for. */
async function runVitest(
  project: string,
  filters: readonly string[],
): Promise<{ readonly files: readonly VitestFile[]; readonly hasCrashed: boolean }> {
  const report = join(resultsDir, `vitest-${project}.json`)
  await rm(report, { force: true })
  // Live tests and the soak print figures. Other runs print only their failures, unless files are named.
  const isQuiet = project !== 'live' && filters.length === 0 && process.env.GATEHOUSE_SOAK !== '1'
  const reporters = [
    isQuiet ? '--reporter=minimal' : '--reporter=default',
    '--reporter=./build/durations.ts',
    '--reporter=json',
    `--outputFile.json=${report}`,
  ]
  // Disable colors, because the benchmarks parse lines that start with `figure`.
  const { code, output } = await runPackage(
    'vitest',
    ['run', `--project=${project}*`, ...reporters, ...filters],
    {
      env: { NO_COLOR: '1', ...testEnv },
    },
  )
  const files = await readVitestReport(report).catch(() => null)
  // The JSON report omits unhandled errors.
  const hasOnlyTestFailures =
    files?.some(({ status }) => status === 'failed') && !/Vitest caught \d+ unhandled error/.test(output)
  return { files: files ?? [], hasCrashed: files === null || (code !== 0 && !hasOnlyTestFailures) }
}

/** Runs Playwright projects. A missing browser counts as a failure. */
export async function runPlaywright(
  projects: readonly ('journeys' | 'sample' | 'realistic' | 'platform' | 'cluster')[],
  filters: readonly string[],
): Promise<Totals> {
  const browserError = await ensureBrowser()
  if (browserError !== null) {
    console.error(`No browser for the end-to-end tests: ${browserError}`)
    return singleFailure
  }
  const report = join(resultsDir, 'playwright.json')
  await rm(report, { force: true })
  const result = await runPackage(
    'playwright',
    ['test', ...projects.map(name => `--project=${name}`), ...filters],
    {
      env: testEnv,
    },
  )
  const totals = await readPlaywrightTotals(report).catch(() => singleFailure)
  return result.code !== 0 && totals.failed === 0 ? addTotals(totals, singleFailure) : totals
}

/** Runs the Go tests of the control plane, unless the same sources have passed on this machine. */
export async function runGoTests(): Promise<Totals> {
  const result = await run(process.execPath, ['test/cluster/build.mjs', 'report'], { quiet: true })
  const totals = parseGoTotals(result.output)
  const time = result.output.startsWith('(cached)') ? 'cached' : `${result.seconds.toFixed(0)} s`
  console.log(`Go tests: ${totals.passed} passed, ${totals.failed} failed (${time})`)
  if (result.code === 0) return totals
  for (const line of result.output.split('\n')) {
    if (!line.startsWith('{')) console.log(line)
    else if (line.includes('"Output"'))
      process.stdout.write(String((JSON.parse(line) as { Output: string }).Output))
  }
  return totals.failed === 0 ? addTotals(totals, singleFailure) : totals
}

export { emptyTotals }
