/**
 * Runs the terminal, port-forward, transfer and log tests at full scale, with random faults.
 * `npm run soak -- --streams [--only terminals] [--seed N]`
 */
import { parseArgs } from 'node:util'
import { runPackage } from '../../build/run-tool.ts'

interface Scenario {
  readonly name: string
  /** The test file that loads the suite. */
  readonly file: string
  readonly env: Readonly<Record<string, string>>
}

const scenarios: readonly Scenario[] = [
  {
    name: 'terminals',
    file: 'test/live/podOutput.test.ts',
    env: { GATEHOUSE_STREAM_MEGABYTES: '100', GATEHOUSE_STREAM_CUTS: '200' },
  },
  {
    name: 'forwards',
    file: 'test/live/podTraffic.test.ts',
    env: {
      GATEHOUSE_FORWARD_CONNECTIONS: '100',
      GATEHOUSE_FORWARD_MEGABYTES: '1000',
      GATEHOUSE_FORWARD_CUTS: '100',
    },
  },
  {
    name: 'transfers',
    file: 'test/live/podTraffic.test.ts',
    env: { GATEHOUSE_COPY_MEGABYTES: '100' },
  },
  {
    name: 'logs',
    file: 'test/live/podOutput.test.ts',
    env: { GATEHOUSE_LOG_SECONDS: '60', GATEHOUSE_LOG_NUMBERS: '60000' },
  },
]

const { values } = parseArgs({
  options: {
    streams: { type: 'boolean' },
    only: { type: 'string' },
    seed: { type: 'string', default: String(Date.now() % 1_000_000) },
  },
})
const selected = scenarios.filter(({ name }) => values.only === undefined || values.only === name)
if (selected.length === 0 || !Number.isSafeInteger(Number(values.seed))) {
  console.error(
    `--only takes one of ${scenarios.map(({ name }) => name).join(', ')}; --seed must be an integer.`,
  )
  process.exit(2)
}
let failed = 0
for (const { name, file, env } of selected) {
  console.log(`streams: ${name}, seed ${values.seed}`)
  // Run sequentially, because each starts its own control plane.
  const { code } = await runPackage('vitest', ['run', '--project', 'live', file, '-t', `^${name} `], {
    env: { GATEHOUSE_STREAM_SEED: values.seed, ...env },
  })
  if (code !== 0) failed++
}
process.exit(failed === 0 ? 0 : 1)
