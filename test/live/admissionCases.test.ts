import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { readBaseState } from '../admission/base.ts'
import { type AdmissionCase, readCases } from '../admission/case.ts'
import { findDifferences, getAdmissionExpectation, type Observed } from '../admission/expectation.ts'
import { findDisagreements } from '../admission/fuzz/compare.ts'
import { LiveCaseRunner } from '../admission/liveCaseRunner.ts'
import { ObjectWriter } from '../admission/objectWriter.ts'
import { type Recording, saveRecording } from '../admission/recording.ts'
import { ApiServer } from '../admission/server.ts'
import { simulateRequest } from '../admission/simulate.ts'
import { webhookResponseCase } from '../admission/webhookResponseCase.ts'
import { type Cluster, startCluster } from '../cluster/harness/index.ts'
import { reportFigure } from './figures.ts'

let cluster: Cluster
/** Each recorded request has the API server's actual response in `seen`. */
let recording: Recording
let responseRecording: Recording
const coreCases = readCases('core')
/** `own` holds this project's additions to the core cases. */
const extraCases = readCases('own')

/** Mismatch descriptions by case ID. */
interface Mismatches {
  readonly server: ReadonlyMap<string, readonly string[]>
  /** From Gatehouse's own admission simulator. */
  readonly simulator: ReadonlyMap<string, readonly string[]>
}
let mismatches: Mismatches

beforeAll(async () => {
  cluster = await startCluster({ audit: true })
  const server = new ApiServer(cluster)
  const base = await readBaseState(server, Number(/^v1\.(\d+)/.exec(cluster.version)?.[1]))
  const runner = new LiveCaseRunner(cluster, server, new ObjectWriter(server, base.resources))
  const requests = await runner.run([...coreCases, ...extraCases, webhookResponseCase])
  const isWebhookResponseCase = ({ id }: RecordedCase): boolean => id.startsWith(`${webhookResponseCase.id}/`)
  recording = { base, requests: requests.filter(item => !isWebhookResponseCase(item)) }
  responseRecording = { base, requests: requests.filter(isWebhookResponseCase) }
  saveRecording('fuzz-responses', responseRecording)
  saveRecording('cases', recording)
  server.close()
  mismatches = {
    server: groupMismatchesByCase(({ request, seen }) => findDifferences(request.expect, seen)),
    simulator: groupMismatchesByCase(checkInSimulator),
  }
})
afterAll(() => cluster?.stop())

type RecordedCase = Recording['requests'][number]

const checkInSimulator = (recorded: RecordedCase): readonly string[] =>
  findDifferences(getAdmissionExpectation(recorded.request), simulateRequest(recording.base, recorded))

function groupMismatchesByCase(
  check: (recorded: RecordedCase) => readonly string[],
): ReadonlyMap<string, readonly string[]> {
  const byCase = Map.groupBy(
    recording.requests.flatMap(recorded => check(recorded).map(text => ({ id: recorded.id, text }))),
    ({ id }) => id.split('/')[0] ?? '',
  )
  return new Map(
    [...byCase].map(([id, entries]) => [
      id,
      entries.map(({ id: requestId, text }) => `${requestId}: ${text}`),
    ]),
  )
}

const passes = ({ id }: AdmissionCase): boolean => !mismatches.server.has(id) && !mismatches.simulator.has(id)

/** Decoder error messages mention Go internals, so Gatehouse predicts only their status code. */
const decoderErrorCasePattern =
  /mutating-\w+\/(text-patch|truncated-patch|list-document|(other|unknown|no)-(kind|version))-/

describe('admission cases', () => {
  it.each([...coreCases, ...extraCases])('$id on the server: $text', ({ id }) => {
    expect(mismatches.server.get(id) ?? []).toEqual([])
  })

  it.each([...coreCases, ...extraCases])('$id in the simulator: $text', ({ id }) => {
    expect(mismatches.simulator.get(id) ?? []).toEqual([])
  })

  it('predicts the status causes of every rejection', () => {
    const failures = [...recording.requests, ...responseRecording.requests].flatMap(recorded => {
      const { seen, id, request } = recorded
      if (seen.code < 400 || request.operation === 'connect' || decoderErrorCasePattern.test(id)) return []
      const predicted = simulateRequest(recording.base, recorded)
      // A transport error's text, and the denial that arrives first, vary between runs.
      const formatCauses = ({ causes }: Observed): string =>
        JSON.stringify(predicted.message === seen.message ? causes : causes.length)
      return formatCauses(predicted) === formatCauses(seen)
        ? []
        : [`${id}: ${JSON.stringify([seen.causes, predicted.causes])}`]
    })
    expect(failures).toEqual([])
  })

  it('predicts the result of unusual and invalid webhook responses', () => {
    const failures = responseRecording.requests.flatMap(recorded =>
      findDisagreements(responseRecording.base, recorded)
        .filter(text => !(decoderErrorCasePattern.test(recorded.id) && /^(message|reason): /.test(text)))
        .map(text => `${recorded.id}: ${text}`),
    )
    expect(responseRecording.requests.filter(({ seen }) => seen.calls.length === 0)).toEqual([])
    expect(failures).toEqual([])
  })

  it('all cases pass on both the server and the simulator', () => {
    for (const item of [...coreCases, ...extraCases]) {
      const [server, simulator] = [mismatches.server.get(item.id), mismatches.simulator.get(item.id)]
      const formatStatus = (texts: readonly string[] | undefined) =>
        texts === undefined ? 'as expected' : 'DIFFERS'
      console.log(
        `${item.id.padEnd(5)} server ${formatStatus(server).padEnd(12)} library ${formatStatus(simulator)}`,
      )
    }
    reportFigure('admission-core', `${coreCases.filter(passes).length}/${coreCases.length}`, 'cases', 'all')
    reportFigure('admission-own', `${extraCases.filter(passes).length}/${extraCases.length}`, 'cases', 'all')
    expect(coreCases.length).toBe(81)
    expect([...coreCases, ...extraCases].filter(item => !passes(item)).map(({ id }) => id)).toEqual([])
  })
})
