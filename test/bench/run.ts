/**
 * Runs the benchmarks in sequence. See docs/development/benchmarks.md.
 * `npm run bench` runs all of them.
 * `--only pods,idle` runs a subset.
 * `--runs 5` repeats them and checks the medians.
 * `--json` also prints a JSON report.
 * `--gate` fails if a count or ratio exceeds its limit.
 */

import { availableParallelism, loadavg } from 'node:os'
import { parseArgs } from 'node:util'
import { ClusterUnavailableError } from '../cluster/harness/index.ts'
import { benchAccess } from './access.ts'
import { benchAdmission } from './admission.ts'
import { benchApis } from './apis.ts'
import { benchAudit } from './audit.ts'
import { benchBundle } from './bundle.ts'
import { benchChurn } from './churn.ts'
import { benchContexts } from './contexts.ts'
import { benchCrdUpgrade } from './crdUpgrade.ts'
import { benchDrift } from './drift.ts'
import { benchEdit } from './edit.ts'
import { type Figure, getFigures, reportMedians } from './figures.ts'
import { benchForecast } from './forecast.ts'
import { benchHeap } from './heap.ts'
import { benchIdle } from './idle.ts'
import { benchLogScaling } from './logScaling.ts'
import { benchLogs } from './logs.ts'
import { benchLogsPage } from './logsPage.ts'
import { benchMain } from './main.ts'
import { benchManifests } from './manifests.ts'
import { benchMap } from './map.ts'
import { benchMemory } from './memory.ts'
import { benchNaiveUi } from './naiveUi.ts'
import { benchNetwork } from './network.ts'
import { benchNetworkGrowth } from './networkGrowth.ts'
import { benchOversized } from './oversized.ts'
import { benchPods } from './pods.ts'
import { benchPolicies } from './policies.ts'
import { benchPolicyTests } from './policyTests.ts'
import { benchProblems } from './problems.ts'
import { benchRecovery } from './recovery.ts'
import { benchRepositories } from './repositories.ts'
import { benchScenarios } from './scenarios.ts'
import { benchScroll } from './scroll.ts'
import { benchSearch } from './search.ts'
import { benchSnapshot } from './snapshot.ts'
import { benchStart } from './start.ts'
import { benchSwitching } from './switching.ts'
import { benchTimeline } from './timeline.ts'
import { benchTrace } from './trace.ts'
import { benchTraceBatch } from './traceBatch.ts'
import { benchViolations } from './violations.ts'
import { benchWatches } from './watches.ts'
import { benchYaml } from './yaml.ts'

const benchmarks: Readonly<Record<string, () => Promise<void>>> = {
  bundle: benchBundle,
  yaml: benchYaml,
  edit: benchEdit,
  access: benchAccess,
  admission: benchAdmission,
  audit: benchAudit,
  trace: benchTrace,
  traceBatch: benchTraceBatch,
  policyTests: benchPolicyTests,
  map: benchMap,
  problems: benchProblems,
  forecast: benchForecast,
  apis: benchApis,
  policies: benchPolicies,
  violations: () => benchViolations(),
  network: benchNetwork,
  networkGrowth: benchNetworkGrowth,
  crdUpgrade: benchCrdUpgrade,
  drift: benchDrift,
  timeline: benchTimeline,
  search: benchSearch,
  contexts: benchContexts,
  start: benchStart,
  main: benchMain,
  idle: benchIdle,
  switch: benchSwitching,
  scroll: benchScroll,
  churn: () => benchChurn(),
  usual: benchNaiveUi,
  heap: benchHeap,
  memory: benchMemory,
  pods: benchPods,
  recovery: benchRecovery,
  watches: benchWatches,
  dump: benchSnapshot,
  manifests: benchManifests,
  repositories: benchRepositories,
  oversized: benchOversized,
  logs: benchLogs,
  logScaling: benchLogScaling,
  scenarios: benchScenarios,
  logsPage: benchLogsPage,
}

const { values } = parseArgs({
  options: {
    only: { type: 'string', default: '' },
    runs: { type: 'string', default: '1' },
    json: { type: 'boolean', default: false },
    gate: { type: 'boolean', default: false },
  },
})
const selected = values.only === '' ? Object.keys(benchmarks) : values.only.split(',')
const unknownNames = selected.filter(name => !Object.hasOwn(benchmarks, name))
if (unknownNames.length > 0) {
  console.error(
    `Unknown benchmark: ${unknownNames.join(', ')}. Available: ${Object.keys(benchmarks).join(', ')}.`,
  )
  process.exit(2)
}
const runs = Number(values.runs)
if (!Number.isInteger(runs) || runs < 1) {
  console.error('--runs must be a positive integer.')
  process.exit(2)
}
const failures: string[] = []
const load = loadavg()[0] ?? 0
console.log(`${availableParallelism()} cores; load before the first benchmark ${load.toFixed(1)}`)
for (const name of Array.from({ length: runs }, () => selected).flat()) {
  const start = performance.now()
  try {
    await benchmarks[name]?.()
  } catch (error) {
    if (error instanceof ClusterUnavailableError) console.log(`${name}: skipped. ${error.message}`)
    else {
      failures.push(name)
      console.error(`${name} FAILED:`, error)
    }
  }
  console.log(`${name} took ${((performance.now() - start) / 1000).toFixed(0)} s`)
}
if (runs > 1) {
  console.log(`Medians of ${runs} runs:`)
  reportMedians()
}
const missed = getFigures().filter(missesLimit)
for (const { id, value, unit, must } of missed) console.log(`misses: ${id} is ${value} ${unit}, must ${must}`)
console.log(
  `${getFigures().length} figures, ${missed.length} beyond their bound; ${failures.length} benchmarks failed`,
)
if (values.json)
  console.log(JSON.stringify({ load, figures: getFigures(), missed: missed.map(({ id }) => id) }))
const gateFailures = values.gate ? missed.filter(({ unit }) => unit !== 'ms' && unit !== '%') : []
process.exit(failures.length + gateFailures.length === 0 ? 0 : 1)

function missesLimit({ value, must }: Figure): boolean {
  // `must` is the limit, or `report` if there is none. The comparison is negated so that NaN fails.
  return must !== 'report' && !(value <= Number(must))
}
