import { LRUCache } from 'lru-cache'
import { CompiledPolicies, traceRequest, type Wish } from '../../../shared/admission/trace/index.ts'
import { assertNever } from '../../../shared/errors/index.ts'
import { serveJobs } from '../../workers/index.ts'
import { AuditRun } from '../audit/run.ts'
import { answerFinding } from '../findings/trying.ts'
import { FactWorld } from './factWorld.ts'
import { contextOf } from './keys.ts'
import { type Manifest, readManifest } from './manifest.ts'
import type { Answers, AskedFor, Job } from './messages.ts'
import { asText, completed, outlineOf } from './outline.ts'
import { evaluateScratch } from './scratch.ts'
import type { WorkerRequest } from './thread.ts'

const worlds = new Map<string, FactWorld>()
/** What is compiled of each context's policies and webhooks. */
const compiled = new Map<string, CompiledPolicies>()
/** Large manifests are traced repeatedly while the user types. */
const manifests = new LRUCache<string, Manifest>({ max: 4, memoMethod: text => readManifest(text) })
const readLarge = (text: string): Manifest => manifests.memo(text)
let audit: AuditRun | null = null

serveJobs(({ job, world, facts, forgotten }: WorkerRequest, isCancelled) => {
  for (const name of forgotten) worlds.delete(name)
  for (const fact of facts) worldOf(world).apply(fact)
  return answerTo(job, world, isCancelled)
})

function worldOf(name: string): FactWorld {
  const world = worlds.get(name) ?? new FactWorld()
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
      return { answer: evaluations, ...askedFor(facts, asked()) }
    }
    case 'beginAudit':
      audit = new AuditRun(job.setup, worldOf(name), isCancelled)
      return audit.begin()
    case 'audit':
      return begun(audit).take(job.objects, job.isFinal)
    case 'exportAudit':
      return begun(audit).file(job.format, job.remarks)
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
  const trace = traceRequest(request, world, { compiled: compiledOf(contextOf(name)), isCancelled })
  const about = { took: performance.now() - began, ...askedFor(facts, asked()) }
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

function askedFor(facts: FactWorld, asked: readonly Wish[]): AskedFor {
  return { asked, missing: asked.filter(wish => !facts.has(wish)) }
}

function begun(run: AuditRun | null): AuditRun {
  if (run === null) throw new Error('the audit was not started')
  return run
}
