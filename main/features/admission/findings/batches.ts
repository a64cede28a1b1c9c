import type { AdmissionWorker } from '../trace/admissionWorker.ts'
import type { FindingAnswers, FindingJob } from './messages.ts'

type Work = Parameters<AdmissionWorker['run']>[0] & { readonly job: FindingJob }
export type RunBatched = <J extends FindingJob>(
  work: Work & { readonly job: J },
) => Promise<FindingAnswers[J['type']]>

export const batchSize = 50

/**
 * Batches the jobs queued in one event loop turn, because round trips are slow when the main thread is busy.
 * All jobs must use the same state key.
 */
export function batched(
  thread: AdmissionWorker,
  options: { readonly signal: AbortSignal; readonly limit?: number },
): RunBatched {
  let waiting: Work[] = []
  let answers: Promise<readonly unknown[]>
  const send = async (works: readonly Work[], world: string): Promise<readonly unknown[]> => {
    await new Promise(setImmediate)
    if (waiting === works) waiting = []
    const job = { type: 'findings', jobs: works.map(each => each.job) } as const
    return thread.run(
      { job, world, facts: generation => works.flatMap(each => each.facts?.(generation) ?? []) },
      options,
    )
  }
  return work => {
    if (waiting.length >= batchSize) waiting = []
    const index = waiting.push(work) - 1
    if (index === 0) answers = send(waiting, work.world)
    // One slow job fails its whole batch, so retry each job individually.
    return answers.then(
      all => all[index],
      () => thread.run(work, options),
    ) as Promise<never>
  }
}
