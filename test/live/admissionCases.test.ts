import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { readBase } from '../admission/base.ts'
import { type AdmissionCase, readCases } from '../admission/case.ts'
import { differences, type Observed, ofAdmission } from '../admission/expectation.ts'
import { disagreement } from '../admission/fuzz/compare.ts'
import { observeInLibrary } from '../admission/librarySide.ts'
import { RealSide } from '../admission/realSide.ts'
import { keepRecording, type Recording } from '../admission/recording.ts'
import { ApiServer } from '../admission/server.ts'
import { webhookResponses } from '../admission/webhookResponses.ts'
import { Writer } from '../admission/writing.ts'
import { type Cluster, startCluster } from '../cluster/harness/index.ts'
import { figure } from './figures.ts'

let cluster: Cluster
let recording: Recording
let responses: Recording
const core = readCases('core')
const own = readCases('own')

/** Mismatch descriptions by case ID. */
interface Side {
  readonly server: ReadonlyMap<string, readonly string[]>
  readonly library: ReadonlyMap<string, readonly string[]>
}
let found: Side

beforeAll(async () => {
  cluster = await startCluster({ audit: true })
  const server = new ApiServer(cluster)
  const base = await readBase(server, Number(/^v1\.(\d+)/.exec(cluster.version)?.[1]))
  const side = new RealSide(cluster, server, new Writer(server, base.resources))
  const requests = await side.run([...core, ...own, webhookResponses])
  const isResponse = ({ id }: Recorded): boolean => id.startsWith(`${webhookResponses.id}/`)
  recording = { base, requests: requests.filter(each => !isResponse(each)) }
  responses = { base, requests: requests.filter(isResponse) }
  keepRecording('fuzz-responses', responses)
  keepRecording('cases', recording)
  server.close()
  found = {
    server: byCase(({ request, seen }) => differences(request.expect, seen)),
    library: byCase(inLibrary),
  }
})
afterAll(() => cluster?.stop())

type Recorded = Recording['requests'][number]

const inLibrary = (recorded: Recorded): readonly string[] =>
  differences(ofAdmission(recorded.request), observeInLibrary(recording.base, recorded))

function byCase(judge: (recorded: Recorded) => readonly string[]): ReadonlyMap<string, readonly string[]> {
  const texts = Map.groupBy(
    recording.requests.flatMap(recorded => judge(recorded).map(text => ({ id: recorded.id, text }))),
    ({ id }) => id.split('/')[0] ?? '',
  )
  return new Map(
    [...texts].map(([id, all]) => [id, all.map(({ id: request, text }) => `${request}: ${text}`)]),
  )
}

const agrees = ({ id }: AdmissionCase): boolean => !found.server.has(id) && !found.library.has(id)

/** The server's messages for these name Go internals, so Gatehouse predicts only the status code. */
const isDecoderError =
  /mutating-\w+\/(text-patch|truncated-patch|list-document|(other|unknown|no)-(kind|version))-/

describe('admission cases', () => {
  it.each([...core, ...own])('$id on the server: $text', ({ id }) => {
    expect(found.server.get(id) ?? []).toEqual([])
  })

  it.each([...core, ...own])('$id in the library: $text', ({ id }) => {
    expect(found.library.get(id) ?? []).toEqual([])
  })

  it('predicts the status causes of every rejection', () => {
    const wrong = [...recording.requests, ...responses.requests].flatMap(recorded => {
      const { seen, id, request } = recorded
      if (seen.code < 400 || request.operation === 'connect' || isDecoderError.test(id)) return []
      const predicted = observeInLibrary(recording.base, recorded)
      // A transport error's text, and the denial that arrives first, vary between runs.
      const causes = ({ causes }: Observed): string =>
        JSON.stringify(predicted.message === seen.message ? causes : causes.length)
      return causes(predicted) === causes(seen)
        ? []
        : [`${id}: ${JSON.stringify([seen.causes, predicted.causes])}`]
    })
    expect(wrong).toEqual([])
  })

  it('predicts the result of unusual and invalid webhook responses', () => {
    const wrong = responses.requests.flatMap(recorded =>
      disagreement(responses.base, recorded)
        .filter(text => !(isDecoderError.test(recorded.id) && /^(message|reason): /.test(text)))
        .map(text => `${recorded.id}: ${text}`),
    )
    expect(responses.requests.filter(({ seen }) => seen.calls.length === 0)).toEqual([])
    expect(wrong).toEqual([])
  })

  it('all cases pass on both the server and the library', () => {
    for (const each of [...core, ...own]) {
      const [server, library] = [found.server.get(each.id), found.library.get(each.id)]
      const word = (texts: readonly string[] | undefined) => (texts === undefined ? 'as expected' : 'DIFFERS')
      console.log(`${each.id.padEnd(5)} server ${word(server).padEnd(12)} library ${word(library)}`)
    }
    figure('admission-core', `${core.filter(agrees).length}/${core.length}`, 'cases', 'all')
    figure('admission-own', `${own.filter(agrees).length}/${own.length}`, 'cases', 'all')
    expect(core.length).toBe(81)
    expect([...core, ...own].filter(each => !agrees(each)).map(({ id }) => id)).toEqual([])
  })
})
