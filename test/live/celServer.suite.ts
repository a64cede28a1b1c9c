/** Runs sample CEL expressions in policies on a real API server, and compares with Gatehouse's results. */
import { afterAll, beforeAll, expect, it } from 'vitest'
import type { KubeObject } from '#shared/kube/index.ts'
import { readBaseState } from '../admission/base.ts'
import { waitForAdmissionSync } from '../admission/canary.ts'
import {
  buildCelPolicies,
  compiles,
  createTargetObject,
  samplePolicyExpressions,
} from '../admission/celPolicies.ts'
import { inParallel, ObjectWriter } from '../admission/objectWriter.ts'
import type { BaseState, RecordedRequest } from '../admission/recording.ts'
import { send, statusOf } from '../admission/send.ts'
import { ApiServer } from '../admission/server.ts'
import { simulateRequest } from '../admission/simulate.ts'
import type { Cluster } from '../cluster/harness/index.ts'
import { reportFigure } from './figures.ts'
import { sharedCluster } from './sharedCluster.ts'

const expressions = samplePolicyExpressions()
const validExpressions = expressions.filter(compiles)
const invalidExpressions = expressions.filter(item => !compiles(item))

let cluster: Cluster
let server: ApiServer
let baseState: BaseState
let objects: readonly KubeObject[]

beforeAll(async () => {
  cluster = sharedCluster()
  server = new ApiServer(cluster)
  baseState = await readBaseState(server, Number(/^v1\.(\d+)/.exec(cluster.version)?.[1]))
  const writer = new ObjectWriter(server, baseState.resources)
  objects = buildCelPolicies(validExpressions)
  await inParallel(objects, 8, object => writer.put(object))
  await waitForAdmissionSync(server, writer, 'cel')
})
afterAll(async () => {
  server?.close()
})

/** In the recording format, `seen` is the API server's response and `answers` holds webhook responses. */
const toRecord = (
  request: RecordedRequest['request'],
  observed: RecordedRequest['seen'],
): RecordedRequest => ({
  id: request.id,
  request,
  stored: null,
  documents: {},
  answers: {},
  at: Date.now(),
  seen: observed,
  objects: [...objects, ...baseState.objects],
})

async function sendAndRecord(request: RecordedRequest['request']): Promise<RecordedRequest> {
  const response = await send(server, request)
  const { code, warnings } = response
  return toRecord(request, {
    ...statusOf(response),
    code,
    warnings,
    audit: {},
    calls: [],
    object: response.body,
  })
}

it('produces the same values, runtime errors and compile errors as the API server', async () => {
  const mismatches = [...(await diffWarnings()), ...(await diffRejections())]
  reportFigure(
    'cel.server',
    `${expressions.length - mismatches.length}/${expressions.length}`,
    'expressions',
    'all',
  )
  console.log(`${validExpressions.length} expressions compile, ${invalidExpressions.length} do not`)
  expect(mismatches).toEqual([])
  expect(expressions.length).toBeGreaterThanOrEqual(150)
})

/** The policies report values and runtime errors as warnings. Returns those that only one side produces. */
async function diffWarnings(): Promise<readonly string[]> {
  const policyNames = [...Map.groupBy(validExpressions, ({ policy }) => policy).keys()]
  const mismatches = await inParallel(policyNames, 6, async policy => {
    const record = await sendAndRecord({
      id: policy,
      operation: 'create',
      group: '',
      version: 'v1',
      resource: 'configmaps',
      namespace: 'default',
      object: createTargetObject(policy),
      dryRun: true,
      expect: { outcome: 'allowed' },
    })
    const [observed, predicted] = [record.seen.warnings, simulateRequest(baseState, record).warnings]
    expect(observed.length, policy).toBeGreaterThan(0)
    return [
      ...observed.filter(item => !predicted.includes(item)).map(item => `server: ${item}`),
      ...predicted.filter(item => !observed.includes(item)).map(item => `ours: ${item}`),
    ]
  })
  return mismatches.flat()
}

/** Returns the rejection messages that differ between the API server and Gatehouse. */
async function diffRejections(): Promise<readonly string[]> {
  const policies = buildCelPolicies(invalidExpressions).filter(({ kind }) => kind.endsWith('Policy'))
  const mismatches = await inParallel(policies, 6, async object => {
    const { name } = object.metadata
    const record = await sendAndRecord({
      id: name,
      operation: 'create',
      group: 'admissionregistration.k8s.io',
      version: 'v1',
      resource: 'validatingadmissionpolicies',
      object,
      dryRun: true,
      expect: { outcome: 'rejected' },
    })
    const [expected, actual] = [record.seen.message, simulateRequest(baseState, record).message]
    return expected === actual ? [] : [`server: ${expected}\n  ours: ${actual}`]
  })
  return mismatches.flat()
}
