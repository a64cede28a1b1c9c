/**
 * Live admission findings for a context. Runs the checks on watched objects and on data loaded in the
 * background: metrics, warnings, serving certificates and sample evaluations. Closing the stream stops all
 * background work.
 */

import type { ApiClient } from '#main/cluster/api/index.ts'
import { CrdSummaryWatch, LiveView, type LiveViewOptions, type Sources } from '#main/cluster/live/index.ts'
import { diagnosisSlicer as slicer } from '#main/cluster/watch/index.ts'
import type { CertificateBundle } from '#shared/admission/model/certificates.ts'
import type { FailureReport, FindingsView, OpenState } from '#shared/ipc/index.ts'
import { minorOf } from '#shared/kube/index.ts'
import type { OpenPort } from '../health/certificateProber.ts'
import type { AdmissionWorker } from '../trace/admissionWorker.ts'
import { BackgroundSources } from './backgroundSources.ts'
import { admissionFailures } from './failures.ts'
import { type FindingsResult, findingSteps } from './read.ts'
import { WorkerExpressions } from './workerExpressions.ts'

export { type FindingsResult, findingSteps, WorkerExpressions }

export interface FindingsOptions extends LiveViewOptions {
  /** Compiles and evaluates the cluster's CEL expressions. */
  readonly worker: AdmissionWorker
  readonly decode: (caBundle: string) => CertificateBundle
  /** Flags sources that may be incomplete, such as those of a snapshot. */
  readonly wrapSources: (sources: Sources) => Sources
  /** Open contexts in which the user has allowed reading Secrets. */
  readonly secretReadOptIns: WeakSet<ApiClient>
  /** Open contexts in which the user has allowed probing webhook certificates. */
  readonly serverProbeOptIns: WeakSet<ApiClient>
  readonly openPort: OpenPort
}

export interface FindingsOptIns {
  readonly readsSecrets?: boolean | undefined
  readonly probesServers?: boolean | undefined
}

/** Many checks scan all objects, so changes are debounced. */
const debounceMs = 300

export function openFindings(
  options: FindingsOptions,
): OpenState<FindingsOptIns, { readonly view: FindingsView; readonly report: FailureReport }> {
  const { api, clock, worker, decode, wrapSources, secretReadOptIns, serverProbeOptIns } = options
  const live = new LiveView({ ...options, debounceMs })
  const expressions = live.register(new WorkerExpressions(worker, live.onChange))
  const background = live.register(new BackgroundSources(api, worker, clock, live.onChange))
  const crds = live.register(new CrdSummaryWatch(live))
  const applyOptIns = ({ readsSecrets, probesServers }: FindingsOptIns): void => {
    if (readsSecrets === true) secretReadOptIns.add(api)
    if (probesServers === true) serverProbeOptIns.add(api)
    if (readsSecrets) background.readSecrets()
    if (probesServers) background.probeServers(options.openPort)
  }
  applyOptIns({ readsSecrets: secretReadOptIns.has(api), probesServers: serverProbeOptIns.has(api) })
  return live.start(async sources => {
    await slicer.pause()
    const minor = minorOf(api.session.state.get().serverVersion)
    const before = {
      loading: background.loading,
      done: background.trials.progress.done,
      completedJobs: expressions.completedJobs,
    }
    const { checkInput, ...result } = await slicer.run(
      findingSteps(wrapSources(crds.apply(sources)), { decode, expressions, minor }, background),
    )
    const { done, total } = background.trials.progress
    const { metrics, status } = background.calls.metricsPoller
    const view: FindingsView = {
      ...result,
      // Stay in the loading state if data arrived while the checks were running.
      loading: result.loading || before.loading || expressions.completedJobs - before.completedJobs,
      trials: { total, done: Math.min(done, before.done) },
      readsSecrets: secretReadOptIns.has(api),
      probesServers: serverProbeOptIns.has(api),
      webhooks: checkInput.health,
      policies: checkInput.policies.policies.map(({ id }) => ({
        id,
        counts: metrics?.series.get(`policy/${id}`) ?? null,
      })),
      metrics: status,
    }
    await slicer.pause()
    return { view, report: admissionFailures(view, checkInput) }
  }, applyOptIns)
}
