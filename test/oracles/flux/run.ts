/** `npm run soak -- --flux [--only PART] [--seed N] [--record]`. docs/development/accuracy.md describes the method. */
import { mkdtempSync, realpathSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { parseArgs } from 'node:util'
import { compareCommands } from './commands.ts'
import { compareDenial, recordDenial, runAgainst } from './denials.ts'
import { FluxCluster } from './fluxCluster.ts'
import { generateRepositories } from './generate.ts'
import { compareOperations } from './operations.ts'
import { writeRecording } from './recordings.ts'
import { compareRepositories, recordRepositories, type Tally } from './rendering.ts'
import { compareReverts, recordReverts } from './reverts.ts'

const flag = { type: 'boolean' } as const
const { values } = parseArgs({
  options: { flux: flag, record: flag, seed: { type: 'string' }, only: { type: 'string', multiple: true } },
})
const seed = Number(values.seed ?? (values.record ? 1 : Date.now() % 1_000_000_000))
if (!Number.isInteger(seed)) throw new Error('--seed must be an integer.')

function save<Recording>(name: string, recording: Recording): Recording {
  if (values.record) writeRecording(name, recording)
  return recording
}

const parts: Readonly<Record<string, (flux: FluxCluster) => Promise<Tally>>> = {
  rendering: async flux =>
    compareRepositories(
      save('rendering', await recordRepositories(flux, generateRepositories(seed))),
      flux.folder,
    ),
  reverts: async flux => compareReverts(save('reverts', await recordReverts(flux))),
  denial: async flux =>
    compareDenial(save('denial', await recordDenial(flux)), flux.folder, runAgainst(flux)),
  operations: compareOperations,
  commands: compareCommands,
}
if (values.only?.some(name => !(name in parts)))
  throw new Error(`--only must be one of ${Object.keys(parts).join(', ')}.`)

const folder = realpathSync(mkdtempSync(join(tmpdir(), 'flux-oracle-')))
const flux = await FluxCluster.start(folder)
try {
  for (const [name, run] of Object.entries(parts)) {
    if (values.only?.includes(name) === false) continue
    const { counts, differences } = await run(flux).catch((error: unknown) => ({
      counts: {},
      differences: [error],
    }))
    for (const difference of differences) console.error(difference)
    console.log(`${name}, seed ${seed}: ${JSON.stringify(counts)}, ${differences.length} differences`)
    if (differences.length > 0) process.exitCode = 1
  }
} finally {
  await flux.stop()
  rmSync(folder, { recursive: true, force: true })
}
