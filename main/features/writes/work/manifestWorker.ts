import { JobWorker } from '#main/platform/workers/jobWorker.ts'
import { workerUrl } from '#main/platform/workers/spawn.ts'
import { type Job, type Jobs, runJob } from './jobs.ts'

/** Values or texts above these sizes take about 10 ms, so they go to the worker. */
const maxInlineNodes = 4000
const maxInlineTextLength = 60_000

/** Parses, compares and merges manifests: small ones inline, large ones in a worker. */
export class ManifestWorker {
  readonly #worker = new JobWorker<Job>({
    url: workerUrl(import.meta.url, 'writes-worker'),
    memoryMb: 3072,
    timeoutMs: 120_000,
  })

  /** @throws AppError */
  async run<Name extends keyof Jobs>(
    name: Name,
    args: Parameters<Jobs[Name]>,
    signal?: AbortSignal,
  ): Promise<ReturnType<Jobs[Name]>> {
    const [input] = args
    const isLarge = typeof input === 'string' ? input.length > maxInlineTextLength : isLargeValue(input)
    const result = isLarge ? await this.#worker.run(() => [name, args], { signal }) : runJob([name, args])
    return result as ReturnType<Jobs[Name]>
  }

  close(): void {
    this.#worker.close()
  }
}

/** Whether a value is too large to process on the main thread. */
export function isLargeValue(value: unknown): boolean {
  let remaining = maxInlineNodes
  const stack: unknown[] = [value]
  while (stack.length > 0 && remaining > 0) {
    const current = stack.pop()
    remaining--
    if (typeof current === 'object' && current !== null)
      for (const child of Object.values(current)) stack.push(child)
    else if (typeof current === 'string') remaining -= current.length / 64
  }
  return remaining <= 0
}
