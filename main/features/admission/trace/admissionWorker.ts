import { JobWorker } from '#main/platform/workers/jobWorker.ts'
import { workerUrl } from '#main/platform/workers/spawn.ts'
import type { Answers, Job, StateUpdate } from './messages.ts'
import { type PackedSteps, unpackSteps } from './packedSteps.ts'

/** A job with the cluster state that changed since the previous job. */
export interface WorkerRequest {
  readonly job: Job
  readonly world: string
  readonly facts: readonly StateUpdate[]
  /** Keys of the cluster states to drop before the job runs. */
  readonly forgotten: readonly string[]
}

export interface WorkerReply {
  readonly answer: Answers[Job['type']]
  /** Replaces the steps of a trace. */
  readonly steps?: PackedSteps
  readonly podSteps?: PackedSteps
}

interface Work<J extends Job> {
  readonly job: J
  /** Key of the cluster state that the job reads. */
  readonly world: string
  /**
   * Returns the state updates to send with the job. A new generation means a restarted worker, which needs
   * the full state.
   */
  readonly facts?: (generation: number) => readonly StateUpdate[]
}

/** The admission worker: evaluates traces, expressions and audits off the main thread. */
export class AdmissionWorker {
  readonly #worker: JobWorker<WorkerRequest>
  readonly #forgotten: string[] = []

  constructor({ idleAfter }: { readonly idleAfter?: number | null } = {}) {
    const url = workerUrl(import.meta.url, 'admission-worker')
    this.#worker = new JobWorker({ url, memoryMb: 1536, timeoutMs: 5000, idleMs: idleAfter })
  }

  async run<J extends Job>(
    { job, world, facts }: Work<J>,
    { limit, signal }: { readonly limit?: number; readonly signal?: AbortSignal } = {},
  ): Promise<Answers[J['type']]> {
    const { answer, steps, podSteps } = (await this.#worker.run(
      generation => ({ job, world, facts: facts?.(generation) ?? [], forgotten: this.#forgotten.splice(0) }),
      { timeoutMs: limit, signal },
    )) as WorkerReply
    if (steps !== undefined) Object.assign((answer as Answers['trace']).trace, { steps: unpackSteps(steps) })
    if (podSteps !== undefined)
      Object.assign((answer as Answers['trace']).trace.pods ?? {}, { steps: unpackSteps(podSteps) })
    return answer as Answers[J['type']]
  }

  /** Drops a cluster state with the next job. An idle worker stops and frees it anyway. */
  forget(world: string): void {
    if (this.#worker.isRunning) this.#forgotten.push(world)
  }

  close(): void {
    this.#worker.close()
  }
}
