import type { ApiClient } from '#main/cluster/api/index.ts'
import type { KindWatchOptions } from '#main/cluster/live/index.ts'
import type { Clock } from '#shared/async/index.ts'
import type { AppErrorBody } from '#shared/errors/index.ts'
import type { LoadStatus } from '#shared/ipc/index.ts'
import type { ResourceInfo } from '#shared/kube/index.ts'
import { pluralize } from '#shared/text/index.ts'
import { type GraphResource, internKind, type Kind } from './graphResource.ts'
import { getScannedKinds, KindScan, type ScanPurpose } from './scan.ts'

/** Up to this many custom kinds are watched without checking first whether they have objects. */
const maxUnscannedKinds = 30
const maxCustomKinds = 120
const maxCustomObjects = 10_000
const tooManyKindsError: AppErrorBody = {
  kind: 'invalid',
  reason: 'LimitExceeded',
  message: `At most ${maxCustomKinds} custom kinds with up to ${pluralize(maxCustomObjects, 'object')} each are loaded. Select a namespace on the map to see more.`,
}

interface ScanRequest {
  readonly namespace: string
  readonly purpose: ScanPurpose
  /** When the computation first read the scan. A scan that ends later has results that it did not see. */
  readonly isComplete: boolean
}

/** Finds the kinds that are worth a watch. Call `syncScans` after each computation. */
export class KindFinder {
  readonly #api: ApiClient
  readonly #clock: Clock
  readonly #onChange: () => void
  readonly #scans = new Map<string, KindScan>()
  readonly #requests = new Map<string, ScanRequest>()
  readonly #skippedKinds = new Map<string, AppErrorBody>()

  constructor({ api, onChange }: KindWatchOptions, clock: Clock) {
    this.#api = api
    this.#clock = clock
    this.#onChange = onChange
  }

  findOwnedKinds({ namespace, uid }: GraphResource, reportErrors: boolean): readonly Kind[] {
    const scan = this.#requireScan(namespace, 'owners')
    return getScannedKinds(this.#api, namespace, 'owners').flatMap(info => {
      const result = scan?.resultOf(info)
      if (result?.error && reportErrors) this.#skippedKinds.set(info.kind, result.error)
      return result?.ownerUids.has(uid) ? internKind(info) : []
    })
  }

  /** The custom kinds that may have objects. An empty namespace means the whole cluster. */
  findCustomKinds(namespace: string): readonly ResourceInfo[] {
    // An unavailable API group may hide kinds. Metrics APIs have no objects to watch.
    for (const { groupVersion, error } of this.#api.discovery.get().failures)
      if (!groupVersion.includes('metrics.')) this.#skippedKinds.set(groupVersion, error)
    const kinds = getScannedKinds(this.#api, namespace, 'instances')
    if (kinds.length <= maxUnscannedKinds) return kinds
    const scan = this.#requireScan(namespace, 'instances')
    const found: ResourceInfo[] = []
    for (const info of kinds) {
      const result = scan?.resultOf(info)
      // Skip kinds that are empty or still being scanned, but keep kinds added after the scan.
      if (result === undefined && !scan?.isComplete) continue
      if (result?.count === 0 && result.error === null) continue
      const isOverLimit = found.length >= maxCustomKinds || (result?.count ?? 0) > maxCustomObjects
      const error = result?.error ?? (isOverLimit ? tooManyKindsError : null)
      if (error === null) found.push(info)
      else this.#skippedKinds.set(info.kind, error)
    }
    return found
  }

  get isComplete(): boolean {
    return [...this.#requests.values()].every(({ isComplete }) => isComplete)
  }

  /** Starts the scans that the last computation required and stops the others. Returns the skipped kinds. */
  syncScans(): LoadStatus['unreadable'] {
    for (const [key, scan] of this.#scans)
      if (!this.#requests.has(key) && this.#scans.delete(key)) scan.release(this.#onChange)
    for (const [key, { namespace, purpose }] of this.#requests) {
      if (this.#scans.has(key)) continue
      this.#scans.set(key, KindScan.acquire(this.#api, namespace, purpose, this.#clock, this.#onChange))
      this.#onChange()
    }
    const skipped = [...this.#skippedKinds].map(([kind, error]) => ({ kind, error }))
    this.#requests.clear()
    this.#skippedKinds.clear()
    return skipped.length > 10
      ? skipped.slice(0, 1).map(({ error }) => ({ kind: pluralize(skipped.length, 'kind'), error }))
      : skipped
  }

  close(): void {
    this.#requests.clear()
    this.syncScans()
  }

  #requireScan(namespace: string, purpose: ScanPurpose): KindScan | undefined {
    const key = `${purpose}|${namespace}`
    const scan = this.#scans.get(key)
    if (!this.#requests.has(key))
      this.#requests.set(key, { namespace, purpose, isComplete: scan?.isComplete === true })
    return scan
  }
}
