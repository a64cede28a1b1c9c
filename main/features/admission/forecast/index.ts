/**
 * Answers the admission questions of a forecast. `AnswerCache` traces workloads in a worker, and `FailureFinder`
 * runs the configuration checks on a planned state. Only `PodDryRuns` sends requests through admission.
 */

import type { OpenAdmissionSession } from '#main/cluster/forecast/index.ts'
import { CrdSummaryWatch } from '#main/cluster/live/index.ts'
import { getMinorOrNewest } from '#shared/kube/index.ts'
import type { AuditDependencies } from '../audit/handlers.ts'
import { createBundleDecoder } from '../bundle.ts'
import { getFailingWebhooks } from '../findings/failingWebhooks.ts'
import { WorkerExpressions } from '../findings/index.ts'
import { AdmissionWorker } from '../trace/admissionWorker.ts'
import { AnswerCache } from './answerCache.ts'
import { FailureFinder } from './failureFinder.ts'
import { PodDryRuns } from './podDryRuns.ts'

/** Keeps the compiled policies from one review to the next. */
const workerIdleMs = 300_000

/** @param allowsDryRuns false if the engine may send only reads */
export function createAdmissionSessions(
  deps: Omit<AuditDependencies, 'contexts'>,
  allowsDryRuns = true,
): OpenAdmissionSession {
  const worker = new AdmissionWorker({ idleMs: workerIdleMs })
  const decodeCaBundle = createBundleDecoder()
  return (view, overlay, sendsDryRuns = false) => {
    const { api, onChange } = view
    const answers = new AnswerCache({ ...deps, api, worker, overlay }, onChange)
    const dryRuns =
      allowsDryRuns && sendsDryRuns ? new PodDryRuns(api, () => answers.listSecrets(), onChange) : undefined
    const expressions = new WorkerExpressions(worker, onChange)
    let crds: CrdSummaryWatch | undefined
    let isWaiting = false
    const finder = new FailureFinder({
      overlay,
      expressions,
      decodeCaBundle,
      minor: getMinorOrNewest(api.session.state.get().serverVersion),
      getFailingWebhooks: () => getFailingWebhooks(api),
      getCrdSummaries: () => {
        crds ??= new CrdSummaryWatch(view)
        isWaiting ||= crds.getStatus().state === 'loading'
        return crds.summaries
      },
    })
    return {
      admit: question => answers.admit(question),
      dryRunPod(workload) {
        const answer = dryRuns?.get(workload)
        isWaiting ||= answer === 'pending'
        return answer === 'pending' ? undefined : answer
      },
      *findFailures(current, planned, side) {
        const { completedCount } = expressions
        const found = yield* finder.find(current.sources, planned.sources, side)
        isWaiting ||= expressions.pendingCount > 0 || expressions.completedCount !== completedCount
        return found
      },
      sync() {
        const isFinal = answers.sync() && !isWaiting
        isWaiting = false
        return isFinal
      },
      close() {
        for (const part of [answers, dryRuns, expressions, crds]) part?.close()
      },
    }
  }
}
