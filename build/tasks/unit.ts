import { bundleIfStale } from '../bundle.ts'
import { runVitestProject } from '../suites.ts'
import { reportTotals } from '../tally.ts'

await bundleIfStale()
await reportTotals('unit', await runVitestProject('unit', process.argv.slice(2)))
