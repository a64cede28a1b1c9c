import { JobWorker } from './jobWorker.ts'

/** Runs a live view's expensive computation in a worker and caches the latest result. */
export class CachingJobWorker<Job, Result> extends JobWorker<Job> {
  #last: { readonly job: Job; readonly result: Result } | undefined
  #isBusy = false
  #failure: unknown

  /** @throws the error of a failed job */
  get last(): { readonly job: Job; readonly result: Result } | undefined {
    if (this.#failure !== undefined) throw this.#failure
    return this.#last
  }

  /** Does nothing while busy. `payload` is sent in place of `job`, to omit data the worker already has. */
  async start(job: Job, onDone: () => void, payload: Job = job): Promise<void> {
    if (this.#isBusy) return
    this.#isBusy = true
    try {
      this.#last = { job, result: (await this.run(() => payload)) as Result }
    } catch (error) {
      this.#failure = error
    }
    this.#isBusy = false
    onDone()
  }
}
