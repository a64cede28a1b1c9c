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
  // Six control planes run at once. With one thread each, they use about 15% less CPU time.
  if (process.env.GATEHOUSE_SOAK !== '1') process.env.GOMAXPROCS ??= '1'
  // The first live tests mostly wait for timeouts, which leaves the CPU to the browser tests.
  const totals = await Promise.all([
    runVitestProject('live', []),
    runPlaywright(['realistic', 'platform', 'cluster'], []),
  ])
  return totals.reduce(addTotals, goTotals)
}

await reportTotals('cluster', await runTests(process.argv.slice(2)))
