/**
 * Fuzzes the admission library against a real control plane. Mismatches are printed as test cases.
 * `npm run soak -- --fuzz [--requests 5000] [--seed N]`
 */
import { parseArgs } from 'node:util'
import { toCaseYaml } from '../admission/fuzz/caseYaml.ts'
import { findDisagreements } from '../admission/fuzz/compare.ts'
import { Fuzzer } from '../admission/fuzz/fuzzer.ts'
import { ApiServer } from '../admission/server.ts'
import { startCluster } from '../cluster/harness/index.ts'
import { reportFigure } from '../live/figures.ts'

const { values } = parseArgs({
  options: {
    fuzz: { type: 'boolean' },
    requests: { type: 'string', default: '5000' },
    seed: { type: 'string', default: String(Date.now() % 1_000_000) },
  },
})
const requestCount = Number(values.requests)
const firstSeed = Number(values.seed)
if (!(requestCount > 0) || !Number.isSafeInteger(firstSeed)) {
  console.error('--requests must be positive and --seed must be an integer.')
  process.exit(2)
}

/** A cell is one generated set of policies. Larger batches slow down the API server. */
const cellsPerBatch = 50
const requestsPerCell = 12

console.log(`Fuzzing ${requestCount} requests, first seed ${firstSeed}`)
const cluster = await startCluster()
const server = new ApiServer(cluster)
let total = 0
let matched = 0
try {
  const fuzzer = await Fuzzer.create(cluster, server)
  for (let seed = firstSeed; total < requestCount; seed += cellsPerBatch) {
    const { base, requests } = await fuzzer.run({ seed, cells: cellsPerBatch, requestsPerCell })
    for (const request of requests) {
      const differences = findDisagreements(base, request)
      if (differences.length === 0) matched++
      else console.log(`${request.id}\n${differences.join('\n')}\n${toCaseYaml(request, requestsPerCell)}`)
    }
    total += requests.length
    console.log(`${matched}/${total} agree`)
  }
} finally {
  server.close()
  await cluster.stop()
}
reportFigure('admission-fuzz.soak', `${matched}/${total}`, `requests from seed ${firstSeed}`, 'all')
process.exit(matched === total ? 0 : 1)
