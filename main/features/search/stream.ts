import type { ApiClient, Contexts } from '#main/cluster/api/index.ts'
import type { Clock, Timer, Unsubscribe } from '#shared/async/index.ts'
import type { Contract, ParamsOf, SearchResults, SkippedResource, StreamSource } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import type { ContextIndex } from './contextIndex.ts'
import type { IndexCache, IndexLease } from './indexCache.ts'
import { bestPossibleRank } from './kinds.ts'
import { parseQuery } from './query.ts'
import { rankMatches } from './rank.ts'

interface SearchStreamOptions {
  readonly contexts: Pick<Contexts, 'sessions' | 'get'>
  readonly clock: Clock
  readonly cache: IndexCache
  readonly params: ParamsOf<Contract['search.objects']>
  readonly notify: () => void
}

interface ContextSource {
  readonly api: ApiClient
  readonly unsubscribe: Unsubscribe
  /** Null until the context is connected and its kinds are known. */
  lease: IndexLease | null
}

/** The minimum interval between result updates while resources are loading. */
const throttleMs = 60

/** One search session, such as an open palette. It reads only contexts that are already open. */
export class SearchStream implements StreamSource<string, SearchResults> {
  readonly #options: SearchStreamOptions
  readonly #sources = new Map<ContextId, ContextSource>()
  readonly #unsubscribe: Unsubscribe
  #text: string
  #timer: Timer | null = null
  #isRunning = false
  #isDirty = false
  #isClosed = false
  #unsentResults: SearchResults | undefined

  constructor(options: SearchStreamOptions) {
    this.#options = options
    this.#text = options.params.text
    this.#unsubscribe = options.contexts.sessions.subscribe(this.#schedule)
    void this.#run()
  }

  nextValue(): SearchResults | undefined {
    const results = this.#unsentResults
    this.#unsentResults = undefined
    return results
  }

  update(text: string): void {
    this.#text = text
    void this.#run()
  }

  close(): void {
    this.#isClosed = true
    this.#timer?.cancel()
    this.#unsubscribe()
    for (const context of this.#sources.keys()) this.#remove(context)
  }

  readonly #schedule = (): void => {
    this.#timer ??= this.#options.clock.after(throttleMs, () => void this.#run())
  }

  async #run(): Promise<void> {
    this.#timer?.cancel()
    this.#timer = null
    this.#isDirty = true
    if (this.#isRunning) return
    this.#isRunning = true
    while (this.#isDirty && !this.#isClosed) {
      this.#isDirty = false
      const results = await this.#search(this.#text)
      if (results.text !== this.#text || this.#isClosed) continue
      this.#unsentResults = results
      this.#options.notify()
    }
    this.#isRunning = false
  }

  async #search(text: string): Promise<SearchResults> {
    const query = parseQuery(text)
    if (query.keywords.length + query.selector.length === 0)
      return { text, error: query.error, hits: [], total: 0, pending: 0, isTopHitFinal: true, skipped: [] }
    const indexes: ContextIndex[] = []
    const pendingRanks: number[] = []
    const skipped: SkippedResource[] = []
    for (const { api, lease } of this.#syncSources()) {
      const error = lease === null ? connectionError(api) : undefined
      if (error !== undefined)
        skipped.push({ context: api.context, resource: '*', code: 'failed', reason: error })
      else if (lease === null) pendingRanks.push(0)
      else {
        indexes.push(lease.index)
        pendingRanks.push(...lease.index.pending.map(bestPossibleRank))
        skipped.push(...lease.index.skipped)
      }
    }
    const sources = indexes.map(({ api, groups }) => ({ context: api.context, groups }))
    const { hits, total, exactKindRank } = await rankMatches(sources, query, this.#options.params.limit)
    const isTopHitFinal = pendingRanks.every(rank => rank > exactKindRank)
    return { text, error: '', hits, total, pending: pendingRanks.length, isTopHitFinal, skipped }
  }

  /** Tracks contexts as they open, connect and close. Returns the preferred context first. */
  #syncSources(): readonly ContextSource[] {
    const { contexts, cache, params } = this.#options
    const apis = contexts.sessions
      .get()
      .filter(
        ({ phase, context }) => phase !== 'closed' && (params.kind === null || context === params.context),
      )
      .map(({ context }) => contexts.get(context))
      .sort((a, b) => Number(b.context === params.context) - Number(a.context === params.context))
    for (const [context, { api }] of this.#sources) if (!apis.includes(api)) this.#remove(context)
    return apis.map(api => {
      const source = this.#sources.get(api.context) ?? {
        api,
        unsubscribe: api.discovery.subscribe(this.#schedule),
        lease: null,
      }
      this.#sources.set(api.context, source)
      const { readAt, resources } = api.discovery.get()
      if (api.session.state.get().phase === 'ready' && (readAt > 0 || resources.length > 0))
        source.lease ??= cache.acquire(api, params, this.#schedule)
      return source
    })
  }

  #remove(context: ContextId): void {
    const source = this.#sources.get(context)
    source?.unsubscribe()
    source?.lease?.release()
    this.#sources.delete(context)
  }
}

/** Why a context cannot be searched. Undefined while it is still connecting. */
function connectionError(api: ApiClient): string | undefined {
  const { phase, reason } = api.session.state.get()
  if (phase === 'ready') return api.discovery.get().failures[0]?.error.message
  return reason?.message ?? (phase === 'connecting' ? undefined : 'The context is not connected.')
}
