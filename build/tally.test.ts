import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { runPackage } from './run-tool.ts'
import { formatTotals, parseGoTotals, readVitestReport, vitestTotals } from './tally.ts'

const toJsonLines = (...events: object[]): string => events.map(event => JSON.stringify(event)).join('\n')

it('counts only leaf Go tests', () => {
  const output = toJsonLines(
    { Action: 'run', Package: 'p', Test: 'A' },
    { Action: 'pass', Package: 'p', Test: 'A/one' },
    { Action: 'fail', Package: 'p', Test: 'A/two' },
    { Action: 'fail', Package: 'p', Test: 'A' },
    { Action: 'skip', Package: 'p', Test: 'B' },
    { Action: 'fail', Package: 'p' },
  )
  expect(parseGoTotals(output)).toEqual({ passed: 1, failed: 1, skipped: 1 })
})

it('counts a Go package that does not build as a failure', () => {
  expect(parseGoTotals(toJsonLines({ Action: 'fail', Package: 'p' }))).toEqual({
    passed: 0,
    failed: 1,
    skipped: 0,
  })
})

it('reports failures as flaky only if their whole file passes when it runs again', async ({
  onTestFinished,
}) => {
  const cwd = await mkdtemp(join(tmpdir(), 'gatehouse-tally-'))
  onTestFinished(() => rm(cwd, { recursive: true }))
  const failsOnFirstRun = `() => { if (process.env.RUN === 'first') throw new Error('stalled') }`
  const failsOnSecondRun = `() => { if (process.env.RUN === 'second') throw new Error('late') }`
  const sources = {
    flaky: `it('unstable', ${failsOnFirstRun}); it('stable', () => {}); it.skip('skipped')`,
    setup: `beforeAll(${failsOnFirstRun}); it('after setup', () => {})`,
    twice: `it('one', ${failsOnFirstRun}); it('other', ${failsOnSecondRun})`,
  }
  for (const [name, source] of Object.entries(sources)) await writeFile(join(cwd, `${name}.test.js`), source)
  const runVitest = async (attempt: string) => {
    const args = ['run', '--globals', '--reporter=json', '--outputFile=report.json']
    await runPackage('vitest', args, { cwd, quiet: true, env: { RUN: attempt } })
    return (await readVitestReport(join(cwd, 'report.json'))).toSorted((a, b) => a.name.localeCompare(b.name))
  }
  const firstRun = await runVitest('first')
  expect(vitestTotals(firstRun)).toMatchObject({ passed: 2, failed: 3, skipped: 2, flaky: [] })
  expect(vitestTotals(firstRun, await runVitest('second'))).toEqual({
    passed: 3,
    failed: 1,
    skipped: 1,
    flaky: ['flaky.test.js: unstable: Error: stalled', 'setup.test.js: stalled'],
    failures: ['twice.test.js: one: Error: stalled'],
  })
})

it('formats the totals on one line', () => {
  expect(formatTotals({ passed: 3, failed: 0, skipped: 1 })).toBe('3 passed, 0 failed, 1 skipped')
})
