import { KindWatch, type LiveViewOptions } from '#main/cluster/live/index.ts'
import type { Timer } from '#shared/async/index.ts'
import type { Contract, ParamsOf, RowUsage, StreamSource, TableUsage, UpdateOf } from '#shared/ipc/index.ts'
import type { MetricsFeed, MetricsSubscription } from './metricsFeed.ts'
import type { MetricsHistory } from './metricsStore.ts'
import { type CpuMemory, unsetCpuMemory } from './quantities.ts'
import { type NodeResources, nodeStoreFactory, type PodResources, podStoreFactory } from './resources.ts'

/** As many points as fit in a row's sparkline. */
const maxPoints = 24
/** Batches row requests while the user scrolls. */
const debounceMs = 40
const resendDelayMs = 500

export interface UsageStreamOptions extends LiveViewOptions {
  readonly feed: MetricsFeed
}

/** Streams usage for a table's visible rows. Requests and limits are watched once metrics are live. */
export class RowUsageStream implements StreamSource<UpdateOf<Contract['usage.rows']>, TableUsage> {
  readonly #options: UsageStreamOptions
  readonly #kind: 'pods' | 'nodes'
  readonly #namespaces: readonly string[]
  readonly #subscription: MetricsSubscription
  #podWatches: readonly KindWatch<PodResources>[] = []
  #nodeWatch: KindWatch<NodeResources> | null = null
  #visibleKeys: readonly string[]
  #sentKeys = new Set<string>()
  #needsFullUpdate = true
  #timer: Timer | null = null
  #isClosed = false

  constructor(params: ParamsOf<Contract['usage.rows']>, options: UsageStreamOptions) {
    this.#options = options
    this.#kind = params.kind
    this.#namespaces = params.namespaces
    this.#visibleKeys = params.rows
    const { feed } = options
    const targetNamespaces =
      params.kind === 'nodes' || params.namespaces.length === 0 ? [''] : params.namespaces
    const scopes = targetNamespaces.map(namespace => ({ kind: params.kind, namespace }))
    this.#subscription = feed.subscribe(scopes, () => this.#handleMetricsChange())
    this.#handleMetricsChange()
  }

  nextValue(): TableUsage | undefined {
    const isReset = this.#needsFullUpdate
    const unsentKeys = this.#visibleKeys.filter(key => isReset || !this.#sentKeys.has(key))
    if (!isReset && unsentKeys.length === 0) return undefined
    this.#needsFullUpdate = false
    this.#sentKeys = new Set(isReset ? unsentKeys : [...this.#sentKeys, ...unsentKeys])
    const rows: Record<string, RowUsage> = {}
    for (const key of unsentKeys) {
      const row = this.#buildRow(key)
      if (row !== null) rows[key] = row
    }
    return { metrics: this.#subscription.state(), isReset, rows }
  }

  update({ rows }: UpdateOf<Contract['usage.rows']>): void {
    this.#visibleKeys = rows
    this.#scheduleNotify()
  }

  close(): void {
    this.#isClosed = true
    this.#timer?.cancel()
    this.#subscription.close()
    for (const watch of [...this.#podWatches, this.#nodeWatch]) watch?.close()
  }

  #handleMetricsChange(): void {
    if (this.#isClosed) return
    if (this.#subscription.state().state === 'live') this.#startWatches()
    this.#needsFullUpdate = true
    this.#scheduleNotify()
  }

  #scheduleNotify(): void {
    this.#timer ??= this.#options.clock.after(debounceMs, () => {
      this.#timer = null
      this.#options.notify()
    })
  }

  #startWatches(): void {
    if (this.#podWatches.length > 0 || this.#nodeWatch !== null) return
    const { api, watches } = this.#options
    const onChange = (): void => this.#handleResourcesChange()
    const watchOptions = { api, watches, onChange }
    if (this.#kind === 'nodes') {
      const query = { group: '', kind: 'Node', storeFactory: nodeStoreFactory }
      this.#nodeWatch = new KindWatch(watchOptions, query)
      return
    }
    const query = { group: '', kind: 'Pod', storeFactory: podStoreFactory }
    this.#podWatches =
      this.#namespaces.length === 0
        ? [new KindWatch(watchOptions, query)]
        : this.#namespaces.map(namespace => new KindWatch(watchOptions, { ...query, namespace }))
  }

  /** Resends rows, because their requests and limits can arrive after their metrics. */
  #handleResourcesChange(): void {
    if (this.#timer !== null || this.#needsFullUpdate) return
    this.#timer = this.#options.clock.after(resendDelayMs, () => {
      this.#timer = null
      this.#needsFullUpdate = true
      this.#options.notify()
    })
  }

  #buildRow(key: string): RowUsage | null {
    const { feed } = this.#options
    const metrics = feed[this.#kind].histories.get(key)
    if (metrics === undefined) return null
    const { requests, limits } = this.#getResources(key)
    const { cpu, memory } = metrics.latest
    const history = downsample(metrics, feed)
    return {
      cpu: { used: cpu, requests: requests.cpu, limits: limits.cpu, history: history.cpu },
      memory: { used: memory, requests: requests.memory, limits: limits.memory, history: history.memory },
    }
  }

  #getResources(key: string): { readonly requests: CpuMemory; readonly limits: CpuMemory } {
    for (const store of this.#podWatches.flatMap(({ stores }) => stores)) {
      const resources = store.summaries.get(key)
      if (resources !== undefined)
        return { requests: resources.requests, limits: getEffectiveLimits(resources) }
    }
    for (const store of this.#nodeWatch?.stores ?? []) {
      const resources = store.summaries.get(key)
      if (resources !== undefined) return { requests: unsetCpuMemory, limits: resources.allocatable }
    }
    return { requests: unsetCpuMemory, limits: unsetCpuMemory }
  }
}

/** A Pod has no effective limit unless every container has one. */
function getEffectiveLimits({ limits, missing }: PodResources): CpuMemory {
  return {
    cpu: missing.includes('cpu limit') ? null : limits.cpu,
    memory: missing.includes('memory limit') ? null : limits.memory,
  }
}

/** Downsamples the last hour, keeping each bucket's maximum so that peaks stay visible. */
function downsample(metrics: MetricsHistory, feed: MetricsFeed): Record<'cpu' | 'memory', (number | null)[]> {
  const { from, times } = feed.timeline.recent()
  const bucketSize = Math.max(1, Math.ceil(times.length / maxPoints))
  const cpu: (number | null)[] = []
  const memory: (number | null)[] = []
  for (let start = (times.length % bucketSize) - bucketSize; start < times.length; start += bucketSize) {
    if (start + bucketSize <= 0) continue
    let peak: CpuMemory = unsetCpuMemory
    for (let index = Math.max(0, start); index < Math.min(start + bucketSize, times.length); index++) {
      const sample = metrics.at(from + index)
      peak = { cpu: maxNullable(peak.cpu, sample.cpu), memory: maxNullable(peak.memory, sample.memory) }
    }
    cpu.push(peak.cpu === null ? null : Math.round(peak.cpu * 10) / 10)
    memory.push(peak.memory)
  }
  return { cpu, memory }
}

function maxNullable(a: number | null, b: number | null): number | null {
  return a === null || b === null ? (a ?? b) : Math.max(a, b)
}
