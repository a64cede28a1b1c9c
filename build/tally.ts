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

export const none: Totals = { passed: 0, failed: 0, skipped: 0 }

export function add(a: Totals, b: Totals): Totals {
  return {
    passed: a.passed + b.passed,
    failed: a.failed + b.failed,
    skipped: a.skipped + b.skipped,
    flaky: [...(a.flaky ?? []), ...(b.flaky ?? [])],
    failures: [...(a.failures ?? []), ...(b.failures ?? [])],
  }
}

/** The closing line that every run of tests ends with. */
export function closingLine({ passed, failed, skipped }: Totals): string {
  return `${passed} passed, ${failed} failed, ${skipped} skipped`
}

const folder = join(root, 'test-results')

/** Saves and prints the totals of a run, and sets the exit code. */
export async function finish(name: string, totals: Totals): Promise<void> {
  await mkdir(folder, { recursive: true })
  await writeFile(join(folder, `totals-${name}.json`), JSON.stringify(totals))
  const { flaky = [], failures = [] } = totals
  for (const failure of failures) console.log(`FAILED ${failure}`)
  console.log([`${flaky.length} flaky`, ...flaky].join('\n  '))
  console.log(closingLine(totals))
  process.exitCode = totals.failed === 0 ? 0 : 1
}

/** The saved totals of a run. A run that saved none counts as one failure. */
export async function readTotals(name: string): Promise<Totals> {
  try {
    return JSON.parse(await readFile(join(folder, `totals-${name}.json`), 'utf8')) as Totals
  } catch {
    console.error(`The ${name} run did not finish.`)
    return { ...none, failed: 1 }
  }
}

interface VitestResult {
  readonly fullName: string
  readonly status: string
  readonly failureMessages: readonly string[] | null
}

/** Totals of Vitest's JSON report. */
export async function vitestTotals(file: string): Promise<Totals> {
  const report = JSON.parse(await readFile(file, 'utf8')) as {
    numPassedTests: number
    numFailedTests: number
    numPendingTests: number
    numTodoTests: number
    numFailedTestSuites: number
    testResults: readonly { status: string; assertionResults: readonly VitestResult[] }[]
  }
  // A file that fails before its first test counts as one failure, or it would go unseen.
  const broken = report.testResults.filter(
    result => result.status === 'failed' && result.assertionResults.length === 0,
  ).length
  const results = report.testResults.flatMap(({ assertionResults }) => assertionResults)
  const flaky = results
    .filter(({ status, failureMessages }) => status === 'passed' && failureMessages?.length)
    .map(({ fullName }) => fullName)
  return {
    flaky,
    failures: results
      .filter(({ status }) => status === 'failed')
      .map(({ fullName, failureMessages }) => `${fullName}: ${failureMessages?.[0]?.split('\n')[0]}`),
    passed: report.numPassedTests - flaky.length,
    failed: report.numFailedTests + broken,
    skipped: report.numPendingTests + report.numTodoTests,
  }
}

/** Totals of Playwright's JSON report. */
export async function playwrightTotals(file: string): Promise<Totals> {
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
    flaky: report.suites.flatMap(suite => namesWith('flaky', suite)),
    failures: report.suites.flatMap(suite => namesWith('unexpected', suite)),
  }
}

function namesWith(
  status: 'flaky' | 'unexpected',
  { specs, suites = [] }: JSONReportSuite,
): readonly string[] {
  return [
    ...specs.flatMap(({ file, title, tests }) =>
      tests.filter(test => test.status === status).map(test => `${file}: ${title}${firstError(test)}`),
    ),
    ...suites.flatMap(suite => namesWith(status, suite)),
  ]
}

/** Where and why the first attempt failed, on one line. */
function firstError({ results }: JSONReportTest): string {
  const { message = '', location } = results[0]?.error ?? {}
  const text = stripVTControlCharacters(message).replace(/\s+/g, ' ').slice(0, 300)
  return `${location ? ` (${basename(location.file)}:${location.line})` : ''}: ${text}`
}

/** Totals of `go test -json` lines; only leaves count, not the tests that hold subtests. */
export function goTotals(output: string): Totals {
  const results = new Map<string, string>()
  const parents = new Set<string>()
  let packages = 0
  for (const line of output.split('\n')) {
    if (!line.startsWith('{')) continue
    const event = JSON.parse(line) as { Action: string; Package?: string; Test?: string }
    if (event.Test === undefined) {
      if (event.Action === 'fail' || event.Action === 'build-fail') packages += 1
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
  return { passed: count('pass'), failed: failed === 0 ? packages : failed, skipped: count('skip') }
}
