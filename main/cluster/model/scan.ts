import { type ApiClient, getRequestBudget, listObjectPages } from '#main/cluster/api/index.ts'
import { type Clock, mapConcurrent, type Timer } from '#shared/async/index.ts'
import { type AppErrorBody, isAppError, isCanceled } from '#shared/errors/index.ts'
import { isBuiltInGroup } from '#shared/kinds/index.ts'
import { listAt, type ResourceInfo, resourceKey, textAt } from '#shared/kube/index.ts'

/** An `instances` scan counts the objects of custom kinds. An `owners` scan collects owner UIDs by kind. */
export type ScanPurpose = 'instances' | 'owners'

/** The result of listing one kind. */
export interface ScanResult {
  readonly count: number
  readonly ownerUids: ReadonlySet<string>
  readonly error: AppErrorBody | null
}

const concurrency = 4
const pageSizes: Readonly<Record<ScanPurpose, number>> = { instances: 1, owners: 500 }
const rescanAfterMs = 60_000
/** Kinds that only report on other objects. They are numerous and belong to no application. */
const excludedKindPattern =
  /^(Event|Endpoints|ComponentStatus|CiliumEndpoint|CiliumIdentity|PodMetrics|NodeMetrics|.*Report)$/

/** The kinds that a scan covers. An empty namespace means the whole cluster. */
export function getScannedKinds(
  api: ApiClient,
  namespace: string,
  purpose: ScanPurpose,
): readonly ResourceInfo[] {
  return api.discovery
    .get()
    .resources.filter(
      info =>
        info.preferred &&
        (purpose === 'owners' || !isBuiltInGroup(info.group)) &&
        (info.namespaced || namespace === '') &&
        info.verbs.includes('watch') &&
        !excludedKindPattern.test(info.kind),
    )
}

const scans = new WeakMap<ApiClient, Map<string, KindScan>>()

/**
 * Lists the metadata of many kinds, to find the few that need a watch. After the first pass, it refreshes one
 * kind at a time under the background rate limit. Views share one instance.
 */
export class KindScan {
  readonly #api: ApiClient
  readonly #namespace: string
  readonly #purpose: ScanPurpose
  readonly #clock: Clock
  readonly #listeners = new Set<() => void>()
  readonly #abortController = new AbortController()
  readonly #results = new Map<string, ScanResult>()
  #timer: Timer | null = null
  #completedAt: number | null = null

  private constructor(api: ApiClient, namespace: string, purpose: ScanPurpose, clock: Clock) {
    this.#api = api
    this.#namespace = namespace
    this.#purpose = purpose
    this.#clock = clock
    void this.#scanAll()
  }

  /** Returns a shared scan, starting it if needed. Call `release` with the same listener when done. */
  static acquire(
    api: ApiClient,
    namespace: string,
    purpose: ScanPurpose,
    clock: Clock,
    listener: () => void,
  ): KindScan {
    const clientScans = scans.get(api) ?? new Map<string, KindScan>()
    const key = `${purpose}|${namespace}`
    const scan = clientScans.get(key) ?? new KindScan(api, namespace, purpose, clock)
    scans.set(api, clientScans.set(key, scan))
    scan.#listeners.add(listener)
    if (scan.#completedAt !== null && clock.elapsed() - scan.#completedAt > rescanAfterMs)
      void scan.#scanAll()
    return scan
  }

  release(listener: () => void): void {
    if (!this.#listeners.delete(listener) || this.#listeners.size > 0) return
    scans.get(this.#api)?.delete(`${this.#purpose}|${this.#namespace}`)
    this.#abortController.abort()
    this.#timer?.cancel()
  }

  get isComplete(): boolean {
    return this.#completedAt !== null
  }

  /** Undefined for a kind that has not been read yet. */
  resultOf(info: ResourceInfo): ScanResult | undefined {
    return this.#results.get(resourceKey(info))
  }

  get #kinds(): readonly ResourceInfo[] {
    return getScannedKinds(this.#api, this.#namespace, this.#purpose)
  }

  async #scanAll(): Promise<void> {
    this.#timer?.cancel()
    this.#completedAt = null
    await mapConcurrent(this.#kinds, concurrency, info => this.#read(info))
    this.#completedAt = this.#clock.elapsed()
    this.#scheduleNext(0)
  }

  #scheduleNext(index: number): void {
    if (this.#abortController.signal.aborted || !this.isComplete) return
    for (const listener of this.#listeners) listener()
    this.#timer?.cancel()
    const scanNext = async (): Promise<void> => {
      const kinds = this.#kinds
      if (kinds[index] !== undefined) await this.#read(kinds[index])
      this.#scheduleNext(index + 1 < kinds.length ? index + 1 : 0)
    }
    const budget = getRequestBudget(this.#api.session, this.#clock)
    this.#timer = budget.after(index === 0 ? rescanAfterMs : 0, 1, () => void scanNext())
  }

  async #read(info: ResourceInfo): Promise<void> {
    if (this.#abortController.signal.aborted) return
    try {
      const pages = listObjectPages(this.#api, info, {
        namespace: this.#namespace,
        limit: pageSizes[this.#purpose],
        metadataOnly: true,
        purpose: `list ${info.resource}`,
        signal: this.#abortController.signal,
      })
      const ownerUids = new Set<string>(this.resultOf(info)?.ownerUids)
      let readCount = 0
      let remainingCount = 0
      for await (const { items, remaining } of pages) {
        const owners = items.flatMap(item => listAt(item, 'metadata', 'ownerReferences'))
        for (const owner of owners) ownerUids.add(textAt(owner, 'uid'))
        readCount += items.length
        remainingCount = remaining ?? 0
        // After the first pass, read only one page, to stay within the rate limit.
        if (this.#purpose !== 'owners' || this.isComplete) break
      }
      this.#results.set(resourceKey(info), { count: readCount + remainingCount, ownerUids, error: null })
    } catch (error) {
      if (isCanceled(error)) return
      if (!isAppError(error)) throw error
      // Keep an earlier successful result, so that a transient error does not stop this kind's watch.
      if (this.resultOf(info)?.error !== null)
        this.#results.set(resourceKey(info), { count: 0, ownerUids: new Set(), error: error.body })
    }
  }
}
