// All browser tests that need no real cluster. --skip-journeys omits those that `npm test` runs.
import { bundleIfStale } from '../bundle.ts'
import { runPlaywright } from '../suites.ts'
import { reportTotals } from '../tally.ts'

const args = process.argv.slice(2)
const filters = args.filter(arg => arg !== '--skip-journeys')
await bundleIfStale()
await reportTotals(
  'e2e',
  await runPlaywright(args.includes('--skip-journeys') ? ['sample'] : ['journeys', 'sample'], filters),
)
