import { globSync, readFileSync } from 'node:fs'
import { defineConfig, type TestProjectConfiguration } from 'vitest/config'
import { BaseSequencer, type TestSpecification } from 'vitest/node'
import { workerCount } from './build/workers.ts'

const liveTests = (...names: readonly string[]): readonly string[] => names.map(name => `live/${name}`)

/** The slowest files, in the order in which they start. */
const slowestFiles = [
  'plantedSecrets',
  'engine.partialData',
  'compat',
  'mcp/server',
  'watch/watches',
  'engine.findings',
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
      const index = slowestFiles.findIndex(name =>
        moduleId.replace('.process.', '.').endsWith(`/${name}.test.ts`),
      )
      return index === -1 ? slowestFiles.length : index
    }
    return (await super.sort(files)).sort((a, b) => rank(a) - rank(b))
  }
}

/** The default of one second is too short on a busy machine. */
const expect = { poll: { timeout: 30_000 } }

const unitGlob = '{main,renderer,shared,preload,build,test/compat,test/oracles}/**/*.test.{ts,tsx}'

const testFiles = globSync(unitGlob, { cwd: import.meta.dirname }).map(file => file.replaceAll('\\', '/'))
const setupFiles = ['test/support/bundledWorkers.ts']

function usesMocks(file: string): boolean {
  return /\bvi\s*\.(mock|stub|spyOn|useFakeTimers)/.test(readFileSync(new URL(file, import.meta.url), 'utf8'))
}

/** Test files share their process and modules, except those that replace a module or a global. */
function defineSuite(name: 'unit' | 'process', groupOrder: number): TestProjectConfiguration[] {
  const files = testFiles.filter(file => file.includes('.process.test.') === (name === 'process'))
  const isolated = files.filter(usesMocks)
  const options = {
    expect,
    setupFiles,
    // Tests that start workers or the CLI take many times longer on a busy machine.
    testTimeout: 60_000,
    hookTimeout: 60_000,
    maxWorkers: workerCount(name),
    sequence: { groupOrder },
  }
  return [
    { test: { ...options, name, include: files.filter(file => !isolated.includes(file)), isolate: false } },
    { test: { ...options, name: `${name}-isolated`, include: isolated } },
  ]
}

export default defineConfig({
  test: {
    projects: [
      ...defineSuite('unit', 1),
      ...defineSuite('process', 2),
      {
        test: {
          name: 'live',
          expect,
          include: ['test/{live,cluster}/**/*.test.ts'],
          setupFiles,
          isolate: false,
          testTimeout: 300_000,
          hookTimeout: 300_000,
          maxWorkers: workerCount('live'),
          sequence: { groupOrder: 3 },
        },
      },
    ],
    reporters: ['default'],
    sequence: { sequencer: SlowestFirstSequencer },
  },
})
