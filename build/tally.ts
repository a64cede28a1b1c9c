import { mkdir, readFile, writeFile } from 'node:fs/promises'
import { basename, join } from 'node:path'
import { stripVTControlCharacters } from 'node:util'
import type { JSONReportSuite, JSONReportTest } from '@playwright/test/reporter'
import { root } from './root.ts'

export interface Totals {
  readonly passed: number
  readonly failed: number
  readonly skipped: number
  /** Names of tests that passed only on retry. They do not count as passed. */
  readonly flaky?: readonly string[]
  /** Names of failed tests, repeated at the end of a long log. */
  readonly failures?: readonly string[]
}

export const emptyTotals: Totals = { passed: 0, failed: 0, skipped: 0 }

export function addTotals(a: Totals, b: Totals): Totals {
  return {
    passed: a.passed + b.passed,
    failed: a.failed + b.failed,
    skipped: a.skipped + b.skipped,
    flaky: [...(a.flaky ?? []), ...(b.flaky ?? [])],
    failures: [...(a.failures ?? []), ...(b.failures ?? [])],
  }
}

export function formatTotals({ passed, failed, skipped }: Totals): string {
  return `${passed} passed, ${failed} failed, ${skipped} skipped`
}

const resultsDir = join(root, 'test-results')

/** Saves and prints the totals of a run, and sets the exit code. */
export async function reportTotals(name: string, totals: Totals): Promise<void> {
  await mkdir(resultsDir, { recursive: true })
  await writeFile(join(resultsDir, `totals-${name}.json`), JSON.stringify(totals))
  const { flaky = [], failures = [] } = totals
  for (const failure of failures) console.log(`FAILED ${failure}`)
  console.log([`${flaky.length} flaky`, ...flaky].join('\n  '))
  console.log(formatTotals(totals))
  process.exitCode = totals.failed === 0 ? 0 : 1
}

/** The saved totals of a run. A run that saved none counts as one failure. */
export async function readTotals(name: string): Promise<Totals> {
  try {
    return JSON.parse(await readFile(join(resultsDir, `totals-${name}.json`), 'utf8')) as Totals
  } catch {
    console.error(`The ${name} run did not finish.`)
    return { ...emptyTotals, failed: 1 }
  }
}

/** A test file in Vitest's JSON report. */
export interface VitestFile {
  readonly name: string
  readonly status: string
  /** The error of an import or a hook. */
  readonly message: string
  readonly assertionResults: readonly {
    readonly fullName: string
    readonly status: string
    readonly failureMessages: readonly string[] | null
  }[]
}

export async function readVitestReport(path: string): Promise<readonly VitestFile[]> {
  const report = JSON.parse(await readFile(path, 'utf8')) as { testResults: readonly VitestFile[] }
  return report.testResults
}

/** Totals of a Vitest run. If a failed file passed in `rerun`, its failures count as flaky. */
export function vitestTotals(files: readonly VitestFile[], rerun: readonly VitestFile[] = []): Totals {
  return files
    .map((file): Totals => {
      const first = fileTotals(file)
      const passedRerun = rerun.find(({ name, status }) => name === file.name && status === 'passed')
      if (passedRerun === undefined) return first
      const { passed, skipped } = fileTotals(passedRerun)
      return { passed: passed - countByStatus(file, 'failed'), failed: 0, skipped, flaky: first.failures }
    })
    .reduce(addTotals, emptyTotals)
}

function fileTotals(file: VitestFile): Required<Omit<Totals, 'flaky'>> {
  const failures = file.assertionResults
    .filter(({ status }) => status === 'failed')
    .map(({ fullName, failureMessages }) => `${fullName}: ${failureMessages?.[0]}`)
  const passed = countByStatus(file, 'passed')
  const skipped = file.assertionResults.length - passed - failures.length
  // A file that fails outside its tests counts as one failure.
  if (file.status === 'failed' && failures.length === 0) failures.push(file.message)
  return {
    passed,
    skipped,
    failed: failures.length,
    failures: failures.map(text => `${basename(file.name)}: ${text.split('\n')[0]}`),
  }
}

function countByStatus({ assertionResults }: VitestFile, status: string): number {
  return assertionResults.filter(test => test.status === status).length
}

/** Totals of Playwright's JSON report. */
export async function readPlaywrightTotals(file: string): Promise<Totals> {
  const report = JSON.parse(await readFile(file, 'utf8')) as {
    stats: { expected: number; unexpected: number; skipped: number }
    suites: readonly JSONReportSuite[]
    errors: readonly unknown[]
  }
  const { expected, unexpected, skipped } = report.stats
  return {
    passed: expected,
    failed: unexpected + report.errors.length,
    skipped,
    flaky: report.suites.flatMap(suite => findTestNames('flaky', suite)),
    failures: report.suites.flatMap(suite => findTestNames('unexpected', suite)),
  }
}

function findTestNames(
  status: 'flaky' | 'unexpected',
  { specs, suites = [] }: JSONReportSuite,
): readonly string[] {
  return [
    ...specs.flatMap(({ file, title, tests }) =>
      tests.filter(test => test.status === status).map(test => `${file}: ${title}${formatFirstError(test)}`),
    ),
    ...suites.flatMap(suite => findTestNames(status, suite)),
  ]
}

/** Where and why the first attempt failed, on one line. */
function formatFirstError({ results }: JSONReportTest): string {
  const { message = '', location } = results[0]?.error ?? {}
  const text = stripVTControlCharacters(message).replace(/\s+/g, ' ').slice(0, 300)
  return `${location ? ` (${basename(location.file)}:${location.line})` : ''}: ${text}`
}

/** Totals of `go test -json` output. Only leaf tests count, not their parents. */
export function parseGoTotals(output: string): Totals {
  const results = new Map<string, string>()
  const parents = new Set<string>()
  let failedPackages = 0
  for (const line of output.split('\n')) {
    if (!line.startsWith('{')) continue
    const event = JSON.parse(line) as { Action: string; Package?: string; Test?: string }
    if (event.Test === undefined) {
      if (event.Action === 'fail' || event.Action === 'build-fail') failedPackages += 1
      continue
    }
    const name = `${event.Package}/${event.Test}`
    const slash = name.lastIndexOf('/')
    if (event.Test.includes('/')) parents.add(name.slice(0, slash))
    if (['pass', 'fail', 'skip'].includes(event.Action)) results.set(name, event.Action)
  }
  const leaves = [...results].filter(([name]) => !parents.has(name)).map(([, action]) => action)
  const count = (action: string): number => leaves.filter(leaf => leaf === action).length
  const failed = count('fail')
  return { passed: count('pass'), failed: failed === 0 ? failedPackages : failed, skipped: count('skip') }
}
