/**
 * Answers the admission questions of a forecast. `AnswerCache` traces workloads in a worker, and `FailureFinder`
 * runs the configuration checks on a planned state. Neither sends a dry run or calls a webhook.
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

/** Keeps the compiled policies from one review to the next. */
const workerIdleMs = 300_000

export function createAdmissionSessions(deps: Omit<AuditDependencies, 'contexts'>): OpenAdmissionSession {
  const worker = new AdmissionWorker({ idleMs: workerIdleMs })
  const decodeCaBundle = createBundleDecoder()
  return (view, overlay) => {
    const { api, onChange } = view
    const answers = new AnswerCache({ ...deps, api, worker, overlay }, onChange)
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
        for (const part of [answers, expressions, crds]) part?.close()
      },
    }
  }
}
