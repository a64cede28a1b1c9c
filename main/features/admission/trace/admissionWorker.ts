import { JobWorker } from '#main/platform/workers/jobWorker.ts'
import { workerUrl } from '#main/platform/workers/spawn.ts'
import type { Job, JobResults, StateUpdate } from './messages.ts'
import { type PackedSteps, unpackSteps } from './packedSteps.ts'

/** A job with the cluster state that changed since the previous job. */
export interface WorkerRequest {
  readonly job: Job
  readonly stateKey: string
  readonly updates: readonly StateUpdate[]
  /** Keys of the cluster states to drop before the job runs. */
  readonly releasedKeys: readonly string[]
}

export interface WorkerReply {
  readonly result: JobResults[Job['type']]
  /** The steps of a trace result, packed to make the transfer between threads cheaper. */
  readonly steps?: PackedSteps
  readonly podSteps?: PackedSteps
}

interface JobRequest<J extends Job> {
  readonly job: J
  /** Key of the cluster state that the job reads. */
  readonly stateKey: string
  /**
   * Returns the state updates to send with the job. A new generation means a restarted worker, which needs
   * the full state.
   */
  readonly getUpdates?: (generation: number) => readonly StateUpdate[]
}

/** The admission worker: evaluates traces, expressions and audits off the main thread. */
export class AdmissionWorker {
  readonly #worker: JobWorker<WorkerRequest>
  readonly #releasedKeys: string[] = []

  constructor({ idleMs }: { readonly idleMs?: number | null } = {}) {
    const url = workerUrl(import.meta.url, 'admission-worker')
    this.#worker = new JobWorker({ url, memoryMb: 1536, timeoutMs: 5000, idleMs })
  }

  async run<J extends Job>(
    { job, stateKey, getUpdates }: JobRequest<J>,
    { timeoutMs, signal }: { readonly timeoutMs?: number; readonly signal?: AbortSignal } = {},
  ): Promise<JobResults[J['type']]> {
    const { result, steps, podSteps } = (await this.#worker.run(
      generation => ({
        job,
        stateKey,
        updates: getUpdates?.(generation) ?? [],
        releasedKeys: this.#releasedKeys.splice(0),
      }),
      { timeoutMs, signal },
    )) as WorkerReply
    if (steps !== undefined)
      Object.assign((result as JobResults['trace']).trace, { steps: unpackSteps(steps) })
    if (podSteps !== undefined)
      Object.assign((result as JobResults['trace']).trace.pods ?? {}, { steps: unpackSteps(podSteps) })
    return result as JobResults[J['type']]
  }

  /** Drops a cluster state with the next job. An idle worker stops and frees it anyway. */
  releaseState(stateKey: string): void {
    if (this.#worker.isRunning) this.#releasedKeys.push(stateKey)
  }

  close(): void {
    this.#worker.close()
  }
}
