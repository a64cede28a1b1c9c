/**
 * Live admission findings for a context. Runs the checks on watched objects and on data loaded in the
 * background: metrics, warnings, serving certificates and sample evaluations. Closing the stream stops all
 * background work.
 */

import type { ApiClient } from '#main/cluster/api/index.ts'
import { CrdSummaryWatch, LiveView, type LiveViewOptions, type Sources } from '#main/cluster/live/index.ts'
import { backgroundSlicer } from '#main/cluster/watch/index.ts'
import type { CertificateBundle } from '#shared/admission/model/certificates.ts'
import type { CommandTarget } from '#shared/commands/index.ts'
import type { FailureReport, FindingsView, StreamSource } from '#shared/ipc/index.ts'
import { getMinorOrNewest } from '#shared/kube/index.ts'
import type { OpenPortForward } from '../health/certificateProber.ts'
import { findStaleCacheFailures } from '../staleParameters.ts'
import type { AdmissionWorker } from '../trace/admissionWorker.ts'
import { BackgroundSources } from './backgroundSources.ts'
import { forgetFailingWebhooks, recordFailingWebhooks } from './failingWebhooks.ts'
import { getAdmissionFailures } from './failures.ts'
import { computeFindings, type FindingsResult } from './read.ts'
import { WorkerExpressions } from './workerExpressions.ts'

export { computeFindings, type FindingsResult, WorkerExpressions }

export interface FindingsOptions extends LiveViewOptions {
  /** Compiles and evaluates the cluster's CEL expressions. */
  readonly worker: AdmissionWorker
  readonly decodeCaBundle: (caBundle: string) => CertificateBundle
  /** Flags sources that may be incomplete, such as those of a snapshot. */
  readonly wrapSources: (sources: Sources) => Sources
  /** Open contexts in which the user has allowed reading Secrets. */
  readonly secretReadOptIns: WeakSet<ApiClient>
  /** Open contexts in which the user has allowed probing webhook certificates. */
  readonly serverProbeOptIns: WeakSet<ApiClient>
  readonly getCommandTarget: () => CommandTarget | null
  readonly openPort: OpenPortForward
}

export interface FindingsOptIns {
  readonly readSecrets?: boolean | undefined
  readonly probeServers?: boolean | undefined
}

/** Many checks scan all objects, so changes are debounced. */
const debounceMs = 300

export function openFindings(
  options: FindingsOptions,
): StreamSource<FindingsOptIns, { readonly view: FindingsView; readonly report: FailureReport }> {
  const { api, clock, worker, decodeCaBundle, wrapSources, secretReadOptIns, serverProbeOptIns } = options
  const liveView = new LiveView({ ...options, debounceMs })
  const expressions = liveView.register(new WorkerExpressions(worker, liveView.onChange))
  const background = liveView.register(new BackgroundSources(api, worker, clock, liveView.onChange))
  const crds = liveView.register(new CrdSummaryWatch(liveView))
  liveView.register({ close: () => forgetFailingWebhooks(api) })
  const applyOptIns = ({ readSecrets, probeServers }: FindingsOptIns): void => {
    if (readSecrets === true) secretReadOptIns.add(api)
    if (probeServers === true) serverProbeOptIns.add(api)
    if (readSecrets) background.readSecrets()
    if (probeServers) background.probeServers(options.openPort)
  }
  applyOptIns({ readSecrets: secretReadOptIns.has(api), probeServers: serverProbeOptIns.has(api) })
  return liveView.start(async sources => {
    await backgroundSlicer.pause()
    const minor = getMinorOrNewest(api.session.state.get().serverVersion)
    const countsAtStart = {
      pendingCount: background.pendingCount,
      done: background.sampleRunner.progress.done,
      completedJobs: expressions.completedCount,
    }
    const checkSources = wrapSources(crds.wrapSources(sources))
    const checks = computeFindings(checkSources, { decodeCaBundle, expressions, minor }, background)
    const { checkInput, ...result } = await backgroundSlicer.run(checks)
    recordFailingWebhooks(api, checkInput)
    const { done, total } = background.sampleRunner.progress
    const { metrics, status } = background.calls.metricsPoller
    const view: FindingsView = {
      ...result,
      // Stay in the loading state if data arrived while the checks were running.
      pendingCount:
        result.pendingCount ||
        countsAtStart.pendingCount ||
        expressions.completedCount - countsAtStart.completedJobs,
      sampleRuns: { total, done: Math.min(done, countsAtStart.done) },
      readSecrets: secretReadOptIns.has(api),
      probeServers: serverProbeOptIns.has(api),
      webhooks: checkInput.health,
      policies: checkInput.policies.policies.map(({ id }) => ({
        id,
        counts: metrics?.series.get(`policy/${id}`) ?? null,
      })),
      metrics: status,
    }
    await backgroundSlicer.pause()
    const report = getAdmissionFailures(view, checkInput, options.getCommandTarget())
    const staleCaches = findStaleCacheFailures(background.calls.parameterErrors, checkInput, checkSources)
    return { view, report: { ...report, failures: [...report.failures, ...staleCaches] } }
  }, applyOptIns)
}
