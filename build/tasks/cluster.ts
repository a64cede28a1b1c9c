// The tests that need the real control plane: its own Go tests, the live tests and the cluster browser tests.
import { bundleIfStale } from '../bundle.ts'
import { run } from '../run-tool.ts'
import { emptyTotals, runGoTests, runPlaywright, runVitestProject } from '../suites.ts'
import { addTotals, reportTotals, type Totals } from '../tally.ts'

/** The control plane, the upstream reference implementations, and the oldest supported API server. */
const programs = ['build', 'cel', 'defaults', 'manifest', 'patch', 'podsecurity', 'old']

async function runTests(filters: readonly string[]): Promise<Totals> {
  for (const program of programs) {
    const { code, output } = await run(process.execPath, ['test/cluster/build.mjs', program])
    if (code !== 0)
      return {
        ...emptyTotals,
        failed: 1,
        failures: [`No cluster test ran. ${output.trim().split('\n').at(-1)}`],
      }
  }
  await bundleIfStale()
  if (filters.length > 0) return runVitestProject('live', filters)
  const goTotals = await runGoTests()
  // One after the other, because each suite has enough workers to keep every core busy.
  const live = await runVitestProject('live', [])
  const browser = await runPlaywright(['realistic', 'platform', 'cluster'], [])
  return [live, browser].reduce(addTotals, goTotals)
}

await reportTotals('cluster', await runTests(process.argv.slice(2)))
