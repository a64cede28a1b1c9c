import { afterEach, expect, it } from 'vitest'
import { configMapRequest } from '#test/support/admission/request.ts'
import { reportBudget } from '#test/support/budget.ts'
import { AdmissionWorker } from './admissionWorker.ts'

const threads: AdmissionWorker[] = []
const thread = (): AdmissionWorker => {
  const made = new AdmissionWorker()
  threads.push(made)
  return made
}
afterEach(() => {
  for (const each of threads.splice(0)) each.close()
})

const request = configMapRequest('a', 'x')
const slow = { type: 'parse', text: `a:\n${'- b: 1\n'.repeat(150_000)}` } as const
const evaluate = (text: string) =>
  ({ type: 'evaluate', scratch: { type: 'expression', text }, request, minor: 36, now: 0 }) as const

it('times out a slow job and runs the next one', async () => {
  const one = thread()
  await expect(one.run({ job: slow, world: 'w' }, { limit: 1 })).rejects.toMatchObject({
    body: { kind: 'invalid', reason: 'TookTooLong' },
  })
  const next = await one.run({ job: { type: 'parse', text: 'kind: A' }, world: 'w' })
  expect(next).toMatchObject({ type: 'objects', objects: [{ object: { kind: 'A' } }] })
})

it('cancels a job immediately and runs the queued one', async () => {
  const one = thread()
  const abort = new AbortController()
  // Called when the job is sent to the worker.
  const facts = () => {
    setImmediate(() => abort.abort())
    return []
  }
  const running = one.run({ job: slow, world: 'w', facts }, { signal: abort.signal })
  const waiting = one.run({ job: { type: 'parse', text: 'kind: A' }, world: 'w' })
  await expect(running).rejects.toMatchObject({ body: { kind: 'cancelled' } })
  expect(await waiting).toMatchObject({ type: 'objects' })
})

it.each([
  [20, 2],
  [null, 1],
])(
  'with idleMs %s, runs the next job on generation %s',
  async (idleAfter, number) => {
    const one = new AdmissionWorker({ idleAfter })
    threads.push(one)
    const generations: number[] = []
    const facts = (generation: number) => {
      generations.push(generation)
      return []
    }
    const job = { type: 'parse', text: 'kind: A' } as const
    await one.run({ job, world: 'w', facts })
    await new Promise(resolve => setTimeout(resolve, 300))
    await one.run({ job, world: 'w', facts })
    expect(generations).toEqual([1, number])
  },
  60_000,
)

it('increments the generation after a restart', async () => {
  const one = thread()
  const generations: number[] = []
  const facts = (generation: number) => {
    generations.push(generation)
    return []
  }
  const job = { type: 'parse', text: 'kind: A' } as const
  await one.run({ job, world: 'w', facts })
  await one.run({ job, world: 'w', facts })
  await one.run({ job: slow, world: 'w' }, { limit: 1 }).catch(() => undefined)
  await one.run({ job, world: 'w', facts })
  expect(generations).toEqual([1, 1, 2])
})

it.each([
  ['(a+)+$ over a long text', `"${'a'.repeat(5000)}!".matches("(a+)+$")`],
  ['nested comprehensions', `${'[1,2,3,4,5,6,7,8,9,10].all(a,'.repeat(12)}true${')'.repeat(12)}`],
  ['a megabyte of expression', Array(100_000).fill('true').join(' && ')],
  ['deep nesting', `${'('.repeat(20_000)}1${')'.repeat(20_000)}`],
])(
  'returns in time for a pathological expression: %s',
  async (_name, text) => {
    const one = thread()
    const began = performance.now()
    const outcome = await one
      .run({ job: evaluate(text), world: 'w' }, { limit: 5000 })
      .then(({ answer }) => answer.state)
      .catch((error: { body?: { kind: string } }) => error.body?.kind)
    expect(['evaluated', 'invalid']).toContain(outcome)
    reportBudget('trace.worker-limit', performance.now() - began, 'ms', 12_000)
  },
  30_000,
)

it('reports subexpression values, or the position of a syntax error', async () => {
  const one = thread()
  const { answer } = await one.run({
    job: evaluate('object.metadata.name == "y" || size(object.kind) > 3'),
    world: 'w',
  })
  expect(answer).toMatchObject({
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
  const wrong = await one.run({ job: evaluate('object.spec.\n  nonsense +'), world: 'w' })
  expect(wrong.answer).toMatchObject({
    state: 'evaluated',
    expressions: [{ type: '', result: { type: 'error' }, issues: [{ line: 2 }] }],
  })
})

it('removes abort listeners after success, timeout and close', async () => {
  const one = thread()
  const { signal } = new AbortController()
  let listeners = 0
  const add = signal.addEventListener.bind(signal)
  const remove = signal.removeEventListener.bind(signal)
  signal.addEventListener = (...args: Parameters<typeof add>) => {
    listeners++
    add(...args)
  }
  signal.removeEventListener = (...args: Parameters<typeof remove>) => {
    listeners--
    remove(...args)
  }
  const job = { type: 'parse', text: 'kind: A' } as const
  for (let count = 0; count < 5; count++) await one.run({ job, world: 'w' }, { signal })
  await expect(one.run({ job: slow, world: 'w' }, { signal, limit: 1 })).rejects.toThrow()
  const closed = one.run({ job: slow, world: 'w' }, { signal })
  one.close()
  await expect(closed).rejects.toThrow()
  expect(listeners).toBe(0)
})

it('cancels an evaluation without restarting the worker', async () => {
  const one = thread()
  const generations: number[] = []
  const facts = (generation: number) => {
    generations.push(generation)
    return []
  }
  await one.run({ job: evaluate('1 + 1'), world: 'w', facts })
  const slow = `${'[1,2,3,4,5,6,7,8,9,10].all(a,'.repeat(12)}true${')'.repeat(12)}`
  for (let stroke = 0; stroke < 3; stroke++) {
    const abort = new AbortController()
    const running = one.run({ job: evaluate(slow), world: 'w', facts }, { signal: abort.signal })
    setTimeout(() => abort.abort(), 20)
    await expect(running).rejects.toMatchObject({ body: { kind: 'cancelled' } })
  }
  const next = await one.run({ job: evaluate('1 + 1'), world: 'w', facts })
  expect(next.answer).toMatchObject({ state: 'evaluated' })
  expect(new Set(generations)).toEqual(new Set([1]))
})
