import type { ClusterSession } from '#main/cluster/session/index.ts'
import type { Clock, Timer } from '#shared/async/index.ts'
import { errorMessage, isAppError } from '#shared/errors/index.ts'
import { isEqual } from '#shared/kube/index.ts'
import type { AuthorizationAnswer, AuthorizationQuestion, Subject } from '#shared/rbac/request.ts'
import { budgetOf } from './budget.ts'
import { type OwnRules, readOwnRules, readSelf, reviewAccess } from './reviewRequests.ts'

const maxConcurrentReviews = 8
/** Reviews beyond this limit are skipped. */
const maxReviews = 500

/** Permissions cannot be watched, so reviews are repeated at this interval. */
export const renewedAfter = 60_000

/** `pending` lasts until the first response. `skipped` means a snapshot, or that the limit was reached. */
type ReviewOutcome<Value> =
  | { readonly state: 'pending' | 'skipped' }
  | { readonly state: 'failed'; readonly reason: string }
  | { readonly state: 'done'; readonly value: Value }

interface Review<Value> {
  readonly send: (signal: AbortSignal) => Promise<Value>
  /** Set for an access review. */
  readonly question?: AuthorizationQuestion
  /** Reviewing another user requires permission to create SubjectAccessReviews. */
  readonly isOfOther?: boolean
}

interface Entry extends Review<unknown> {
  outcome: ReviewOutcome<unknown>
  isSending: boolean
  isWanted: boolean
  /** On the monotonic clock. */
  at: number
}

interface ReviewsOptions {
  /** False for a snapshot. */
  readonly mayAsk: boolean
  readonly onChange: () => void
  /** Without a clock, reviews are not repeated. */
  readonly clock?: Clock
}

/**
 * Caches the reviews of one view or trace, and repeats them every minute while they are in use. Views read
 * outcomes and then call `settle`; traces call `request`. If a review of another user is forbidden, such
 * reviews pause for a minute.
 */
export class Reviews {
  readonly #session: ClusterSession
  readonly #options: ReviewsOptions
  readonly #entries = new Map<string, Entry>()
  /** The keys that were read since the last `settle` or `request`. */
  readonly #read = new Set<string>()
  readonly #closing = new AbortController()
  #waiting: Entry[] = []
  #running = 0
  #timer: Timer | null = null
  #refusal: { readonly at: number; readonly reason: string } | null = null

  constructor(session: ClusterSession, options: ReviewsOptions) {
    this.#session = session
    this.#options = options
  }

  self(): ReviewOutcome<Subject> {
    return this.#outcome('self', { send: signal => readSelf(this.#session, signal) })
  }

  ownRules(namespace: string): ReviewOutcome<OwnRules> {
    return this.#outcome(`rules ${namespace}`, {
      send: signal => readOwnRules(this.#session, namespace, signal),
    })
  }

  /** @param version a different value repeats the review immediately */
  access(question: AuthorizationQuestion, isOwn: boolean, version = ''): ReviewOutcome<AuthorizationAnswer> {
    return this.#outcome(keyOf(question) + version, {
      send: signal => reviewAccess(this.#session, question, isOwn, signal),
      question,
      isOfOther: !isOwn,
    })
  }

  /** Sends the reviews that were read since the last call, and evicts the others. */
  settle(): void {
    for (const key of this.#entries.keys()) if (!this.#read.has(key)) this.#entries.delete(key)
    const kept = new Set(this.#entries.values())
    this.#waiting = this.#waiting.filter(entry => kept.has(entry))
    this.#start()
  }

  /** Sends the missing access reviews. Other results stay cached but are no longer renewed. */
  want(questions: readonly AuthorizationQuestion[], self: Subject | null): void {
    if (this.#entries.size + questions.length > maxReviews) {
      // Makes room, so that a long batch of requests does not reach the limit.
      const wanted = new Set(questions.map(keyOf))
      for (const [key, { isSending }] of this.#entries)
        if (!isSending && !wanted.has(key)) this.#entries.delete(key)
    }
    for (const question of questions) this.access(question, isSameUser(self, question.subject))
    this.#start()
  }

  /** Whether the first review for a query is in flight. */
  isPending(question: AuthorizationQuestion): boolean {
    return this.#entries.get(keyOf(question))?.outcome.state === 'pending'
  }

  isAnswered(question: AuthorizationQuestion): boolean {
    return this.#entries.get(keyOf(question))?.outcome.state === 'done'
  }

  /** Returns the access reviews in request order. `result` is null unless the review succeeded. */
  answers(): readonly {
    readonly question: AuthorizationQuestion
    readonly answer: AuthorizationAnswer | null
  }[] {
    return [...this.#entries.values()].flatMap(({ question, outcome }) =>
      question === undefined
        ? []
        : { question, answer: outcome.state === 'done' ? (outcome.value as AuthorizationAnswer) : null },
    )
  }

  close(): void {
    this.#waiting = []
    this.#timer?.cancel()
    this.#closing.abort()
  }

  #outcome<Value>(key: string, review: Review<Value>): ReviewOutcome<Value> {
    let entry = this.#entries.get(key)
    if (entry === undefined) {
      if (!this.#options.mayAsk || this.#entries.size >= maxReviews) return { state: 'skipped' }
      if (this.#isPaused(review)) return { state: 'failed', reason: this.#refusal?.reason ?? '' }
      entry = { ...review, outcome: { state: 'pending' }, isSending: false, isWanted: true, at: 0 }
      this.#entries.set(key, entry)
      this.#enqueue(entry)
    } else if (this.#isOld(entry.at)) this.#enqueue(entry)
    this.#read.add(key)
    return entry.outcome as ReviewOutcome<Value>
  }

  #enqueue(entry: Entry): void {
    if (entry.isSending || this.#isPaused(entry)) return
    entry.isSending = true
    this.#waiting.push(entry)
  }

  #isOld(at: number): boolean {
    const { clock } = this.#options
    return clock !== undefined && clock.elapsed() - at >= renewedAfter
  }

  #isPaused({ isOfOther = false }: Review<unknown>): boolean {
    return isOfOther && this.#refusal !== null && !this.#isOld(this.#refusal.at)
  }

  #start(): void {
    for (const [key, entry] of this.#entries) entry.isWanted = this.#read.has(key)
    this.#read.clear()
    this.#sendWaiting()
  }

  #sendWaiting(): void {
    while (this.#running < maxConcurrentReviews) {
      const entry = this.#waiting.shift()
      if (entry === undefined) break
      this.#running++
      void this.#send(entry).then(isChanged => {
        this.#running--
        if (this.#closing.signal.aborted) return
        this.#sendWaiting()
        if (isChanged) this.#options.onChange()
      })
    }
    this.#scheduleRenewal()
  }

  /** One timer renews all needed reviews. */
  #scheduleRenewal(): void {
    const { clock } = this.#options
    if (clock === undefined || this.#timer !== null || this.#closing.signal.aborted) return
    const wanted = [...this.#entries.values()].filter(({ isWanted }) => isWanted).length
    if (wanted === 0) return
    this.#timer = budgetOf(this.#session, clock).after(renewedAfter, wanted, () => {
      this.#timer = null
      for (const entry of this.#entries.values())
        if (entry.isWanted && this.#isOld(entry.at)) this.#enqueue(entry)
      this.#sendWaiting()
    })
  }

  /** Resolves to true if the outcome changed. */
  async #send(entry: Entry): Promise<boolean> {
    const now = (): number => this.#options.clock?.elapsed() ?? 0
    let outcome: Entry['outcome']
    try {
      outcome = { state: 'done', value: await entry.send(this.#closing.signal) }
      if (entry.isOfOther) this.#refusal = null
    } catch (error) {
      outcome = { state: 'failed', reason: errorMessage(error) }
      if (entry.isOfOther && isAppError(error) && ['denied', 'gone'].includes(error.body.kind))
        this.#refusal = { at: now(), reason: outcome.reason }
    }
    entry.isSending = false
    entry.at = now()
    if (isEqual(entry.outcome, outcome)) return false
    entry.outcome = outcome
    return true
  }
}

function keyOf({ subject, ...rest }: AuthorizationQuestion): string {
  return JSON.stringify([rest, { ...subject, extra: [...(subject.extra ?? [])] }])
}

function isSameUser(self: Subject | null, { username, groups }: Subject): boolean {
  return (
    self?.username === username &&
    self.groups.length === groups.length &&
    self.groups.every(group => groups.includes(group))
  )
}
