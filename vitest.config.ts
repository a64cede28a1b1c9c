import { globSync, readFileSync } from 'node:fs'
import { defineConfig } from 'vitest/config'
import { BaseSequencer, type TestSpecification } from 'vitest/node'

const liveTests = (...names: readonly string[]): readonly string[] => names.map(name => `live/${name}`)

/** The slowest files, in the order in which they start. */
const slowestFiles = [
  ...['watch/watches', 'watch/webPage', 'server/consequences', 'engine.findings', 'object/objects', 'compat'],
  // These mostly wait, so they can run in parallel with the browser tests.
  ...liveTests('diagnosis/diagnosis'),
  ...liveTests(
    'connectionLifecycle',
    'faults',
    'writing',
    'podOutput',
    'realistic',
    'podTraffic',
    'connect/connect',
    'listParity',
  ),
  ...liveTests(
    'crdChanges/crdChanges',
    'applyInterop',
    'workloadPods',
    'trace',
    'smallCluster',
    'cli',
    'manifests/commands',
    'everyOperation',
    'impact',
    'allApis',
  ),
  ...liveTests('objectOperations', 'admissionCases', 'contexts', 'clusterViews', 'overview', 'dryRuns'),
]

/** The slowest files start first, so that none of them runs alone at the end. */
class SlowestFirstSequencer extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const rank = ({ moduleId }: TestSpecification): number => {
      const index = slowestFiles.findIndex(name => moduleId.endsWith(`/${name}.test.ts`))
      return index === -1 ? slowestFiles.length : index
    }
    return (await super.sort(files)).sort((a, b) => rank(a) - rank(b))
  }
}

/** The default of one second is too short on a busy machine. */
const expect = { poll: { timeout: 30_000 } }

const unitGlob = '{main,renderer,shared,preload,build,test/compat,test/oracles}/**/*.test.{ts,tsx}'

/** Unit test files share their process and modules, except those that replace a module or a global. */
const mockingFiles = globSync(unitGlob, { cwd: import.meta.dirname })
  .map(file => file.replaceAll('\\', '/'))
  .filter(file =>
    /\bvi\s*\.(mock|stub|spyOn|useFakeTimers)/.test(readFileSync(new URL(file, import.meta.url), 'utf8')),
  )

const unitOptions = {
  expect,
  setupFiles: ['test/support/bundledWorkers.ts'],
  // Tests that start workers or the CLI take many times longer on a busy machine.
  testTimeout: 60_000,
  hookTimeout: 60_000,
  // Many tests wait for sockets and timers, so it takes four workers to keep two cores busy.
  maxWorkers: 4,
}

export default defineConfig({
  test: {
    projects: [
      { test: { ...unitOptions, name: 'unit', include: [unitGlob], exclude: mockingFiles, isolate: false } },
      { test: { ...unitOptions, name: 'unit-isolated', include: mockingFiles } },
      {
        test: {
          name: 'live',
          expect,
          include: ['test/{live,cluster}/**/*.test.ts'],
          setupFiles: unitOptions.setupFiles,
          isolate: false,
          testTimeout: 300_000,
          hookTimeout: 300_000,
          // Run four control planes at a time, since they are mostly idle.
          maxWorkers: 4,
        },
      },
    ],
    reporters: ['default'],
    sequence: { sequencer: SlowestFirstSequencer },
  },
})
