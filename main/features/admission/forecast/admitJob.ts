import { collectPendingQueries } from '#shared/admission/engines/engine.ts'
import type { RegoQuery } from '#shared/admission/engines/model.ts'
import type { TraceRunOptions } from '#shared/admission/trace/traceRun.ts'
import type { ClusterState } from '#shared/apiserver/request/types.ts'
import type { Overlay } from '#shared/overlay/index.ts'
import { answerQuestion } from './answerQuestion.ts'
import { createSides } from './clusterSides.ts'
import type { AdmitJob, AdmitResults, WorkerAnswer } from './messages.ts'

/** Background checks share the worker with reviews, which wait for the running job. */
const timeSliceMs = 40

/** Called in the worker. */
export function runAdmitJob(
  job: AdmitJob,
  cluster: ClusterState,
  plan: Overlay,
  options: TraceRunOptions,
): AdmitResults {
  const queries: RegoQuery[] = []
  const engines = { rego: collectPendingQueries(({ key }) => job.regoResults?.get(key), queries) }
  const context = {
    sides: createSides(cluster, plan, job.isClusterWide),
    plan,
    options: { ...options, engines },
  }
  const deadline = performance.now() + timeSliceMs
  const answers: WorkerAnswer[] = []
  for (const question of job.questions) {
    answers.push(answerQuestion(question, context))
    // Starting OPA costs more than a whole batch, so a batch with Rego is not split.
    if (performance.now() > deadline && queries.length === 0 && job.regoResults === undefined) break
  }
  return { answers, queries }
}
