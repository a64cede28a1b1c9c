// Long-running tests. By default, injects random changes and faults into a real control plane.
// --fuzz: admission fuzzing
// --streams: terminals, port forwards, file copies and logs
// --apply: server-side apply predictions and edits
// --access: who-can results compared with access reviews
// --engines: traces compared with real Kyverno and Gatekeeper controllers
// --flux: repositories, reverts and denials compared with the real kustomize-controller
// --install: every npm install method on every supported Node version
// --tests: all suites at full size, including tests too slow for `.ci/run`
import { ensureBrowser } from '../browser.ts'
import { bundleIfStale } from '../bundle.ts'
import { run, runPackage } from '../run-tool.ts'

const build = await run(process.execPath, ['test/cluster/build.mjs'])
if (build.code !== 0) {
  console.error('The soak needs the test cluster, which could not be built (see above).')
  process.exit(build.code)
}
if (process.argv.includes('--tests')) {
  const options = { env: { GATEHOUSE_SOAK: '1' } }
  let code = 0
  for (const task of ['unit', 'process', 'e2e', 'cluster'])
    code = Math.max(code, (await run(process.execPath, ['build/run.mjs', task], options)).code)
  process.exit(code)
}
if (process.argv.includes('--install'))
  process.exit((await run(process.execPath, ['test/soak/install.ts'])).code)
// Compares the admission library directly with the API server, so no bundle or browser is needed.
if (process.argv.includes('--fuzz')) {
  const result = await run(process.execPath, [
    '--disable-warning=ExperimentalWarning',
    'test/soak/admission.ts',
    ...process.argv.slice(2),
  ])
  process.exit(result.code)
}
if (process.argv.includes('--engines'))
  process.exit((await run(process.execPath, ['test/oracles/run.ts', ...process.argv.slice(2)])).code)
if (process.argv.includes('--validation')) {
  const seed = process.env.VALIDATION_SEED ?? String(Date.now() % 1_000_000_000)
  const result = await runPackage(
    'vitest',
    ['run', '--project', 'live', 'live/validation', '-t', 'single-field mutations'],
    {
      env: {
        GATEHOUSE_SOAK: '1',
        VALIDATION_SEED: seed,
        VALIDATION_COUNT: process.env.VALIDATION_COUNT ?? '3000',
      },
    },
  )
  process.exit(result.code)
}
if (process.argv.includes('--access')) {
  const seed = process.env.ACCESS_SEED ?? String(Date.now() % 1_000_000_000)
  const result = await runPackage(
    'vitest',
    ['run', '--project', 'live', 'live/permissions', '-t', '^accessModel '],
    {
      env: { ACCESS_SEED: seed, ACCESS_COUNT: process.env.ACCESS_COUNT ?? '5000' },
    },
  )
  process.exit(result.code)
}
if (process.argv.includes('--apply')) {
  const seed = process.env.APPLY_SEED ?? String(Date.now() % 1_000_000_000)
  const result = await runPackage(
    'vitest',
    ['run', '--project', 'live', 'live/writing', '-t', '^(applyRandom|writesEdits) '],
    {
      env: { APPLY_SEED: seed, APPLY_COUNT: process.env.APPLY_COUNT ?? '5000' },
    },
  )
  process.exit(result.code)
}
await bundleIfStale()
if (process.argv.includes('--flux'))
  process.exit((await run(process.execPath, ['test/oracles/flux/run.ts', ...process.argv.slice(2)])).code)
if (process.argv.includes('--streams')) {
  const result = await run(process.execPath, [
    '--disable-warning=ExperimentalWarning',
    'test/soak/streams.ts',
    ...process.argv.slice(2),
  ])
  process.exit(result.code)
}
const browserError = await ensureBrowser()
if (browserError !== null) console.error(`No browser is available: ${browserError}`)
const soak = await run(process.execPath, [
  '--disable-warning=ExperimentalWarning',
  'test/soak/run.ts',
  ...process.argv.slice(2),
])
process.exit(soak.code)
