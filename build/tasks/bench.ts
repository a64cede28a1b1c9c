// Runs the benchmarks in docs/development/benchmarks.md against the built app.
import { ensureBrowser } from '../browser.ts'
import { bundleIfStale } from '../bundle.ts'
import { run } from '../run-tool.ts'

await bundleIfStale()
const browserError = await ensureBrowser()
if (browserError !== null) console.error(`No browser for the benchmarks that need one: ${browserError}`)
const result = await run(process.execPath, [
  '--disable-warning=ExperimentalWarning',
  'test/bench/run.ts',
  ...process.argv.slice(2),
])
process.exit(result.code)
