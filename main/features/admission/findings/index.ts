/**
 * Live admission findings for a context. Runs the checks on watched objects and on data loaded in the
 * background: metrics, warnings, serving certificates and sample evaluations. Closing the stream stops all
 * background work.
 */

import type { ApiClient } from '#main/cluster/api/index.ts'
import { briefView, type Sources } from '#main/cluster/live/index.ts'
import { diagnosisSlicer as slicer, type Watches } from '#main/cluster/watch/index.ts'
import type { CertificateBundle } from '#shared/admission/model/certificates.ts'
import type { Clock } from '#shared/async/index.ts'
import type { FailureReport, FindingsView, OpenState } from '#shared/ipc/index.ts'
import { minorOf } from '#shared/kube/index.ts'
import type { OpenPort } from '../health/presented.ts'
import type { AdmissionWorker } from '../trace/admissionWorker.ts'
import { admissionFailures } from './failures.ts'
import { type Checked, findingSteps } from './read.ts'
import { Surroundings } from './surroundings.ts'
import { ThreadExpressions } from './threadExpressions.ts'

export { type Checked, findingSteps, ThreadExpressions }

export interface FindingsStream {
  readonly api: ApiClient
  readonly watches: Pick<Watches, 'objects' | 'share'>
  readonly clock: Clock
  /** Compiles and evaluates the cluster's CEL expressions. */
  readonly thread: AdmissionWorker
  readonly notify: () => void
  readonly decode: (caBundle: string) => CertificateBundle
  /** Flags sources that may be incomplete, such as those of a snapshot. */
  readonly told: (sources: Sources) => Sources
  /** Open contexts in which the user has allowed reading Secrets. */
  readonly mayReadSecrets: WeakSet<ApiClient>
  /** Open contexts in which the user has allowed probing webhook certificates. */
  readonly mayAskServers: WeakSet<ApiClient>
  readonly openPort: OpenPort
}

export interface FindingsWanted {
  readonly readsSecrets?: boolean | undefined
  readonly asksServers?: boolean | undefined
}

/** Many checks scan all objects, so changes are debounced. */
const gatherFor = 300

export function openFindings(
  stream: FindingsStream,
): OpenState<FindingsWanted, { readonly view: FindingsView; readonly report: FailureReport }> {
  const { api, watches, clock, thread, notify, decode, told, mayReadSecrets, mayAskServers } = stream
  let changed: () => void = () => undefined
  const expressions = new ThreadExpressions(thread, () => changed())
  const around = new Surroundings(api, thread, clock, () => changed())
  const want = ({ readsSecrets, asksServers }: FindingsWanted): void => {
    if (readsSecrets === true) mayReadSecrets.add(api)
    if (asksServers === true) mayAskServers.add(api)
    if (readsSecrets) around.readSecrets()
    if (asksServers) around.shakeHands(stream.openPort)
  }
  want({ readsSecrets: mayReadSecrets.has(api), asksServers: mayAskServers.has(api) })
  const view = briefView({
    api,
    watches,
    clock,
    notify,
    gather: gatherFor,
    attach: recompute => {
      changed = recompute
      return () => {
        expressions.close()
        around.close()
      }
    },
    async compute(sources) {
      await slicer.pause()
      const minor = minorOf(api.session.state.get().serverVersion)
      const before = {
        loading: around.loading,
        done: around.trials.progress.done,
        answered: expressions.answered,
      }
      const { scene, ...found } = await slicer.run(
        findingSteps(told(sources), { decode, expressions, minor }, around),
      )
      const { done, wanted } = around.trials.progress
      const { metrics, note } = around.calls.measures
      const view: FindingsView = {
        ...found,
        // Data that arrived during a pause is not part of this result.
        loading: found.loading || before.loading || expressions.answered - before.answered,
        trials: { wanted, done: Math.min(done, before.done) },
        readsSecrets: mayReadSecrets.has(api),
        asksServers: mayAskServers.has(api),
        webhooks: scene.health,
        policies: scene.policies.policies.map(({ id }) => ({
          id,
          counts: metrics?.series.get(`policy/${id}`) ?? null,
        })),
        measures: note,
      }
      await slicer.pause()
      return { view, report: admissionFailures(view, scene) }
    },
  })
  return {
    ...view,
    update(next) {
      want(next)
      changed()
    },
  }
}
