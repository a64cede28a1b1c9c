import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { runPackage } from './run-tool.ts'
import { closingLine, goTotals, vitestTotals } from './tally.ts'

const lines = (...events: object[]): string => events.map(event => JSON.stringify(event)).join('\n')

it('counts Go tests by their leaves, so that a test with subtests counts once for each', () => {
  const output = lines(
    { Action: 'run', Package: 'p', Test: 'A' },
    { Action: 'pass', Package: 'p', Test: 'A/one' },
    { Action: 'fail', Package: 'p', Test: 'A/two' },
    { Action: 'fail', Package: 'p', Test: 'A' },
    { Action: 'skip', Package: 'p', Test: 'B' },
    { Action: 'fail', Package: 'p' },
  )
  expect(goTotals(output)).toEqual({ passed: 1, failed: 1, skipped: 1 })
})

it('counts a Go package that does not build as a failure', () => {
  expect(goTotals(lines({ Action: 'fail', Package: 'p' }))).toEqual({ passed: 0, failed: 1, skipped: 0 })
})

it('reports a test that passes on retry as flaky', async ({ onTestFinished }) => {
  const cwd = await mkdtemp(join(tmpdir(), 'gatehouse-tally-'))
  onTestFinished(() => rm(cwd, { recursive: true }))
  const source = `let runs = 0; it('unstable', () => expect(++runs).toBe(2)); it('stable', () => expect(runs).toBe(2))`
  await writeFile(join(cwd, 'a.test.js'), source)
  await runPackage(
    'vitest',
    ['run', '--globals', '--retry=1', '--reporter=json', '--outputFile=report.json'],
    { cwd, quiet: true },
  )
  expect(await vitestTotals(join(cwd, 'report.json'))).toEqual({
    passed: 1,
    failed: 0,
    skipped: 0,
    flaky: ['unstable'],
    failures: [],
  })
})

it('closes with one plain line', () => {
  expect(closingLine({ passed: 3, failed: 0, skipped: 1 })).toBe('3 passed, 0 failed, 1 skipped')
})
