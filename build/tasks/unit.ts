import { bundleIfStale } from '../bundle.ts'
import { vitest } from '../suites.ts'
import { finish } from '../tally.ts'

await bundleIfStale()
await finish('unit', await vitest('unit', process.argv.slice(2)))
