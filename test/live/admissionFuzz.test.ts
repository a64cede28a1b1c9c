import { afterAll, beforeAll, expect, it } from 'vitest'
import { toCaseYaml } from '../admission/fuzz/caseYaml.ts'
import { findDisagreements } from '../admission/fuzz/compare.ts'
import { Fuzzer } from '../admission/fuzz/fuzzer.ts'
import { type Recording, saveRecording } from '../admission/recording.ts'
import { ApiServer } from '../admission/server.ts'
import { type Cluster, startCluster } from '../cluster/harness/index.ts'
import { isSoak } from '../support/soak.ts'
import { reportFigure } from './figures.ts'

const seed = Number(process.env.ADMISSION_SEED ?? 20_260)
/** A cell is one randomly generated admission configuration, with the requests sent against it. */
const cellCount = Number(process.env.ADMISSION_CELLS ?? (isSoak ? 50 : 12))
const requestsPerCell = 12

let cluster: Cluster
let recording: Recording

beforeAll(async () => {
  cluster = await startCluster({ audit: true })
  const server = new ApiServer(cluster)
  const fuzzer = await Fuzzer.create(cluster, server)
  recording = await fuzzer.run({ seed, cells: cellCount, requestsPerCell })
  saveRecording('fuzz', recording)
  server.close()
})
afterAll(() => cluster?.stop())

it("predicts the server's response to random requests", () => {
  const mismatches = recording.requests.flatMap(request => {
    const differences = findDisagreements(recording.base, request)
    return differences.length === 0 ? [] : [{ request, differences }]
  })
  const requestCount = recording.requests.length
  reportFigure(
    'admission-fuzz',
    `${requestCount - mismatches.length}/${requestCount}`,
    `requests of seed ${seed}`,
    'all',
  )
  for (const { request, differences } of mismatches.slice(0, 3))
    console.log(`${request.id}\n${differences.join('\n')}\n${toCaseYaml(request, requestsPerCell)}`)
  expect(mismatches.map(({ request, differences }) => `${request.id}: ${differences.join('\n')}`)).toEqual([])
  // Some requests are skipped because their prerequisites could not be created.
  expect(requestCount).toBeGreaterThan((cellCount * requestsPerCell) / 2)
})
