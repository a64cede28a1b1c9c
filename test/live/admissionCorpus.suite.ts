/** Compares predicted admission results with the API server's for manifests from public projects. */
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { beforeAll, describe, expect, it } from 'vitest'
import { readManifest } from '#main/features/admission/trace/manifest.ts'
import { readBaseState } from '../admission/base.ts'
import {
  type CorpusObject,
  corpusFolder,
  isAdmissionObject,
  readCorpusObjects,
  toCreateRequest,
  toServedVersion,
} from '../admission/corpus.ts'
import { checkExplanations } from '../admission/corpusExplanations.ts'
import { findInstallableCrds, generateCustomObjects } from '../admission/corpusKinds.ts'
import { findDisagreements, findPartialDisagreements } from '../admission/fuzz/compare.ts'
import { inParallel, ObjectWriter } from '../admission/objectWriter.ts'
import { type RecordedRequest, type Recording, saveRecording } from '../admission/recording.ts'
import { send, statusOf } from '../admission/send.ts'
import { ApiServer } from '../admission/server.ts'
import type { Cluster } from '../cluster/harness/index.ts'
import { isSoak, sampled } from '../support/soak.ts'
import { reportFigure } from './figures.ts'
import { sharedCluster } from './sharedCluster.ts'

const hasCorpus = existsSync(corpusFolder)
if (!hasCorpus) console.warn(`skipped: no corpus of manifests at ${corpusFolder} (set GATEHOUSE_SHARED)`)

const namespace = 'corpus'
const concurrency = 6
const corpus = readCorpusObjects()

let cluster: Cluster
let recording: Recording

beforeAll(async () => {
  if (!hasCorpus) return
  cluster = sharedCluster()
  const server = new ApiServer(cluster)
  const base = await readBaseState(server, Number(/^v1\.(\d+)/.exec(cluster.version)?.[1]))
  const writer = new ObjectWriter(server, base.resources)
  await writer.put({ apiVersion: 'v1', kind: 'Namespace', metadata: { name: namespace } })
  const sampledEntries = sampled(corpus, 3).map(entry => ({
    ...entry,
    object: toServedVersion(entry.object),
  }))
  const isServed = (entry: CorpusObject) => toCreateRequest(entry, namespace, base.resources) !== null
  const builtInRequests = await recordDryRuns(server, sampledEntries.filter(isServed), writer)
  // Custom resources need their CRDs to be installed first.
  const crds = sampled(findInstallableCrds(corpus), 3)
  await inParallel(crds, concurrency, crd => writer.put(crd))
  const customEntries = [...sampledEntries.filter(entry => !isServed(entry)), ...generateCustomObjects(crds)]
  const requests = [...builtInRequests, ...(await recordDryRuns(server, customEntries, writer))]
  recording = { base, requests }
  saveRecording('corpus', recording)
  server.close()
})

/** Records a dry-run create for each object whose kind the server serves. */
async function recordDryRuns(
  server: ApiServer,
  entries: readonly CorpusObject[],
  { resources }: ObjectWriter,
): Promise<readonly RecordedRequest[]> {
  const objects = [
    ...(await server.list('/api/v1/namespaces')),
    ...(await server.list('/apis/apiextensions.k8s.io/v1/customresourcedefinitions')),
  ]
  const requests = entries.flatMap(entry => toCreateRequest(entry, namespace, resources) ?? [])
  return await inParallel(requests, concurrency, async request => {
    const response = await send(server, request)
    const { code, warnings } = response
    const observed = { ...statusOf(response), code, warnings, audit: {}, calls: [] }
    // In the recording format, `answers` holds webhook responses and `seen` is the API server's response.
    return {
      ...{ id: request.id, request, stored: null, objects, documents: {}, answers: {}, at: Date.now() },
      seen: { ...observed, object: code < 400 ? response.body : null },
    }
  })
}

/** Objects with many errors, of kinds whose validation is only partially implemented. */
const partiallyValidatedIds: ReadonlySet<string> = new Set([
  'kubernetes-api-testdata/v1-clusterrole.yaml#0',
  'kubernetes-api-testdata/v1-customresourcedefinition.yaml#0',
  'kubernetes-api-testdata/v1-flowschema.yaml#0',
  'kubernetes-api-testdata/v1-prioritylevelconfiguration.yaml#0',
])

describe.skipIf(!hasCorpus)('manifests from public projects', () => {
  it('are accepted or rejected for the same reason as on the API server', () => {
    const mismatches = recording.requests.flatMap(request => {
      const compare = partiallyValidatedIds.has(request.id) ? findPartialDisagreements : findDisagreements
      const differences = compare(recording.base, request)
      return differences.length === 0 ? [] : [`${request.id}: ${differences.join('\n  ')}`]
    })
    const count = recording.requests.length
    const rejectedCount = recording.requests.filter(({ seen }) => seen.code >= 400).length
    console.log(
      `${rejectedCount} of ${count} are rejected by the server; ${partiallyValidatedIds.size} are only partially validated`,
    )
    reportFigure('admission.corpus.agree', `${count - mismatches.length}/${count}`, 'objects', 'all')
    expect(mismatches).toEqual([])
    expect(count).toBeGreaterThan(isSoak ? 150 : 40)
  })

  it('each policy and webhook reports its effect on matching requests, or why it has none', () => {
    const admissionObjects = corpus.filter(({ object }) => isAdmissionObject(object))
    const { unexplained, traceCount, matchedCount } = checkExplanations(
      recording.base,
      admissionObjects,
      corpus,
    )
    reportFigure(
      'admission.corpus.explained',
      admissionObjects.length,
      `objects in ${traceCount} traces`,
      'all',
    )
    expect(unexplained).toEqual([])
    expect(matchedCount).toBeGreaterThan(admissionObjects.length)
  })

  it('reports the position of a YAML syntax error', () => {
    const file = join(corpusFolder, 'kubernetes-enhancements/kep3962-sidecar-policy.yaml.invalid')
    expect(readManifest(readFileSync(file, 'utf8'))).toMatchObject({
      type: 'invalid',
      problem: { error: { kind: 'invalid' }, line: expect.any(Number), column: expect.any(Number) },
    })
  })
})
