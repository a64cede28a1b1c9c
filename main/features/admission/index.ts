/**
 * Live admission views: policies with their bindings and parameters, and webhooks with their certificates and
 * endpoints. Unreadable or unserved kinds are reported, never treated as empty.
 */

import type { ApiClient, OpenContexts } from '#main/cluster/api/index.ts'
import {
  briefView,
  liveView,
  mapState,
  type OpenFor,
  type Sources,
  sharedState,
} from '#main/cluster/live/index.ts'
import type { Watches } from '#main/cluster/watch/index.ts'
import type { Opa } from '#main/platform/opa/opa.ts'
import type { Clock } from '#shared/async/index.ts'
import type { FailureReport, HandlersOf, OpenState, StalledRequest, StalledTrace } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import type { FindingsView } from '#shared/policy/findings/view.ts'
import { auditHandlers } from './audit/handlers.ts'
import { OpenAudits } from './audit/openAudits.ts'
import { readBackends } from './backends.ts'
import { bundleDecoder } from './bundle.ts'
import { readCatalog } from './catalog.ts'
import { causeReader, combineContexts, type RevisionReader } from './causes/index.ts'
import { openFindings } from './findings/index.ts'
import { ObservedCalls } from './health/calls.ts'
import type { OpenPort } from './health/presented.ts'
import { readPolicies } from './policies.ts'
import { type SnapshotChecks, snapshotChecks } from './snapshotChecks.ts'
import { traceStalledRequest } from './stalledRequests.ts'
import { AdmissionWorker } from './trace/admissionWorker.ts'
import type { Traces } from './trace/handlers.ts'
import { violationHandlers } from './violations/index.ts'
import { readBackend, readWebhooks } from './webhooks.ts'

export { notThere } from './audit/asked.ts'
export { Auditing } from './audit/auditing.ts'
export { admissionImpact } from './impact/index.ts'
export { OwnerIndex } from './owners.ts'
export type { TraceBatch } from './trace/batch.ts'
export { changedByAdmission } from './trace/changedBy.ts'
export { assertDryRunSupported } from './trace/dryRunSupport.ts'
export { createTraces, type Traces } from './trace/handlers.ts'
export { previewPods } from './trace/podPreview.ts'
export { resourceOfObject } from './trace/request.ts'
export { InvalidRequestError } from './trace/runTrace.ts'
export { inScope, mergeResults, Reports, type ReportsState } from './violations/index.ts'
export { bundleDecoder, ObservedCalls, snapshotChecks }

export interface AdmissionSetup extends SnapshotChecks {
  readonly contexts: OpenContexts
  readonly watches: Pick<Watches, 'objects' | 'share'>
  readonly clock: Clock
  readonly traces: Traces
  readonly releaseReader: (context: ContextId) => RevisionReader
  /** Opens a TCP connection to a Pod. Used to probe serving certificates after the user opts in. */
  readonly openPort: OpenPort
  readonly opa: Pick<Opa, 'evaluate'>
}

interface Admission {
  readonly handlers: HandlersOf<'admission' | 'violations'>
  readonly failures: OpenFor<never, FailureReport>
  traceStalled(api: ApiClient, request: StalledRequest, notify: () => void): OpenState<never, StalledTrace>
}

export function createAdmission({
  contexts,
  watches,
  clock,
  isDump,
  sourcesFor,
  traces,
  releaseReader,
  openPort,
  opa,
}: AdmissionSetup): Admission {
  const audits = new OpenAudits()
  const decode = bundleDecoder()
  const mayReadSecrets = new WeakSet<ApiClient>()
  const mayAskServers = new WeakSet<ApiClient>()
  // Shared by all contexts. The worker exits when idle.
  const thread = new AdmissionWorker()
  const view = <Value>(context: ContextId, notify: () => void, read: (sources: Sources) => Value) =>
    liveView({
      api: contexts.get(context),
      watches,
      clock,
      notify,
      compute: sources => read(sourcesFor(context, sources)),
    })
  const findings = sharedState((api, notify) =>
    openFindings({
      ...{ api, watches, clock, thread, notify, decode, mayReadSecrets, mayAskServers, openPort },
      told: sources => sourcesFor(api.context, sources),
    }),
  )
  const handlers: Admission['handlers'] = {
    ...traces.handlers,
    ...auditHandlers({ contexts, watches, clock, opa, audits, isDump, sourcesFor }),
    ...violationHandlers({ contexts, watches, clock, audits }),
    'admission.policies': ({ context }, notify) => view(context, notify, readPolicies),
    'admission.catalog': ({ context }, notify) => {
      const api = contexts.get(context)
      let changed = (): void => undefined
      let state: ReturnType<typeof findings> | undefined
      let latest: FindingsView | undefined
      const health = (): typeof latest => {
        state ??= findings(api, () => queueMicrotask(changed))
        latest = state.take()?.view ?? latest
        return latest
      }
      return liveView({
        ...{ api, watches, clock, notify },
        compute: sources => readCatalog(sourcesFor(context, sources), decode, health),
        attach: recompute => {
          changed = recompute
          return () => state?.close()
        },
      })
    },
    'admission.webhooks': ({ context }, notify) =>
      view(context, notify, sources => readWebhooks(sources, decode)),
    'admission.backend': ({ context, backend }, notify) =>
      view(context, notify, sources => readBackend(sources, decode, backend)),
    'admission.backends': ({ context }, notify) =>
      briefView({
        api: contexts.get(context),
        watches,
        clock,
        notify,
        compute: sources => readBackends(sourcesFor(context, sources), decode),
      }),
    'admission.causes': ({ contexts: ids, text, namespace }, notify) => {
      const read = causeReader(text, namespace)
      // A closed context throws, so get all clients before any view is opened.
      const clients = ids.map(context => ({ context, api: contexts.get(context) }))
      return combineContexts(
        clients.map(({ context, api }) => {
          ObservedCalls.recheck(api, text)
          const releases = releaseReader(context)
          const compute = (sources: Sources) => ({
            context,
            causes: read(sourcesFor(context, sources), releases),
          })
          return liveView({ api, watches, clock, notify, compute, attach: releases.attach })
        }),
      )
    },
    'admission.findings': ({ context, ...wanted }, notify) => {
      const state = findings(contexts.get(context), notify)
      state.update(wanted)
      return mapState(state, ({ view }) => view)
    },
  }
  return {
    handlers,
    traceStalled: (...args) => traceStalledRequest(traces, ...args),
    failures: (api, notify) => mapState(findings(api, notify), ({ report }) => report),
  }
}
