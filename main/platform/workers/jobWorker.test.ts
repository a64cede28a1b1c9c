import { afterEach, expect, it } from 'vitest'
import { JobWorker } from './jobWorker.ts'

const source = `
  import { serveJobs } from '${new URL('./serveJobs.ts', import.meta.url)}'
  serveJobs(job => {
    if (job === 'exit') process.exit(3)
    if (job === 'throw') throw new Error('job failed')
    for (const arrays = []; job === 'allocate'; ) arrays.push(new Array(100_000).fill(1))
    while (job === 'spin');
    return job
  })`
const url = new URL(`data:text/javascript,${encodeURIComponent(source)}`)
const worker = new JobWorker<unknown>({ url, memoryMb: 96, timeoutMs: 15_000 })
afterEach(() => worker.close())

it.each([
  ['exit', { message: expect.stringContaining('code 3') }],
  ['throw', { message: 'job failed' }],
  ['allocate', { body: { reason: 'LimitExceeded' } }],
  ['spin', { body: { reason: 'JobTimeout' } }],
])('rejects the failing job %j and runs the next one', async (job, error) => {
  const failed = worker.run(() => job, job === 'spin' ? { timeoutMs: 20 } : {})
  const next = worker.run(() => 'next')
  await expect(failed).rejects.toMatchObject(error)
  expect(await next).toBe('next')
})

it('replaces a worker that ignores cancellation', async () => {
  const controller = new AbortController()
  const spin = () => {
    setImmediate(() => controller.abort())
    return 'spin'
  }
  const firstGeneration = await worker.run(generation => generation)
  await expect(worker.run(spin, { signal: controller.signal })).rejects.toMatchObject({
    body: { kind: 'cancelled' },
  })
  expect(await worker.run(generation => generation)).toBe(Number(firstGeneration) + 1)
})

it('rejects jobs when the worker cannot start', async () => {
  const broken = new JobWorker({ url: new URL('file:///missing/worker.js'), memoryMb: 96, timeoutMs: 1 })
  await expect(broken.run(() => 1)).rejects.toThrow(/missing/)
})
