// The tests that need the real control plane: its own Go tests, the live tests and the cluster browser tests.
import { bundleIfStale } from '../bundle.ts'
import { run } from '../run-tool.ts'
import { go, none, playwright, vitest } from '../suites.ts'
import { add, finish, type Totals } from '../tally.ts'

/** The control plane, the upstream reference implementations, and the oldest supported API server. */
const programs = ['build', 'cel', 'defaults', 'manifest', 'patch', 'podsecurity', 'old']

async function runTests(filters: readonly string[]): Promise<Totals> {
  for (const program of programs) {
    const { code, output } = await run(process.execPath, ['test/cluster/build.mjs', program])
    if (code !== 0)
      return { ...none, failed: 1, failures: [`No cluster test ran. ${output.trim().split('\n').at(-1)}`] }
  }
  await bundleIfStale()
  if (filters.length > 0) return vitest('live', filters)
  const goTotals = await go()
  // Six control planes run at once. With one thread each, they use about 15% less CPU time.
  if (process.env.GATEHOUSE_SOAK !== '1') process.env.GOMAXPROCS ??= '1'
  // The first live tests mostly wait for timeouts, which leaves the CPU to the browser tests.
  const totals = await Promise.all([vitest('live', []), playwright(['realistic', 'platform', 'cluster'], [])])
  return totals.reduce(add, goTotals)
}

await finish('cluster', await runTests(process.argv.slice(2)))
