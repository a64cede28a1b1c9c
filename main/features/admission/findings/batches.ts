import type { AdmissionWorker } from '../trace/admissionWorker.ts'
import type { FindingJob, FindingJobResults } from './messages.ts'

type WorkItem = Parameters<AdmissionWorker['run']>[0] & { readonly job: FindingJob }
export type RunBatched = <J extends FindingJob>(
  work: WorkItem & { readonly job: J },
) => Promise<FindingJobResults[J['type']]>

export const batchSize = 50

/**
 * Batches the jobs queued in one event loop turn, because round trips are slow when the main thread is busy.
 * All jobs must have the same `stateKey`, which identifies the cluster state cached in the worker.
 */
export function createBatchRunner(
  worker: AdmissionWorker,
  options: { readonly signal: AbortSignal; readonly timeoutMs?: number },
): RunBatched {
  let queue: WorkItem[] = []
  let batchResults: Promise<readonly unknown[]>
  const send = async (items: readonly WorkItem[], stateKey: string): Promise<readonly unknown[]> => {
    await new Promise(setImmediate)
    if (queue === items) queue = []
    const job = { type: 'findings', jobs: items.map(item => item.job) } as const
    return worker.run(
      { job, stateKey, getUpdates: generation => items.flatMap(item => item.getUpdates?.(generation) ?? []) },
      options,
    )
  }
  return work => {
    if (queue.length >= batchSize) queue = []
    const index = queue.push(work) - 1
    if (index === 0) batchResults = send(queue, work.stateKey)
    // One slow job fails its whole batch, so retry each job individually.
    return batchResults.then(
      results => results[index],
      () => worker.run(work, options),
    ) as Promise<never>
  }
}
