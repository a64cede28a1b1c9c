import { LRUCache } from 'lru-cache'
import { serveJobs } from '#main/platform/workers/serveJobs.ts'
import { collectPendingQueries } from '#shared/admission/engines/engine.ts'
import type { RegoQuery } from '#shared/admission/engines/model.ts'
import { PolicyCache } from '#shared/admission/evaluation/compiled.ts'
import type { DirectCall, DirectCallLookup } from '#shared/admission/trace/directCall.ts'
import { tracePod, traceWithPods } from '#shared/admission/trace/podTrace.ts'
import { traceRequest } from '#shared/admission/trace/traceRequest.ts'
import type { Dependency } from '#shared/apiserver/request/types.ts'
import { getOrCreate } from '#shared/async/index.ts'
import { assertNever } from '#shared/errors/index.ts'
import { AuditRun } from '../audit/run.ts'
import { runFindingJob } from '../findings/findingJobs.ts'
import { runAdmitJob } from '../forecast/admitJob.ts'
import type { WorkerReply, WorkerRequest } from './admissionWorker.ts'
import { contextOf, directCallKey } from './keys.ts'
import { type ManifestResult, readManifest } from './manifest.ts'
import type { DependencyReport, Job, JobResults, TraceJob } from './messages.ts'
import { outlineManifest, restoreRequest, serializeIfLarge } from './outline.ts'
import { packSteps } from './packedSteps.ts'
import { evaluatePlayground } from './playground.ts'
import { ClusterStateStore } from './stateStore.ts'

const stores = new Map<string, ClusterStateStore>()
/** Compiled policies and webhooks, by context. */
const policyCaches = new Map<string, PolicyCache>()
/** Large manifests are traced repeatedly while the user types. */
const manifestCache = new LRUCache<string, ManifestResult>({ max: 4, memoMethod: text => readManifest(text) })
const readManifestCached = (text: string): ManifestResult => manifestCache.memo(text)
let audit: AuditRun | null = null

serveJobs(({ job, stateKey, updates, releasedKeys }: WorkerRequest, isCanceled) => {
  for (const key of releasedKeys) stores.delete(key)
  for (const update of updates) getStore(stateKey).apply(update)
  const result = runJob(job, stateKey, isCanceled)
  if (job.type !== 'trace') return { result } satisfies WorkerReply
  // Steps are sent separately in packed form, which is cheaper to copy between threads.
  const { trace, ...rest } = result as JobResults['trace']
  const pods = trace.pods === undefined ? {} : { pods: { ...trace.pods, steps: [] } }
  return {
    result: { ...rest, trace: { ...trace, ...pods, steps: [] } },
    steps: packSteps(trace.steps),
    ...(trace.pods === undefined ? {} : { podSteps: packSteps(trace.pods.steps) }),
  } satisfies WorkerReply
})

function getStore(key: string): ClusterStateStore {
  return getOrCreate(stores, key, () => new ClusterStateStore())
}

function runJob(job: Job, stateKey: string, isCanceled: () => boolean): JobResults[Job['type']] {
  switch (job.type) {
    case 'parse':
      return job.isOutline === true ? outlineManifest(readManifestCached(job.text)) : readManifest(job.text)
    case 'trace':
      return runTrace(job, stateKey, isCanceled)
    case 'evaluate': {
      const store = getStore(stateKey)
      const { cluster, getDependencies } = store.createTrackedState({ ...job, assumeWebhooks: 'unknown' })
      const request = restoreRequest(job.request, job.texts, readManifestCached)
      const evaluations = evaluatePlayground(job.playgroundInput, request, cluster, isCanceled)
      return { result: evaluations, ...getDependencyReport(store, getDependencies()) }
    }
    case 'admit': {
      const store = getStore(stateKey)
      const { cluster, getDependencies } = store.createTrackedState({ ...job, assumeWebhooks: 'allow' })
      const policyCache = getPolicyCache(contextOf(stateKey))
      const results = runAdmitJob(job, cluster, store.plan, { policyCache, isCanceled })
      return { ...results, ...getDependencyReport(store, getDependencies()) }
    }
    case 'beginAudit':
      audit = new AuditRun(job.config, getStore(stateKey), isCanceled)
      return audit.begin()
    case 'audit':
      return requireAudit(audit).evaluateBatch(job.objects, job.isFinal, job.regoResults, job.owners)
    case 'endAudit':
      return requireAudit(audit).end()
    case 'auditFindings':
      return requireAudit(audit).findings(job.start)
    case 'auditNotEvaluated':
      return requireAudit(audit).getUnevaluatedRules(job.object)
    case 'exportAudit':
      return requireAudit(audit).exportFile(job.format, job.caveats)
    case 'findings':
      return job.jobs.map(findingJob => runFindingJob(findingJob, () => getStore(stateKey)))
    case 'compile':
    case 'matchConditions':
    case 'evaluateSamples':
      return runFindingJob(job, () => getStore(stateKey))
    default:
      return assertNever(job)
  }
}

function runTrace(job: TraceJob, stateKey: string, isCanceled: () => boolean): JobResults['trace'] {
  const start = performance.now()
  const store = getStore(stateKey)
  const { cluster, getDependencies } = store.createTrackedState(job)
  const request = restoreRequest(job.request, job.texts, readManifestCached)
  const regoQueries: RegoQuery[] = []
  const engines = { rego: collectPendingQueries(({ key }) => job.regoResults?.get(key), regoQueries) }
  const { webhookResponses } = job
  let nextCall: DirectCall | undefined
  const lookUpDirectCall: DirectCallLookup = call => {
    const response = webhookResponses?.get(directCallKey(call))
    if (response === undefined) nextCall ??= call
    return response ?? null
  }
  const policyCache = getPolicyCache(contextOf(stateKey))
  const options = { policyCache, isCanceled, engines, ...(webhookResponses && { lookUpDirectCall }) }
  const podTrace =
    job.isPodOnly === true ? tracePod(request.object, request.namespace, cluster, options) : null
  const trace = podTrace ?? (webhookResponses ? traceRequest : traceWithPods)(request, cluster, options)
  const details = {
    durationMs: performance.now() - start,
    queries: regoQueries,
    nextCall,
    ...getDependencyReport(store, getDependencies()),
  }
  const objectsJson = job.isForRenderer === true ? serializeIfLarge(trace.objects) : undefined
  return objectsJson === undefined
    ? { trace, ...details }
    : { trace: { ...trace, objects: [] }, objectsJson, ...details }
}

function getPolicyCache(context: string): PolicyCache {
  return getOrCreate(policyCaches, context, () => new PolicyCache())
}

function getDependencyReport(store: ClusterStateStore, requested: readonly Dependency[]): DependencyReport {
  return { dependencies: requested, missing: requested.filter(dependency => !store.isLoaded(dependency)) }
}

function requireAudit(run: AuditRun | null): AuditRun {
  if (run === null) throw new Error('the audit was not started')
  return run
}
