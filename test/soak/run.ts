/**
 * Runs object churn and random faults on a real control plane. Afterward, the rows must match kubectl, and
 * neither the backend nor the page may have leaked resources or memory.
 * `npm run soak -- [--minutes 60] [--seed N]`
 */
import { parseArgs } from 'node:util'
import { launchBrowser, openPage } from '../bench/browser.ts'
import { benchChurn } from '../bench/churn.ts'
import { getFigures, report } from '../bench/figures.ts'
import { runSoak } from './soak.ts'

const { values } = parseArgs({
  options: {
    minutes: { type: 'string', default: '60' },
    seed: { type: 'string', default: String(Date.now() % 1_000_000) },
  },
})
const minutes = Number(values.minutes)
const seed = Number(values.seed)
if (!(minutes > 0) || !Number.isSafeInteger(seed)) {
  console.error('--minutes must be positive and --seed must be an integer.')
  process.exit(2)
}

console.log(`Soak test: ${minutes} minutes, seed ${seed}`)
const browser = await launchBrowser()
const result = await runSoak({ minutes, seed, page: await openPage(browser) })
await browser.close()
report('soak.changes', result.changes, 'changes')
for (const [fault, count] of result.faults) console.log(`${count} × ${fault}`)
report(
  'soak.faults',
  [...result.faults.values()].reduce((sum, count) => sum + count, 0),
  'faults',
)
for (const [kind, differences] of result.differences) {
  for (const difference of differences.slice(0, 5)) console.log(`${kind}: ${difference}`)
  report(`soak.${kind}.mismatches`, differences.length, 'rows', '0')
}
for (const leak of result.leaks) console.log(`Leaked: ${leak}`)
report('soak.leftovers', result.leaks.length, 'kinds of objects', '0')
report('soak.main.live', result.liveMemory, 'MiB')
console.log(
  `Main process live memory over time: ${result.trend.map(mebibytes => mebibytes.toFixed(1)).join(', ')} MiB`,
)
// Short runs only report memory growth, because the object count is still increasing.
const slopeLimit = minutes >= 30 ? '4' : 'report'
report('soak.main.slope', result.slope, 'MiB per hour', slopeLimit)
if (result.pageSlope !== undefined) report('soak.page.slope', result.pageSlope, 'MiB per hour', slopeLimit)
if (minutes >= 30) await benchChurn(60)
const failed = getFigures().filter(({ value, must }) => must !== 'report' && value > Number(must))
for (const { id, value, unit, must } of failed)
  console.log(`Over budget: ${id} is ${value} ${unit}, limit ${must}`)
process.exit(failed.some(({ id }) => id.startsWith('soak.')) ? 1 : 0)
