// Static checks, unit tests and the main browser journeys.
import { bundle } from '../bundle.ts'
import { run } from '../run-tool.ts'
import { runPlaywright, runVitestProject } from '../suites.ts'
import { addTotals, formatTotals, reportTotals } from '../tally.ts'

await bundle()
const checkArgs = ['--disable-warning=ExperimentalWarning', 'build/tasks/check.ts', '--low-priority']
// The checks use the CPU while the tests wait for timers and sockets.
const checkPromise = run(process.execPath, checkArgs, { quiet: true })
const unit = await runVitestProject('unit', [])
const check = await checkPromise
process.stdout.write(check.output)
const browser = await runPlaywright(['journeys'], [])
const checkTotals = { passed: check.code === 0 ? 1 : 0, failed: check.code === 0 ? 0 : 1, skipped: 0 }
const totals = addTotals(addTotals(checkTotals, unit), browser)
console.log(
  `check ${check.code === 0 ? 'passed' : 'FAILED'}; unit: ${formatTotals(unit)}; end to end: ${formatTotals(browser)}`,
)
await reportTotals('test', totals)
