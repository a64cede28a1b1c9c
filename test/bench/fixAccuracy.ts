/** Measures the chains and fixes of `gatehouse problems`. test/support/forecast/README.md lists the options. */
import { join } from 'node:path'
import { parseArgs } from 'node:util'
import { describeChange, describeHarm } from '../support/forecast/case.ts'
import { readCases, snapshotPath } from '../support/forecast/recording.ts'
import {
  isInChain,
  isRestored,
  listNewHarms,
  type Repair,
  readProblems,
  runRepairs,
} from '../support/forecast/repair.ts'
import { stopIdleHosts } from '../support/reusedProcess.ts'

const { values } = parseArgs({
  options: {
    seed: { type: 'string', default: '1' },
    start: { type: 'string', default: '0' },
    harmful: { type: 'string', default: '100' },
    batch: { type: 'string', default: '30' },
    last: { type: 'boolean' },
    only: { type: 'string', default: '' },
    record: { type: 'string' },
    replay: { type: 'string' },
  },
})
const repairs: Repair[] = []

function add(repair: Repair): void {
  const { id, change, harms, problems, attempts } = repair
  const labels = [
    isInChain(repair) ? 'in chain' : 'NOT IN CHAIN',
    ...(isRestored(repair) ? ['restored'] : []),
    ...(listNewHarms(repair).length > 0 ? ['NEW HARM'] : []),
  ]
  const lines = [
    `${id} [${labels.join(', ')}] ${describeChange(change)} → ${harms?.map(describeHarm).join(', ')}`,
    ...problems.flatMap(({ code, title, chain, fixes = [] }) => [
      `  ${code}: ${title} (${chain.map(({ kind, name }) => `${kind}/${name}`).join(', ')})`,
      ...fixes.map(fix => `    fix (${fix.needsInput ? 'needs input' : fix.outcome}): ${fix.title}`),
    ]),
    ...attempts.map(
      ({ fix, rejection, harms: left }) =>
        `  applied: ${fix.title} → ${rejection ?? left?.map(describeHarm).join(', ')}`,
    ),
  ]
  repairs.push(repair)
  process.stdout.write(`${lines.join('\n')}\n`)
}

function printShare(id: string, matches: (repair: Repair) => boolean, bound = ''): void {
  const count = repairs.filter(matches).length
  const percent = ((100 * count) / repairs.length).toFixed(1)
  process.stdout.write(
    `figure fixes.${id} ${percent} %${bound && ` must ${bound}`} (${count} of ${repairs.length})\n`,
  )
}

if (values.replay) {
  for (const item of await readCases(values.replay)) {
    if (!new RegExp(values.only).test(`${item.id} ${describeChange(item.change)}`)) continue
    const flags = ['--snapshot', snapshotPath(join(values.replay, item.id)), '--assume-complete']
    add({ ...item, problems: await readProblems(flags), attempts: [] })
  }
} else {
  const batchSize = Number(values.batch)
  const options = {
    seed: Number(values.seed),
    batchSize,
    recordFolder: values.record,
    prefersLast: values.last,
  }
  for (let start = Number(values.start); repairs.length < Number(values.harmful); start += batchSize)
    for (const repair of await runRepairs({ ...options, start })) add(repair)
  printShare('restored', repair => isRestored(repair) && repair.attempts.length === 1, '>=50')
  printShare('restored-in-two', isRestored)
  printShare(
    'restored-by-weakening',
    repair => isRestored(repair) && repair.attempts.some(({ fix }) => fix.weakens),
  )
  printShare('new-harm', repair => listNewHarms(repair).length > 0, '0')
}
printShare('in-chain', isInChain, '>=95')
stopIdleHosts()
