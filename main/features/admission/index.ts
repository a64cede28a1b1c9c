/**
 * Live admission views: policies with their bindings and parameters, and webhooks with their certificates and
 * endpoints. Unreadable or unserved kinds are reported, never treated as empty.
 */

import type { ApiClient } from '#main/cluster/api/index.ts'
import {
  CrdSummaryWatch,
  combineStreams,
  LiveView,
  mapStream,
  type SnapshotChecks,
  type Sources,
  type StreamFactory,
  shareStream,
  type ViewDependencies,
} from '#main/cluster/live/index.ts'
import type { Opa } from '#main/platform/opa/opa.ts'
import type { WebhookInventory } from '#shared/admission/inventory/webhookInventory.ts'
import type { CommandTarget } from '#shared/commands/index.ts'
import type {
  FailureReport,
  HandlersOf,
  StalledRequest,
  StalledTrace,
  StreamSource,
} from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import type { PolicyCatalog } from '#shared/policy/catalog/types.ts'
import { areFindingsSettled, type FindingsView } from '#shared/policy/findings/view.ts'
import { auditHandlers } from './audit/handlers.ts'
import { OpenAudits } from './audit/openAudits.ts'
import { readBackends } from './backends.ts'
import { createBundleDecoder } from './bundle.ts'
import { markAsChecking, readCatalog } from './catalog.ts'
import { createCauseReader, type HelmRevisionReader } from './causes/index.ts'
import { createSnapshotChecks } from './createSnapshotChecks.ts'
import { openFindings } from './findings/index.ts'
import { ObservedCalls } from './health/calls.ts'
import type { OpenPortForward } from './health/certificateProber.ts'
import { readPolicyParameters } from './parameters.ts'
import { readPolicies } from './policies.ts'
import { traceStalledRequest } from './stalledRequests.ts'
import { AdmissionWorker } from './trace/admissionWorker.ts'
import type { TraceService } from './trace/handlers.ts'
import { WebhookCaller } from './trace/webhookCaller.ts'
import { violationHandlers } from './violations/index.ts'
import { readBackendHealth, readWebhooks } from './webhooks.ts'

export { AuditSession } from './audit/auditSession.ts'
export { findMissingNamespaces, notFoundReason } from './audit/validateRequest.ts'
export { createAdmissionSessions } from './forecast/index.ts'
export { createAdmissionImpact } from './impact/index.ts'
export { OwnerIndex } from './owners.ts'
export { createRolloutHandlers } from './rollout/index.ts'
export { readLoaded } from './rollout/read.ts'
export { findAdmissionChanges } from './trace/admissionChanges.ts'
export type { TraceBatch } from './trace/batch.ts'
export { assertDryRunSupported } from './trace/dryRunSupport.ts'
export { createTraceService, type TraceService } from './trace/handlers.ts'
export { predictWrites } from './trace/predictWrites.ts'
export { findResourceForObject } from './trace/request.ts'
export { InvalidRequestError } from './trace/runTrace.ts'
export { filterByScope, mergeResults, type ReportsState, ReportWatcher } from './violations/index.ts'
export { createBundleDecoder, createSnapshotChecks, ObservedCalls }

export interface AdmissionDependencies extends ViewDependencies, SnapshotChecks {
  readonly getCommandTarget: (context: ContextId) => CommandTarget | null
  readonly traces: TraceService
  readonly releaseReader: (view: LiveView) => HelmRevisionReader
  /** Opens a TCP connection to a Pod. Used to probe and call webhooks after the user opts in. */
  readonly openPort: OpenPortForward
  readonly opa: Pick<Opa, 'evaluate'>
}

interface Admission {
  readonly handlers: HandlersOf<'admission' | 'violations'>
  readonly watchFailures: StreamFactory<never, FailureReport>
  traceStalled(api: ApiClient, request: StalledRequest, notify: () => void): StreamSource<never, StalledTrace>
}

/** Reads the policies of all engines and the webhooks, without what was observed about them. */
export function readAdmissionRules(sources: Sources): {
  readonly catalog: PolicyCatalog
  readonly inventory: WebhookInventory
} {
  const decodeCaBundle = createBundleDecoder()
  return {
    catalog: readCatalog(sources, decodeCaBundle, () => undefined),
    inventory: readWebhooks(sources, decodeCaBundle),
  }
}

export function createAdmission(deps: AdmissionDependencies): Admission {
  const { contexts, watches, clock, sourcesFor, traces, releaseReader, openPort } = deps
  const audits = new OpenAudits()
  const decodeCaBundle = createBundleDecoder()
  const secretReadOptIns = new WeakSet<ApiClient>()
  const serverProbeOptIns = new WeakSet<ApiClient>()
  // Shared by all contexts. The worker exits when idle.
  const worker = new AdmissionWorker()
  const createView = (context: ContextId, notify: () => void) =>
    new LiveView({ api: contexts.get(context), watches, clock, notify })
  const startView = <Value>(context: ContextId, notify: () => void, read: (sources: Sources) => Value) =>
    createView(context, notify).start(sources => read(sourcesFor(context, sources)))
  const watchFindings = shareStream((api, notify) =>
    openFindings({
      api,
      watches,
      clock,
      worker,
      notify,
      decodeCaBundle,
      secretReadOptIns,
      serverProbeOptIns,
      openPort,
      getCommandTarget: () => deps.getCommandTarget(api.context),
      wrapSources: sources => sourcesFor(api.context, sources),
    }),
  )
  const handlers: Admission['handlers'] = {
    ...traces.handlers,
    ...auditHandlers(deps, audits),
    ...violationHandlers({ contexts, watches, clock, audits }),
    'admission.callWebhooks': async ({ context, query, webhooks }, signal) => {
      const api = contexts.get(context)
      const caller = new WebhookCaller(api, openPort, webhooks)
      return traces.dryRun(api, { ...query, assumeWebhooks: 'unknown' }, signal, caller)
    },
    'admission.policies': ({ context }, notify) => startView(context, notify, readPolicies),
    'admission.parameters': ({ context, policy }, notify) =>
      startView(context, notify, sources => readPolicyParameters(sources, policy)),
    'admission.catalog': ({ context }, notify) => {
      const liveView = createView(context, notify)
      let stream: ReturnType<typeof watchFindings> | undefined
      let latest: FindingsView | undefined
      let hasSettled = false
      const getFindings = (): typeof latest => {
        stream ??= liveView.register(watchFindings(liveView.api, () => queueMicrotask(liveView.onChange)))
        latest = stream.nextValue()?.view ?? latest
        hasSettled ||= latest !== undefined && areFindingsSettled(latest)
        return latest
      }
      return liveView.start(sources => {
        const catalog = readCatalog(sourcesFor(context, sources), decodeCaBundle, getFindings)
        return hasSettled ? catalog : markAsChecking(catalog)
      })
    },
    'admission.webhooks': ({ context }, notify) =>
      startView(context, notify, sources => readWebhooks(sources, decodeCaBundle)),
    'admission.backend': ({ context, backend }, notify) =>
      startView(context, notify, sources => readBackendHealth(sources, decodeCaBundle, backend)),
    'admission.backends': ({ context }, notify) => {
      const liveView = createView(context, notify)
      const crds = liveView.register(new CrdSummaryWatch(liveView))
      return liveView.start(sources =>
        readBackends(sourcesFor(context, crds.wrapSources(sources)), decodeCaBundle),
      )
    },
    'admission.causes': ({ contexts: ids, text, namespace }, notify) => {
      const read = createCauseReader(text, namespace)
      // `contexts.get` throws for a closed context, so get all clients before opening any view.
      const clients = ids.map(context => ({ context, api: contexts.get(context) }))
      const views = clients.map(({ context, api }) => {
        ObservedCalls.recheck(api, text)
        const liveView = createView(context, notify)
        const releases = releaseReader(liveView)
        return liveView.start(sources => ({ context, causes: read(sourcesFor(context, sources), releases) }))
      })
      return combineStreams(views, values => values.filter(value => value !== undefined))
    },
    'admission.findings': ({ context, ...options }, notify) => {
      const stream = watchFindings(contexts.get(context), notify)
      stream.update(options)
      return mapStream(stream, ({ view }) => view)
    },
  }
  return {
    handlers,
    traceStalled: (...args) => traceStalledRequest(traces, ...args),
    watchFailures: (api, notify) => mapStream(watchFindings(api, notify), ({ report }) => report),
  }
}
