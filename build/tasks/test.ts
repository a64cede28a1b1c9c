// Static checks, unit tests and the main browser journeys.
import { bundle } from '../bundle.ts'
import { run } from '../run-tool.ts'
import { playwright, vitest } from '../suites.ts'
import { add, closingLine, finish } from '../tally.ts'

await bundle()
const checkArgs = ['--disable-warning=ExperimentalWarning', 'build/tasks/check.ts', '--low-priority']
// The checks use the CPU while the tests wait for timers and sockets.
const checking = run(process.execPath, checkArgs, { quiet: true })
const unit = await vitest('unit', [])
const check = await checking
process.stdout.write(check.output)
const browser = await playwright(['journeys'], [])
const checked = { passed: check.code === 0 ? 1 : 0, failed: check.code === 0 ? 0 : 1, skipped: 0 }
const totals = add(add(checked, unit), browser)
console.log(
  `check ${check.code === 0 ? 'passed' : 'FAILED'}; unit: ${closingLine(unit)}; end to end: ${closingLine(browser)}`,
)
await finish('test', totals)
