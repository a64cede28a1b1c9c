// All browser tests that need no real cluster. --skip-journeys omits those that `npm test` runs.
import { bundleIfStale } from '../bundle.ts'
import { playwright } from '../suites.ts'
import { finish } from '../tally.ts'

const args = process.argv.slice(2)
const filters = args.filter(arg => arg !== '--skip-journeys')
await bundleIfStale()
await finish(
  'e2e',
  await playwright(args.includes('--skip-journeys') ? ['sample'] : ['journeys', 'sample'], filters),
)
