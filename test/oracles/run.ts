/** `npm run soak -- --engines [--only SCENARIO] [--seed N] [--record] [--replay]`. docs/development/accuracy.md describes the method. */
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { parseArgs } from 'node:util'
import { Opa } from '#main/platform/opa/opa.ts'
import { compareWithRecording } from './compareWithRecording.ts'
import { type OracleRecording, record } from './record.ts'
import { scenarios } from './scenarios.ts'

const flag = { type: 'boolean' } as const
const { values } = parseArgs({
  options: { engines: flag, record: flag, replay: flag, seed: { type: 'string' }, only: { type: 'string' } },
})
const seed = Number(values.seed ?? (values.record ? 1 : Date.now() % 1_000_000_000))
if (!Number.isInteger(seed)) throw new Error('--seed must be an integer.')
const opa = new Opa({ configuredPath: () => '', env: process.env })

/** One object or response on each line, for readable diffs. */
function print({ seed, objects, responses }: OracleRecording): string {
  const lines = (items: readonly unknown[]): string => items.map(item => JSON.stringify(item)).join(',\n')
  return `{"seed":${seed},"objects":[\n${lines(objects)}\n],"responses":[\n${lines(responses)}\n]}\n`
}

for (const [name, scenario] of Object.entries(scenarios)) {
  if (values.only !== undefined && values.only !== name) continue
  const file = join(import.meta.dirname, '../cases/engines', `${name}.json`)
  const recording: OracleRecording = values.replay
    ? JSON.parse(readFileSync(file, 'utf8'))
    : await record(name, scenario, seed)
  if (values.record) writeFileSync(file, print(recording))
  const { verdicts, attributed, differences } = await compareWithRecording(scenario, recording, opa)
  for (const difference of differences) console.error(`${name} ${difference}`)
  console.log(
    `${name}, seed ${recording.seed}: ${JSON.stringify(verdicts)}, ${attributed} attributed, ${differences.length} differences`,
  )
  if (differences.length > 0) process.exitCode = 1
}
