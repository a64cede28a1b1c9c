// The slow tests that need no cluster or browser: whole engines, the CLI, sockets and real timers.
import { bundleIfStale } from '../bundle.ts'
import { runVitestProject } from '../suites.ts'
import { reportTotals } from '../tally.ts'

await bundleIfStale()
await reportTotals('process', await runVitestProject('process', process.argv.slice(2)))
