import { JobWorker } from '#main/platform/workers/jobWorker.ts'
import { workerUrl } from '#main/platform/workers/spawn.ts'
import { type Answers, answerTo, type Job } from './jobs.ts'

/** Values or texts above these sizes take about 10 ms, so they go to the worker. */
const manyParts = 4000
const manyCharacters = 60_000

/** Parses, compares and merges manifests: small ones inline, large ones in a worker. */
export class Work {
  readonly #worker = new JobWorker<Job>({
    url: workerUrl(import.meta.url, 'writes-worker'),
    memoryMb: 3072,
    timeoutMs: 120_000,
  })

  /** @throws AppError */
  async run<J extends Job>(job: J, signal?: AbortSignal): Promise<Answers[J['type']]> {
    if (!isLarge(job)) return answerTo(job)
    return (await this.#worker.run(() => job, { signal })) as Answers[J['type']]
  }

  close(): void {
    this.#worker.close()
  }
}

function isLarge(job: Job): boolean {
  if ('text' in job) return job.text.length > manyCharacters
  const { schema: _schema, ...values } = job
  return isLargeValue(values)
}

/** Whether a value is too large to process on the main thread. */
export function isLargeValue(value: unknown): boolean {
  let left = manyParts
  const waiting: unknown[] = [value]
  while (waiting.length > 0 && left > 0) {
    const present = waiting.pop()
    left--
    if (typeof present === 'object' && present !== null)
      for (const inner of Object.values(present)) waiting.push(inner)
    else if (typeof present === 'string') left -= present.length / 64
  }
  return left <= 0
}
