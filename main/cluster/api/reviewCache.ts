import type { ClusterSession } from '#main/cluster/session/index.ts'
import type { Clock, Timer } from '#shared/async/index.ts'
import { errorMessage, isAppError } from '#shared/errors/index.ts'
import { isEqual } from '#shared/kube/index.ts'
import type { AuthorizationQuery, AuthorizationResult, Subject } from '#shared/rbac/request.ts'
import { getRequestBudget } from './budget.ts'
import { type OwnRules, readCurrentUser, readOwnRules, reviewAccess } from './reviewRequests.ts'

const maxConcurrentReviews = 8
/** Reviews beyond this limit are skipped. */
const maxReviews = 500

/** Permissions cannot be watched, so reviews are repeated at this interval. */
export const reviewTtlMs = 60_000

/** `skipped` means that the context is a snapshot or that `maxReviews` was reached. */
type ReviewOutcome<Value> =
  | { readonly state: 'pending' | 'skipped' }
  | { readonly state: 'failed'; readonly reason: string }
  | { readonly state: 'done'; readonly value: Value }

interface Review<Value> {
  readonly send: (signal: AbortSignal) => Promise<Value>
  /** Set for an access review. */
  readonly query?: AuthorizationQuery
  /** Reviewing another user requires permission to create SubjectAccessReviews. */
  readonly isForOtherUser?: boolean
}

interface Entry extends Review<unknown> {
  outcome: ReviewOutcome<unknown>
  isSending: boolean
  isInUse: boolean
  /** Monotonic timestamp in milliseconds. */
  completedAt: number
}

interface ReviewCacheOptions {
  /** False for snapshots, which have no server to query. */
  readonly isEnabled: boolean
  readonly onChange: () => void
  /** Without a clock, reviews are not repeated. */
  readonly clock?: Clock
}

/**
 * Caches access reviews and repeats those in use every minute. Callers either read outcomes and then call
 * `flush` to send the missing reviews, or pass a batch to `request`. If the server forbids reviewing another
 * user, such reviews pause for a minute.
 */
export class ReviewCache {
  readonly #session: ClusterSession
  readonly #options: ReviewCacheOptions
  readonly #entries = new Map<string, Entry>()
  /** Keys of the entries read since the last `flush` or `request`. */
  readonly #readKeys = new Set<string>()
  readonly #abortController = new AbortController()
  #queue: Entry[] = []
  #inFlightCount = 0
  #timer: Timer | null = null
  #lastDenial: { readonly deniedAt: number; readonly reason: string } | null = null

  constructor(session: ClusterSession, options: ReviewCacheOptions) {
    this.#session = session
    this.#options = options
  }

  currentUser(): ReviewOutcome<Subject> {
    return this.#getOrEnqueue('self', { send: signal => readCurrentUser(this.#session, signal) })
  }

  ownRules(namespace: string): ReviewOutcome<OwnRules> {
    return this.#getOrEnqueue(`rules ${namespace}`, {
      send: signal => readOwnRules(this.#session, namespace, signal),
    })
  }

  /** @param version part of the cache key; change it to force a new review */
  access(query: AuthorizationQuery, isSelf: boolean, version = ''): ReviewOutcome<AuthorizationResult> {
    return this.#getOrEnqueue(keyOf(query) + version, {
      send: signal => reviewAccess(this.#session, query, isSelf, signal),
      query,
      isForOtherUser: !isSelf,
    })
  }

  /** Sends the reviews that were read since the last call, and evicts the others. */
  flush(): void {
    for (const key of this.#entries.keys()) if (!this.#readKeys.has(key)) this.#entries.delete(key)
    const remaining = new Set(this.#entries.values())
    this.#queue = this.#queue.filter(entry => remaining.has(entry))
    this.#markUsedAndSend()
  }

  /** Sends the missing access reviews. Other results stay cached but are no longer renewed. */
  request(queries: readonly AuthorizationQuery[], currentUser: Subject | null): void {
    if (this.#entries.size + queries.length > maxReviews) {
      // Evict unrelated entries so that a long batch does not reach the limit.
      const requestedKeys = new Set(queries.map(keyOf))
      for (const [key, { isSending }] of this.#entries)
        if (!isSending && !requestedKeys.has(key)) this.#entries.delete(key)
    }
    for (const query of queries) this.access(query, isSameUser(currentUser, query.subject))
    this.#markUsedAndSend()
  }

  /** Whether the first review for a query is queued or in flight. */
  isPending(query: AuthorizationQuery): boolean {
    return this.#entries.get(keyOf(query))?.outcome.state === 'pending'
  }

  isDone(query: AuthorizationQuery): boolean {
    return this.#entries.get(keyOf(query))?.outcome.state === 'done'
  }

  /** Returns the access reviews in request order. `result` is null unless the review succeeded. */
  results(): readonly {
    readonly query: AuthorizationQuery
    readonly result: AuthorizationResult | null
  }[] {
    return [...this.#entries.values()].flatMap(({ query, outcome }) =>
      query === undefined
        ? []
        : { query, result: outcome.state === 'done' ? (outcome.value as AuthorizationResult) : null },
    )
  }

  close(): void {
    this.#queue = []
    this.#timer?.cancel()
    this.#abortController.abort()
  }

  #getOrEnqueue<Value>(key: string, review: Review<Value>): ReviewOutcome<Value> {
    let entry = this.#entries.get(key)
    if (entry === undefined) {
      if (!this.#options.isEnabled || this.#entries.size >= maxReviews) return { state: 'skipped' }
      if (this.#isPaused(review)) return { state: 'failed', reason: this.#lastDenial?.reason ?? '' }
      entry = { ...review, outcome: { state: 'pending' }, isSending: false, isInUse: true, completedAt: 0 }
      this.#entries.set(key, entry)
      this.#enqueue(entry)
    } else if (this.#isExpired(entry.completedAt)) this.#enqueue(entry)
    this.#readKeys.add(key)
    return entry.outcome as ReviewOutcome<Value>
  }

  #enqueue(entry: Entry): void {
    if (entry.isSending || this.#isPaused(entry)) return
    entry.isSending = true
    this.#queue.push(entry)
  }

  #isExpired(time: number): boolean {
    const { clock } = this.#options
    return clock !== undefined && clock.elapsed() - time >= reviewTtlMs
  }

  #isPaused({ isForOtherUser = false }: Review<unknown>): boolean {
    return isForOtherUser && this.#lastDenial !== null && !this.#isExpired(this.#lastDenial.deniedAt)
  }

  #markUsedAndSend(): void {
    for (const [key, entry] of this.#entries) entry.isInUse = this.#readKeys.has(key)
    this.#readKeys.clear()
    this.#drainQueue()
  }

  #drainQueue(): void {
    while (this.#inFlightCount < maxConcurrentReviews) {
      const entry = this.#queue.shift()
      if (entry === undefined) break
      this.#inFlightCount++
      void this.#send(entry).then(isChanged => {
        this.#inFlightCount--
        if (this.#abortController.signal.aborted) return
        this.#drainQueue()
        if (isChanged) this.#options.onChange()
      })
    }
    this.#scheduleRenewal()
  }

  /** One timer renews all reviews that are in use. */
  #scheduleRenewal(): void {
    const { clock } = this.#options
    if (clock === undefined || this.#timer !== null || this.#abortController.signal.aborted) return
    const activeCount = [...this.#entries.values()].filter(({ isInUse }) => isInUse).length
    if (activeCount === 0) return
    this.#timer = getRequestBudget(this.#session, clock).after(reviewTtlMs, activeCount, () => {
      this.#timer = null
      for (const entry of this.#entries.values())
        if (entry.isInUse && this.#isExpired(entry.completedAt)) this.#enqueue(entry)
      this.#drainQueue()
    })
  }

  /** Resolves to true if the outcome changed. */
  async #send(entry: Entry): Promise<boolean> {
    const now = (): number => this.#options.clock?.elapsed() ?? 0
    let outcome: Entry['outcome']
    try {
      outcome = { state: 'done', value: await entry.send(this.#abortController.signal) }
      if (entry.isForOtherUser) this.#lastDenial = null
    } catch (error) {
      outcome = { state: 'failed', reason: errorMessage(error) }
      if (entry.isForOtherUser && isAppError(error) && ['denied', 'gone'].includes(error.body.kind))
        this.#lastDenial = { deniedAt: now(), reason: outcome.reason }
    }
    entry.isSending = false
    entry.completedAt = now()
    if (isEqual(entry.outcome, outcome)) return false
    entry.outcome = outcome
    return true
  }
}

function keyOf({ subject, ...rest }: AuthorizationQuery): string {
  return JSON.stringify([rest, { ...subject, extra: [...(subject.extra ?? [])] }])
}

function isSameUser(currentUser: Subject | null, { username, groups }: Subject): boolean {
  return (
    currentUser?.username === username &&
    currentUser.groups.length === groups.length &&
    currentUser.groups.every(group => groups.includes(group))
  )
}
