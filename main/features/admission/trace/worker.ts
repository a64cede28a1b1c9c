import { LRUCache } from 'lru-cache'
import { serveJobs } from '#main/platform/workers/serveJobs.ts'
import { collectingQueries } from '#shared/admission/engines/engine.ts'
import type { RegoQuery } from '#shared/admission/engines/model.ts'
import { CompiledPolicies } from '#shared/admission/evaluation/compiled.ts'
import { tracePod, traceWithPods } from '#shared/admission/trace/podTrace.ts'
import type { Dependency } from '#shared/apiserver/request/types.ts'
import { assertNever } from '#shared/errors/index.ts'
import { AuditRun } from '../audit/run.ts'
import { answerFinding } from '../findings/trying.ts'
import type { WorkerReply, WorkerRequest } from './admissionWorker.ts'
import { contextOf } from './keys.ts'
import { type Manifest, readManifest } from './manifest.ts'
import type { Answers, Dependencies, Job } from './messages.ts'
import { asText, completed, outlineOf } from './outline.ts'
import { packSteps } from './packedSteps.ts'
import { evaluateScratch } from './scratch.ts'
import { ClusterStateStore } from './stateStore.ts'

const worlds = new Map<string, ClusterStateStore>()
/** Compiled policies and webhooks, by context. */
const compiled = new Map<string, CompiledPolicies>()
/** Large manifests are traced repeatedly while the user types. */
const manifests = new LRUCache<string, Manifest>({ max: 4, memoMethod: text => readManifest(text) })
const readLarge = (text: string): Manifest => manifests.memo(text)
let audit: AuditRun | null = null

serveJobs(({ job, world, facts, forgotten }: WorkerRequest, isCancelled) => {
  for (const name of forgotten) worlds.delete(name)
  for (const fact of facts) worldOf(world).apply(fact)
  const answer = answerTo(job, world, isCancelled)
  if (job.type !== 'trace') return { answer } satisfies WorkerReply
  const { trace, ...rest } = answer as Answers['trace']
  const pods = trace.pods === undefined ? {} : { pods: { ...trace.pods, steps: [] } }
  return {
    answer: { ...rest, trace: { ...trace, ...pods, steps: [] } },
    steps: packSteps(trace.steps),
    ...(trace.pods === undefined ? {} : { podSteps: packSteps(trace.pods.steps) }),
  } satisfies WorkerReply
})

function worldOf(name: string): ClusterStateStore {
  const world = worlds.get(name) ?? new ClusterStateStore()
  worlds.set(name, world)
  return world
}

function answerTo(job: Job, name: string, isCancelled: () => boolean): Answers[Job['type']] {
  switch (job.type) {
    case 'parse':
      return job.isOutline === true ? outlineOf(readLarge(job.text)) : readManifest(job.text)
    case 'trace':
      return tracedBy(job, name, isCancelled)
    case 'evaluate': {
      const facts = worldOf(name)
      const { world, asked } = facts.world({ ...job, assumeWebhooks: 'unknown' })
      const request = completed(job.request, job.texts, readLarge)
      const evaluations = evaluateScratch(job.scratch, request, world, isCancelled)
      return { answer: evaluations, ...dependenciesOf(facts, asked()) }
    }
    case 'beginAudit':
      audit = new AuditRun(job.setup, worldOf(name), isCancelled)
      return audit.begin()
    case 'audit':
      return begun(audit).take(job.objects, job.isFinal, job.rego, job.owners)
    case 'auditFindings':
      return begun(audit).findings(job.start)
    case 'auditNotEvaluated':
      return begun(audit).notEvaluatedFor(job.object)
    case 'exportAudit':
      return begun(audit).file(job.format, job.remarks)
    case 'findings':
      return job.jobs.map(each => answerFinding(each, () => worldOf(name)))
    case 'compile':
    case 'holds':
    case 'try':
      return answerFinding(job, () => worldOf(name))
    default:
      return assertNever(job)
  }
}

function tracedBy(
  job: Extract<Job, { type: 'trace' }>,
  name: string,
  isCancelled: () => boolean,
): Answers['trace'] {
  const began = performance.now()
  const facts = worldOf(name)
  const { world, asked } = facts.world(job)
  const request = completed(job.request, job.texts, readLarge)
  const queries: RegoQuery[] = []
  const engines = { rego: collectingQueries(({ key }) => job.rego?.get(key), queries) }
  const options = { compiled: compiledOf(contextOf(name)), isCancelled, engines }
  const pod = job.isPodOnly === true ? tracePod(request.object, request.namespace, world, options) : null
  const trace = pod ?? traceWithPods(request, world, options)
  const about = { took: performance.now() - began, queries, ...dependenciesOf(facts, asked()) }
  const objectsText = job.isForPage === true ? asText(trace.objects) : undefined
  return objectsText === undefined
    ? { trace, ...about }
    : { trace: { ...trace, objects: [] }, objectsText, ...about }
}

function compiledOf(context: string): CompiledPolicies {
  const known = compiled.get(context) ?? new CompiledPolicies()
  compiled.set(context, known)
  return known
}

function dependenciesOf(facts: ClusterStateStore, asked: readonly Dependency[]): Dependencies {
  return { asked, missing: asked.filter(dependency => !facts.has(dependency)) }
}

function begun(run: AuditRun | null): AuditRun {
  if (run === null) throw new Error('the audit was not started')
  return run
}
