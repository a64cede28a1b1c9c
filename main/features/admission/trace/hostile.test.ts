import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest'
import type { TraceRequest } from '#shared/apiserver/request/types.ts'
import { encode } from '#shared/ipc/index.ts'
import type { KubeObject } from '#shared/kube/index.ts'
import { reportBudget } from '#test/support/budget.ts'
import { AdmissionWorker } from './admissionWorker.ts'
import { wantedKey } from './keys.ts'
import type { Answers, Job, StateUpdate } from './messages.ts'

/** Time limit for each job, generous enough for a busy machine. */
const answered = 6000
/** CPU time that the main thread may use during a job. */
const still = 50

let thread: AdmissionWorker
beforeAll(() => {
  thread = new AdmissionWorker()
})
afterAll(() => thread.close())
// Warm up the worker so that restart time is not measured.
beforeEach(() => thread.run({ job: { type: 'parse', text: 'a: 1' }, world: 'w' }).then(() => undefined))

/** CPU time used by the current thread only. */
const computing = (): number => {
  const { user, system } = process.threadCpuUsage()
  return (user + system) / 1000
}

/** Runs a job, reports its duration and main thread CPU time, and returns its result or error message. */
async function measured<J extends Job>(
  name: string,
  job: J,
  facts: readonly StateUpdate[] = [],
): Promise<Answers[J['type']] | string> {
  const [began, computed] = [performance.now(), computing()]
  const outcome = await thread
    .run({ job, world: 'w', facts: () => facts })
    .catch((error: { body?: { kind?: string; message?: string } }) => {
      if (error.body?.kind !== 'invalid') throw error
      return error.body.message ?? ''
    })
  const [took, longest] = [performance.now() - began, computing() - computed]
  reportBudget(`hostile.${name}`, took, 'ms', answered)
  reportBudget(`hostile.${name}-main`, longest, 'ms', still)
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
const traced = (over: Partial<TraceRequest> = {}) =>
  ({ type: 'trace', request: { ...request, ...over }, minor: 36, now: 0, assumeWebhooks: 'unknown' }) as const
const parse = (text: string) => ({ type: 'parse', text }) as const

const nested = (levels: number): unknown => {
  let value: unknown = 'x'
  for (let level = 0; level < levels; level++) value = { a: value }
  return value
}

const bomb = Array.from({ length: 30 }, (_, at) =>
  at === 0 ? 'a0: &a0 [x, x]' : `a${at}: &a${at} [*a${at - 1}, *a${at - 1}]`,
).join('\n')

const wanted = (kind: string) =>
  wantedKey({ group: 'admissionregistration.k8s.io', version: '', kind, namespace: '', name: '' })

function known(kind: string, items: readonly KubeObject[]): StateUpdate {
  const put = items.map(item => [`/${item.metadata.name}`, item] as const)
  return { type: 'objects', key: wanted(kind), state: { state: 'known', staleSince: null }, put, removed: [] }
}

const webhooks = (count: number): readonly KubeObject[] =>
  Array.from({ length: count / 100 }, (_, at) => ({
    apiVersion: 'admissionregistration.k8s.io/v1',
    kind: 'ValidatingWebhookConfiguration',
    metadata: { name: `w${at}` },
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
    ['nested-mappings', Array.from({ length: 3000 }, (_, at) => `${' '.repeat(at)}a:`).join('\n')],
    ['nested-json', `{"a":${'{"a":'.repeat(10_000)}1${'}'.repeat(10_000)}}`],
    ['aliases', bomb],
    ['tags', `a: !<${'x'.repeat(500_000)}> y`],
    ['one-long-line', `a: "${'\\u0000'.repeat(400_000)}"`],
    ['merge-keys', `${bomb}\nb: { <<: [${'*a0, '.repeat(1000)}] }`],
  ])('parses or rejects %s', async (name, text) => {
    const outcome = await measured(name, parse(text))
    const problem = typeof outcome === 'string' ? outcome : JSON.stringify(outcome)
    expect(problem).toMatch(/nested|alias|Syntax error|too large|given up|memory|"type":"objects"/)
  })

  it('parses, traces and encodes 3 MB of YAML', async () => {
    const lines = Array.from({ length: 60_000 }, (_, at) => `  key-${at}: "${'v'.repeat(36)}"`)
    const text = `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: x}\ndata:\n${lines.join('\n')}`
    const before = process.threadCpuUsage()
    const outline = await measured('large-yaml', { ...parse(text), isOutline: true })
    expect(typeof outline === 'string' ? outline : outline.type).toMatch(/objects|given up/)
    const outcome = await measured('large-yaml-trace', {
      ...traced(),
      texts: { object: text },
      isForPage: true,
    })
    if (typeof outcome === 'string') return expect(outcome).toMatch(/given up/)
    const { trace, objectsText = '' } = outcome
    expect(trace.objects).toEqual([])
    const began = performance.now()
    const value = { state: 'traced', trace, objectsText }
    const frames = encode({ type: 'next', id: 1, seq: 0, revision: 1, value })
    console.log(
      `figure hostile.large-yaml-frames ${(performance.now() - began).toFixed(0)} ms must <= ${still}`,
    )
    expect(frames.length).toBeGreaterThan(50)
    const { user, system } = process.threadCpuUsage(before)
    const busy = (user + system) / 1000
    reportBudget('hostile.large-yaml-page-main', busy, 'ms', still * 4)
    expect(JSON.parse(objectsText).at(-1).data).toMatchObject({ 'key-59999': 'v'.repeat(36) })
  })

  it('traces 10,000 webhooks', async () => {
    const facts = [known('ValidatingWebhookConfiguration', webhooks(10_000))]
    const outcome = await measured('webhooks', traced(), facts)
    expect(typeof outcome === 'string' ? outcome : outcome.trace.steps.length).toBeGreaterThan(0)
  })

  it('handles a deeply nested object', async () => {
    const outcome = await measured(
      'nested-object',
      traced({ object: { ...object, data: nested(5000) } as never }),
    )
    expect(typeof outcome === 'string' ? outcome : outcome.trace.verdict).not.toBe('')
  })

  it('cancels a long job immediately and runs the next one', async () => {
    const text = `${'[1,2,3,4,5,6,7,8,9].all(a,'.repeat(12)}true${')'.repeat(12)}`
    const abort = new AbortController()
    const evaluation = {
      type: 'evaluate',
      scratch: { type: 'expression', text },
      request,
      minor: 36,
      now: 0,
    } as const
    const running = thread.run(
      { job: parse('- a: 1\n'.repeat(300_000)), world: 'w' },
      { signal: abort.signal },
    )
    const next = thread.run({ job: evaluation, world: 'w' })
    const began = performance.now()
    setTimeout(() => abort.abort(), 10)
    await expect(running).rejects.toMatchObject({ body: { kind: 'cancelled' } })
    const took = performance.now() - began - 10
    reportBudget('hostile.cancel', took, 'ms', still)
    expect((await next).answer.state).toBe('evaluated')
  })
})
