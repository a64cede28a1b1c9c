// Static checks, unit tests and the main browser journeys.
import { bundle } from '../bundle.ts'
import { run } from '../run-tool.ts'
import { playwright, vitest } from '../suites.ts'
import { add, closingLine, finish } from '../tally.ts'

const check = await run(process.execPath, ['--disable-warning=ExperimentalWarning', 'build/tasks/check.ts'])
await bundle()
const unit = await vitest('unit', [])
const browser = await playwright(['journeys'], [])
const checked = { passed: check.code === 0 ? 1 : 0, failed: check.code === 0 ? 0 : 1, skipped: 0 }
const totals = add(add(checked, unit), browser)
console.log(
  `check ${check.code === 0 ? 'passed' : 'FAILED'}; unit: ${closingLine(unit)}; end to end: ${closingLine(browser)}`,
)
await finish('test', totals)
