import { LRUCache } from 'lru-cache'
import { isAppError, isCancelled } from '#shared/errors/index.ts'
import {
  type Expressions,
  type ExpressionTexts,
  type SeenExpressions,
  textsOfPolicy,
  textsOfWebhook,
} from '#shared/policy/findings/expressions.ts'
import type { Probe } from '#shared/policy/findings/probedRequest.ts'
import type { AdmissionWorker } from '../trace/admissionWorker.ts'
import { batched, type RunBatched } from './batches.ts'
import type { FindingAnswers, FindingJob } from './messages.ts'

type Policy = Parameters<typeof textsOfPolicy>[0]
type Webhook = Parameters<typeof textsOfWebhook>[0]

const kept = 20_000
/** Minimum interval between change notifications while jobs are pending. */
const tellEvery = 2000
const world = 'expressions'
const nothing: SeenExpressions = { expressions: [], tooLong: [] }

/**
 * Compiles and evaluates expressions in a worker, since cluster-supplied CEL can be slow. On a cache miss,
 * methods return an empty result and `onChange` is called when the real one is ready.
 */
export class ThreadExpressions implements Expressions {
  readonly #send: RunBatched
  readonly #changed: () => void
  readonly #ended = new AbortController()
  readonly #seen = new LRUCache<string, SeenExpressions>({ max: kept })
  readonly #held = new LRUCache<string, boolean>({ max: kept })
  readonly #asked = new Set<string>()
  answered = 0
  #fault: unknown = null
  #toldAt = performance.now()

  constructor(thread: AdmissionWorker, changed: () => void) {
    this.#send = batched(thread, { signal: this.#ended.signal })
    this.#changed = changed
  }

  /** The number of jobs in flight. */
  get pending(): number {
    return this.#asked.size
  }

  ofPolicy(policy: Policy, minor: number): SeenExpressions {
    return this.#ofTexts(textsOfPolicy(policy), minor)
  }

  ofWebhook(webhook: Webhook, minor: number): SeenExpressions {
    return this.#ofTexts(textsOfWebhook(webhook), minor)
  }

  holds(webhook: Webhook, probe: Probe, minor: number): boolean {
    const texts = textsOfWebhook(webhook)
    // Treat an unknown result as no match.
    return this.#answer(this.#held, { type: 'holds', texts, minor, probe }, () => false) ?? false
  }

  close(): void {
    this.#ended.abort()
  }

  #ofTexts(texts: ExpressionTexts, minor: number): SeenExpressions {
    if (texts.texts.length === 0) return nothing
    const givenUp = (): SeenExpressions => ({
      expressions: [],
      tooLong: texts.texts.map(({ field }) => field),
    })
    return this.#answer(this.#seen, { type: 'compile', texts, minor }, givenUp) ?? nothing
  }

  /** Returns the cached result. On a miss, starts the job unless it is already running. */
  #answer<J extends FindingJob>(
    known: LRUCache<string, FindingAnswers[J['type']]>,
    job: J,
    givenUp: () => FindingAnswers[J['type']],
  ): FindingAnswers[J['type']] | undefined {
    if (this.#fault !== null) throw this.#fault
    const key = JSON.stringify(job)
    const answer = known.get(key)
    if (answer === undefined && !this.#asked.has(key)) void this.#ask(known, job, givenUp, key)
    return answer
  }

  async #ask<J extends FindingJob>(
    known: LRUCache<string, FindingAnswers[J['type']]>,
    job: J,
    givenUp: () => FindingAnswers[J['type']],
    key: string,
  ): Promise<void> {
    this.#asked.add(key)
    try {
      const answer = await this.#send({ job, world })
      known.set(key, answer as FindingAnswers[J['type']])
    } catch (error) {
      if (isCancelled(error)) return
      // Cache a fallback so that jobs that exceed the time or memory limit are not retried.
      if (isAppError(error)) known.set(key, givenUp())
      else this.#fault = error
    }
    this.#asked.delete(key)
    this.answered++
    const now = performance.now()
    if (this.#asked.size > 0 && now - this.#toldAt < tellEvery) return
    this.#toldAt = now
    this.#changed()
  }
}
