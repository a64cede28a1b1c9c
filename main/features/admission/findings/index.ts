/**
 * The findings of a context, live: the checks of shared/policy/findings over what is watched, with
 * what is read beside it in the background (measures, warnings, serving certificates, trials of
 * expressions), all of which ends with the stream. Expressions are compiled and run in a thread.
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
  /** Where expressions of the cluster are compiled and run. */
  readonly thread: AdmissionWorker
  readonly notify: () => void
  readonly decode: (caBundle: string) => CertificateBundle
  /** What of the sources may be believed, as of a dump. */
  readonly told: (sources: Sources) => Sources
  /** Open contexts of which somebody asked to read Secrets; forgotten when they are closed. */
  readonly mayReadSecrets: WeakSet<ApiClient>
  /** The same of those in which servers of webhooks may be asked for their certificates. */
  readonly mayAskServers: WeakSet<ApiClient>
  readonly openPort: OpenPort
}

export interface FindingsWanted {
  readonly readsSecrets?: boolean | undefined
  readonly asksServers?: boolean | undefined
}

/** Many checks look at everything: milliseconds that changes are gathered before they do so again. */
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
