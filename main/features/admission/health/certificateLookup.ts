import type { ApiClient } from '#main/cluster/api/index.ts'
import type { ServingCertificate } from '#shared/admission/health/types.ts'
import type { WebhookEntry } from '#shared/admission/inventory/webhookInventory.ts'
import type { Clock } from '#shared/async/index.ts'
import type { CheckInput } from '#shared/policy/findings/checkInput.ts'

export type WebhookService = NonNullable<WebhookEntry['path']['service']>

const cacheTtlMs = 600_000
/** Clusters rarely have more webhook Services than this. */
const maxServices = 100

export const unknownResult = (reason: string): ServingCertificate => ({ state: 'unknown', reason })

/** Looks up the serving certificates of webhooks in the background, and caches one result for each Service. */
export abstract class CertificateLookup<Result> {
  readonly #clock: Clock
  readonly #onChange: () => void
  /** Includes the running lookups. */
  readonly #queue = new Map<string, () => Promise<Result>>()
  readonly #running = new Set<string>()
  readonly #abortController = new AbortController()
  protected readonly api: ApiClient
  protected readonly signal = this.#abortController.signal
  protected readonly cache = new Map<string, { readonly fetchedAt: number; readonly result: Result }>()
  protected abstract readonly maxConcurrency: number
  /** Why a certificate is unknown while its lookup is pending, and if the webhook uses a URL. */
  protected abstract readonly reasons: { readonly pending: string; readonly url: string }

  constructor(api: ApiClient, clock: Clock, onChange: () => void) {
    this.api = api
    this.#clock = clock
    this.#onChange = onChange
  }

  protected abstract keyOf(service: WebhookService): string
  protected abstract load(entry: WebhookEntry, input: CheckInput): Promise<Result>
  protected abstract evaluate(result: Result, entry: WebhookEntry): ServingCertificate

  /** Starts a lookup for each Service whose result is missing or expired. */
  update(input: CheckInput): void {
    for (const entry of input.webhooks.webhooks) {
      const key = this.#getKey(entry)
      if (key === '' || this.#queue.has(key)) continue
      const cached = this.cache.get(key)
      if (cached !== undefined && this.#clock.now() - cached.fetchedAt < cacheTtlMs) continue
      if (cached === undefined && this.cache.size + this.#queue.size >= maxServices) continue
      this.#queue.set(key, () => this.load(entry, input))
    }
    this.#drainQueue()
  }

  get pendingCount(): number {
    return this.#queue.size
  }

  get(entry: WebhookEntry): ServingCertificate {
    if (entry.path.service === null) return unknownResult(this.reasons.url)
    const key = this.#getKey(entry)
    if (key === '') return unknownResult('No Pods were found for the Service.')
    const cached = this.cache.get(key)
    if (cached !== undefined) return this.evaluate(cached.result, entry)
    if (this.#queue.has(key)) return unknownResult(this.reasons.pending)
    return unknownResult(
      'The serving certificate was not checked because there are too many webhook Services to check.',
    )
  }

  close(): void {
    this.#abortController.abort()
  }

  /** Empty if the webhook has no Service with Pods. */
  #getKey({ path: { service } }: WebhookEntry): string {
    return service?.state === 'exists' && service.pods.length > 0 ? this.keyOf(service) : ''
  }

  #drainQueue(): void {
    for (const [key, load] of this.#queue) {
      if (this.#running.size >= this.maxConcurrency) return
      if (!this.#running.has(key)) void this.#loadAndCache(key, load)
    }
  }

  async #loadAndCache(key: string, load: () => Promise<Result>): Promise<void> {
    this.#running.add(key)
    const result = await load()
    this.#running.delete(key)
    this.#queue.delete(key)
    if (this.signal.aborted) return
    this.cache.set(key, { fetchedAt: this.#clock.now(), result })
    this.#onChange()
    this.#drainQueue()
  }
}
