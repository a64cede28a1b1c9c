import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest'
import type { TraceRequest } from '#shared/apiserver/request/types.ts'
import { encode } from '#shared/ipc/index.ts'
import type { KubeObject } from '#shared/kube/index.ts'
import { reportBudget } from '#test/support/budget.ts'
import { AdmissionWorker } from './admissionWorker.ts'
import { objectQueryKey } from './keys.ts'
import type { Job, JobResults, StateUpdate } from './messages.ts'

/** Time limit for each job, generous enough for a busy machine. */
const jobBudgetMs = 6000
/** CPU time that the main thread may use during a job. */
const mainThreadBudgetMs = 50

let worker: AdmissionWorker
beforeAll(() => {
  worker = new AdmissionWorker()
})
afterAll(() => worker.close())
// Warm up the worker so that restart time is not measured.
beforeEach(() => worker.run({ job: { type: 'parse', text: 'a: 1' }, stateKey: 'test' }).then(() => undefined))

/** CPU time used by the current thread only. */
const threadCpuMs = (): number => {
  const { user, system } = process.threadCpuUsage()
  return (user + system) / 1000
}

/** Runs a job, reports its duration and main thread CPU time, and returns its result or error message. */
async function measureJob<J extends Job>(
  name: string,
  job: J,
  updates: readonly StateUpdate[] = [],
): Promise<JobResults[J['type']] | string> {
  const [start, startCpuMs] = [performance.now(), threadCpuMs()]
  const outcome = await worker
    .run({ job, stateKey: 'test', getUpdates: () => updates })
    .catch((error: { body?: { kind?: string; message?: string } }) => {
      if (error.body?.kind !== 'invalid') throw error
      return error.body.message ?? ''
    })
  const [durationMs, cpuMs] = [performance.now() - start, threadCpuMs() - startCpuMs]
  reportBudget(`hostile.${name}`, durationMs, 'ms', jobBudgetMs)
  reportBudget(`hostile.${name}-main`, cpuMs, 'ms', mainThreadBudgetMs)
  return outcome
}

const object = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'x', namespace: 'a' } }
const request: TraceRequest = {
  operation: 'CREATE',
  verb: 'create',
  resource: { group: '', version: 'v1', resource: 'configmaps' },
  kind: { group: '', version: 'v1', kind: 'ConfigMap' },
  subresource: '',
  namespace: 'a',
  name: 'x',
  object,
  oldObject: null,
  options: null,
  user: { username: 'u', groups: [] },
  dryRun: false,
  isObjectKnown: true,
}
const traceJob = (overrides: Partial<TraceRequest> = {}) =>
  ({
    type: 'trace',
    request: { ...request, ...overrides },
    minor: 36,
    now: 0,
    assumeWebhooks: 'unknown',
  }) as const
const parseJob = (text: string) => ({ type: 'parse', text }) as const

const nestedObject = (levels: number): unknown => {
  let value: unknown = 'x'
  for (let level = 0; level < levels; level++) value = { a: value }
  return value
}

const aliasBomb = Array.from({ length: 30 }, (_, i) =>
  i === 0 ? 'a0: &a0 [x, x]' : `a${i}: &a${i} [*a${i - 1}, *a${i - 1}]`,
).join('\n')

const queryKey = (kind: string) =>
  objectQueryKey({ group: 'admissionregistration.k8s.io', version: '', kind, namespace: '', name: '' })

function objectsUpdate(kind: string, items: readonly KubeObject[]): StateUpdate {
  const upserted = items.map(item => [`/${item.metadata.name}`, item] as const)
  return {
    type: 'objects',
    key: queryKey(kind),
    state: { state: 'known', staleSince: null },
    upserted,
    removed: [],
  }
}

const createWebhookConfigs = (webhookCount: number): readonly KubeObject[] =>
  Array.from({ length: webhookCount / 100 }, (_, i) => ({
    apiVersion: 'admissionregistration.k8s.io/v1',
    kind: 'ValidatingWebhookConfiguration',
    metadata: { name: `w${i}` },
    webhooks: Array.from({ length: 100 }, (_, index) => ({
      name: `h${index}.example.com`,
      clientConfig: { url: 'https://example.com' },
      rules: [{ operations: ['*'], apiGroups: ['*'], apiVersions: ['*'], resources: ['*/*'] }],
      sideEffects: 'None',
      admissionReviewVersions: ['v1'],
    })),
  }))

describe('pathological input does not block the main thread', () => {
  it.each([
    ['nested-yaml', `a: ${'['.repeat(10_000)}${']'.repeat(10_000)}`],
    ['nested-mappings', Array.from({ length: 3000 }, (_, i) => `${' '.repeat(i)}a:`).join('\n')],
    ['nested-json', `{"a":${'{"a":'.repeat(10_000)}1${'}'.repeat(10_000)}}`],
    ['aliases', aliasBomb],
    ['tags', `a: !<${'x'.repeat(500_000)}> y`],
    ['one-long-line', `a: "${'\\u0000'.repeat(400_000)}"`],
    ['merge-keys', `${aliasBomb}\nb: { <<: [${'*a0, '.repeat(1000)}] }`],
  ])('parses or rejects the input "%s"', async (name, text) => {
    const outcome = await measureJob(name, parseJob(text))
    const outcomeText = typeof outcome === 'string' ? outcome : JSON.stringify(outcome)
    expect(outcomeText).toMatch(/nested|alias|Syntax error|too large|Timed out|memory|"type":"objects"/)
  })

  it('parses, traces and encodes 3 MB of YAML', async () => {
    const lines = Array.from({ length: 60_000 }, (_, i) => `  key-${i}: "${'v'.repeat(36)}"`)
    const text = `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: x}\ndata:\n${lines.join('\n')}`
    const startUsage = process.threadCpuUsage()
    const outline = await measureJob('large-yaml', { ...parseJob(text), isOutline: true })
    expect(typeof outline === 'string' ? outline : outline.type).toMatch(/objects|Timed out/)
    const outcome = await measureJob('large-yaml-trace', {
      ...traceJob(),
      texts: { object: text },
      isForRenderer: true,
    })
    if (typeof outcome === 'string') return expect(outcome).toMatch(/Timed out/)
    const { trace, objectsJson = '' } = outcome
    expect(trace.objects).toEqual([])
    const start = performance.now()
    const value = { state: 'traced', trace, objectsJson }
    const frames = encode({ type: 'next', id: 1, seq: 0, revision: 1, value })
    console.log(
      `figure hostile.large-yaml-frames ${(performance.now() - start).toFixed(0)} ms must <= ${mainThreadBudgetMs}`,
    )
    expect(frames.length).toBeGreaterThan(50)
    const { user, system } = process.threadCpuUsage(startUsage)
    const cpuMs = (user + system) / 1000
    reportBudget('hostile.large-yaml-page-main', cpuMs, 'ms', mainThreadBudgetMs * 4)
    expect(JSON.parse(objectsJson).at(-1).data).toMatchObject({ 'key-59999': 'v'.repeat(36) })
  })

  it('traces 10,000 webhooks', async () => {
    const updates = [objectsUpdate('ValidatingWebhookConfiguration', createWebhookConfigs(10_000))]
    const outcome = await measureJob('webhooks', traceJob(), updates)
    expect(typeof outcome === 'string' ? outcome : outcome.trace.steps.length).toBeGreaterThan(0)
  })

  it('handles a deeply nested object', async () => {
    const outcome = await measureJob(
      'nested-object',
      traceJob({ object: { ...object, data: nestedObject(5000) } as never }),
    )
    expect(typeof outcome === 'string' ? outcome : outcome.trace.verdict).not.toBe('')
  })

  it('cancels a long job immediately and runs the next one', async () => {
    const text = `${'[1,2,3,4,5,6,7,8,9].all(a,'.repeat(12)}true${')'.repeat(12)}`
    const controller = new AbortController()
    const evaluation = {
      type: 'evaluate',
      playgroundInput: { type: 'expression', text },
      request,
      minor: 36,
      now: 0,
    } as const
    const running = worker.run(
      { job: parseJob('- a: 1\n'.repeat(300_000)), stateKey: 'test' },
      { signal: controller.signal },
    )
    const next = worker.run({ job: evaluation, stateKey: 'test' })
    const start = performance.now()
    setTimeout(() => controller.abort(), 10)
    await expect(running).rejects.toMatchObject({ body: { kind: 'cancelled' } })
    const durationMs = performance.now() - start - 10
    reportBudget('hostile.cancel', durationMs, 'ms', mainThreadBudgetMs)
    expect((await next).result.state).toBe('evaluated')
  })
})
