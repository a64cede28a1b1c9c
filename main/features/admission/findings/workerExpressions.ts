import { LRUCache } from 'lru-cache'
import { isAppError, isCanceled } from '#shared/errors/index.ts'
import {
  type ExpressionProvider,
  type ExpressionSet,
  type ExpressionTexts,
  getPolicyExpressions,
  getWebhookExpressions,
} from '#shared/policy/findings/expressions.ts'
import type { ProbeRequest } from '#shared/policy/findings/probeRequest.ts'
import type { AdmissionWorker } from '../trace/admissionWorker.ts'
import { createBatchRunner, type RunBatched } from './batches.ts'
import type { FindingJob, FindingJobResults } from './messages.ts'

type Policy = Parameters<typeof getPolicyExpressions>[0]
type Webhook = Parameters<typeof getWebhookExpressions>[0]

const maxCacheEntries = 20_000
/** Minimum interval between change notifications while jobs are pending. */
const notifyIntervalMs = 2000
const stateKey = 'expressions'
const noExpressions: ExpressionSet = { expressions: [], skippedFields: [] }

/**
 * Compiles and evaluates expressions in a worker, since cluster-supplied CEL can be slow. On a cache miss,
 * methods return an empty result and `onChange` is called when the real one is ready.
 */
export class WorkerExpressions implements ExpressionProvider {
  readonly #send: RunBatched
  readonly #onChange: () => void
  readonly #abortController = new AbortController()
  readonly #compileCache = new LRUCache<string, ExpressionSet>({ max: maxCacheEntries })
  readonly #matchCache = new LRUCache<string, boolean>({ max: maxCacheEntries })
  readonly #inFlight = new Set<string>()
  completedCount = 0
  #unexpectedError: unknown = null
  #notifiedAt = performance.now()

  constructor(worker: AdmissionWorker, onChange: () => void) {
    this.#send = createBatchRunner(worker, { signal: this.#abortController.signal })
    this.#onChange = onChange
  }

  /** The number of jobs in flight. */
  get pendingCount(): number {
    return this.#inFlight.size
  }

  compilePolicy(policy: Policy, minor: number): ExpressionSet {
    return this.#compile(getPolicyExpressions(policy), minor)
  }

  compileWebhook(webhook: Webhook, minor: number): ExpressionSet {
    return this.#compile(getWebhookExpressions(webhook), minor)
  }

  matchesRequest(webhook: Webhook, request: ProbeRequest, minor: number): boolean {
    const job = { type: 'matchConditions', texts: getWebhookExpressions(webhook), minor, request } as const
    // Treat an unknown result as no match.
    return this.#getOrStart(this.#matchCache, job, () => false) ?? false
  }

  close(): void {
    this.#abortController.abort()
  }

  #compile(input: ExpressionTexts, minor: number): ExpressionSet {
    if (input.texts.length === 0) return noExpressions
    const fallback = (): ExpressionSet => ({
      expressions: [],
      skippedFields: input.texts.map(({ field }) => field),
    })
    const job = { type: 'compile', texts: input, minor } as const
    return this.#getOrStart(this.#compileCache, job, fallback) ?? noExpressions
  }

  /** Returns the cached result. On a miss, starts the job unless it is already running. */
  #getOrStart<J extends FindingJob>(
    cache: LRUCache<string, FindingJobResults[J['type']]>,
    job: J,
    fallback: () => FindingJobResults[J['type']],
  ): FindingJobResults[J['type']] | undefined {
    if (this.#unexpectedError !== null) throw this.#unexpectedError
    const key = JSON.stringify(job)
    const result = cache.get(key)
    if (result === undefined && !this.#inFlight.has(key)) void this.#runJob(cache, job, fallback, key)
    return result
  }

  async #runJob<J extends FindingJob>(
    cache: LRUCache<string, FindingJobResults[J['type']]>,
    job: J,
    fallback: () => FindingJobResults[J['type']],
    key: string,
  ): Promise<void> {
    this.#inFlight.add(key)
    try {
      cache.set(key, await this.#send<J>({ job, stateKey }))
    } catch (error) {
      if (isCanceled(error)) return
      // Cache a fallback so that jobs that exceed the time or memory limit are not retried.
      if (isAppError(error)) cache.set(key, fallback())
      else this.#unexpectedError = error
    }
    this.#inFlight.delete(key)
    this.completedCount++
    const now = performance.now()
    if (this.#inFlight.size > 0 && now - this.#notifiedAt < notifyIntervalMs) return
    this.#notifiedAt = now
    this.#onChange()
  }
}
