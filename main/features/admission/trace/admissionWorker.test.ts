import { afterEach, expect, it } from 'vitest'
import { configMapRequest } from '#test/support/admission/request.ts'
import { reportBudget } from '#test/support/budget.ts'
import { AdmissionWorker } from './admissionWorker.ts'

const workers: AdmissionWorker[] = []
const createWorker = (): AdmissionWorker => {
  const worker = new AdmissionWorker()
  workers.push(worker)
  return worker
}
afterEach(() => {
  for (const worker of workers.splice(0)) worker.close()
})

const request = configMapRequest('a', 'x')
const slowJob = { type: 'parse', text: `a:\n${'- b: 1\n'.repeat(150_000)}` } as const
const evaluateJob = (text: string) =>
  ({ type: 'evaluate', playgroundInput: { type: 'expression', text }, request, minor: 36, now: 0 }) as const

it('times out a slow job and runs the next one', async () => {
  const worker = createWorker()
  await expect(worker.run({ job: slowJob, stateKey: 'w' }, { timeoutMs: 1 })).rejects.toMatchObject({
    body: { kind: 'invalid', reason: 'JobTimeout' },
  })
  const next = await worker.run({ job: { type: 'parse', text: 'kind: A' }, stateKey: 'w' })
  expect(next).toMatchObject({ type: 'objects', objects: [{ object: { kind: 'A' } }] })
})

it('cancels a job immediately and runs the queued one', async () => {
  const worker = createWorker()
  const abort = new AbortController()
  // Called when the job is sent to the worker.
  const getUpdates = () => {
    setImmediate(() => abort.abort())
    return []
  }
  const running = worker.run({ job: slowJob, stateKey: 'w', getUpdates }, { signal: abort.signal })
  const queued = worker.run({ job: { type: 'parse', text: 'kind: A' }, stateKey: 'w' })
  await expect(running).rejects.toMatchObject({ body: { kind: 'cancelled' } })
  expect(await queued).toMatchObject({ type: 'objects' })
})

it.each([
  ['restarts the worker after the idle timeout', 20, 2],
  ['keeps an idle worker running if idleMs is null', null, 1],
])(
  '%s',
  async (_title, idleMs, expectedGeneration) => {
    const worker = new AdmissionWorker({ idleMs })
    workers.push(worker)
    const generations: number[] = []
    const getUpdates = (generation: number) => {
      generations.push(generation)
      return []
    }
    const job = { type: 'parse', text: 'kind: A' } as const
    await worker.run({ job, stateKey: 'w', getUpdates })
    await new Promise(resolve => setTimeout(resolve, 300))
    await worker.run({ job, stateKey: 'w', getUpdates })
    expect(generations).toEqual([1, expectedGeneration])
  },
  60_000,
)

it('increments the generation after a restart', async () => {
  const worker = createWorker()
  const generations: number[] = []
  const getUpdates = (generation: number) => {
    generations.push(generation)
    return []
  }
  const job = { type: 'parse', text: 'kind: A' } as const
  await worker.run({ job, stateKey: 'w', getUpdates })
  await worker.run({ job, stateKey: 'w', getUpdates })
  await worker.run({ job: slowJob, stateKey: 'w' }, { timeoutMs: 1 }).catch(() => undefined)
  await worker.run({ job, stateKey: 'w', getUpdates })
  expect(generations).toEqual([1, 1, 2])
})

it.each([
  ['(a+)+$ over a long text', `"${'a'.repeat(5000)}!".matches("(a+)+$")`],
  ['nested comprehensions', `${'[1,2,3,4,5,6,7,8,9,10].all(a,'.repeat(12)}true${')'.repeat(12)}`],
  ['100,000 operands', Array(100_000).fill('true').join(' && ')],
  ['deep nesting', `${'('.repeat(20_000)}1${')'.repeat(20_000)}`],
])(
  'returns in time for a pathological expression: %s',
  async (_name, text) => {
    const worker = createWorker()
    const start = performance.now()
    const outcome = await worker
      .run({ job: evaluateJob(text), stateKey: 'w' }, { timeoutMs: 5000 })
      .then(({ result }) => result.state)
      .catch((error: { body?: { kind: string } }) => error.body?.kind)
    expect(['evaluated', 'invalid']).toContain(outcome)
    reportBudget('trace.worker-limit', performance.now() - start, 'ms', 12_000)
  },
  30_000,
)

it('reports subexpression values, or the position of a syntax error', async () => {
  const worker = createWorker()
  const { result } = await worker.run({
    job: evaluateJob('object.metadata.name == "y" || size(object.kind) > 3'),
    stateKey: 'w',
  })
  expect(result).toMatchObject({
    state: 'evaluated',
    expressions: [
      {
        field: 'expression',
        type: 'bool',
        result: { type: 'value', text: 'true' },
        parts: expect.arrayContaining([expect.objectContaining({ start: 0, end: 27, text: 'false' })]),
      },
    ],
  })
  const invalid = await worker.run({ job: evaluateJob('object.spec.\n  nonsense +'), stateKey: 'w' })
  expect(invalid.result).toMatchObject({
    state: 'evaluated',
    expressions: [{ type: '', result: { type: 'error' }, issues: [{ line: 2 }] }],
  })
})

it('removes abort listeners after success, timeout and close', async () => {
  const worker = createWorker()
  const { signal } = new AbortController()
  let listenerCount = 0
  const add = signal.addEventListener.bind(signal)
  const remove = signal.removeEventListener.bind(signal)
  signal.addEventListener = (...args: Parameters<typeof add>) => {
    listenerCount++
    add(...args)
  }
  signal.removeEventListener = (...args: Parameters<typeof remove>) => {
    listenerCount--
    remove(...args)
  }
  const job = { type: 'parse', text: 'kind: A' } as const
  for (let count = 0; count < 5; count++) await worker.run({ job, stateKey: 'w' }, { signal })
  await expect(worker.run({ job: slowJob, stateKey: 'w' }, { signal, timeoutMs: 1 })).rejects.toThrow()
  const interruptedRun = worker.run({ job: slowJob, stateKey: 'w' }, { signal })
  worker.close()
  await expect(interruptedRun).rejects.toThrow()
  expect(listenerCount).toBe(0)
})

it('cancels an evaluation without restarting the worker', async () => {
  const worker = createWorker()
  const generations: number[] = []
  const getUpdates = (generation: number) => {
    generations.push(generation)
    return []
  }
  await worker.run({ job: evaluateJob('1 + 1'), stateKey: 'w', getUpdates })
  const slowExpression = `${'[1,2,3,4,5,6,7,8,9,10].all(a,'.repeat(12)}true${')'.repeat(12)}`
  for (let attempt = 0; attempt < 3; attempt++) {
    const abort = new AbortController()
    const running = worker.run(
      { job: evaluateJob(slowExpression), stateKey: 'w', getUpdates },
      { signal: abort.signal },
    )
    setTimeout(() => abort.abort(), 20)
    await expect(running).rejects.toMatchObject({ body: { kind: 'cancelled' } })
  }
  const next = await worker.run({ job: evaluateJob('1 + 1'), stateKey: 'w', getUpdates })
  expect(next.result).toMatchObject({ state: 'evaluated' })
  expect(new Set(generations)).toEqual(new Set([1]))
})
