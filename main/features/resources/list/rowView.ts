import type { TimeSlicer } from '#main/cluster/watch/index.ts'
import { SlidingCount } from '#main/platform/diagnostics/slidingCount.ts'
import type { Timer } from '#shared/async/index.ts'
import type { Column, Row, SourceStatus } from '#shared/ipc/index.ts'
import { type ContextId, resourceKey } from '#shared/kube/index.ts'
import { ViewColumns } from './columns.ts'
import { parseFilter } from './filter.ts'
import type { RowStore, StoredRow } from './rowStore.ts'
import { SortedRows } from './sortedRows.ts'
import { createRowComparator, type Sort } from './sorting.ts'
import { type SourceListener, type TableDependencies, ViewSource } from './source.ts'
import { type SourceSpec, ViewMetrics, type WatchMetric } from './viewMetrics.ts'

const rateWindowSeconds = 5

export interface ViewSpec {
  readonly sources: readonly SourceSpec[]
  readonly labelSelector: string
  readonly fieldSelector: string
  readonly filter: string
  readonly sort: Sort
}

export interface ViewOptions {
  readonly deps: TableDependencies
  readonly slicer: TimeSlicer
  /** Returns a context's display name. */
  readonly contextName: (context: ContextId) => string
  readonly contextLabel?: ((context: ContextId) => string) | undefined
  /** Supplies numeric columns that are not part of the server's rows. */
  readonly watchMetric?: WatchMetric | undefined
  /** Called on every possible change, without throttling. */
  readonly onChange: () => void
  /** Called instead of `onChange` when a source's status changes. */
  readonly onStatusChange?: () => void
}

/** The filtered and sorted rows of one or more sources, updated incrementally. */
export class RowView implements SourceListener {
  readonly #spec: ViewSpec
  readonly #options: ViewOptions
  readonly #sources: readonly ViewSource[]
  readonly #stores = new Set<RowStore>()
  readonly #recentChanges = new SlidingCount({ bucketMs: 1000, bucketCount: rateWindowSeconds })
  readonly #metrics: ViewMetrics
  #filter: string
  #sort: Sort
  #sorted: SortedRows
  /** Replaces `#sorted` once it is filled. */
  #nextSorted: SortedRows | null = null
  #columns: ViewColumns | null = null
  #rateTimer: Timer | null = null

  constructor(spec: ViewSpec, options: ViewOptions) {
    this.#spec = spec
    this.#options = options
    this.#filter = spec.filter
    this.#sort = spec.sort
    this.#metrics = new ViewMetrics(options.watchMetric ?? (() => null), spec.sources, () => this.#reorder())
    this.#metrics.watchColumn(spec.sort.column)
    this.#sorted = this.#createSortedRows()
    this.#sources = getWatchTargets(spec).map(
      ({ context, target }) => new ViewSource(options.deps, context, target, this),
    )
    for (const source of this.#sources) source.open()
  }

  /** True while a new filter or sort is being applied. */
  get isSorting(): boolean {
    return this.#nextSorted !== null
  }

  /** True once every source has loaded or failed and the rows are sorted. */
  get isSettled(): boolean {
    const isComplete = this.statuses.every(
      ({ status }) => status.phase !== 'waiting' && status.phase !== 'loading',
    )
    return isComplete && !this.isSorting && this.#sorted.isFilled
  }

  /** Like `isSettled`, but ignores sources that are waiting for a connection, unless all are. */
  get isPartlySettled(): boolean {
    const phases = this.statuses.map(({ status }) => status.phase).filter(phase => phase !== 'waiting')
    const isComplete = phases.length > 0 && phases.every(phase => phase !== 'loading')
    return isComplete && !this.isSorting && this.#sorted.isFilled
  }

  get matchCount(): number {
    return this.#sorted.size
  }

  get total(): number {
    let total = 0
    for (const store of this.#stores) total += store.size
    return total
  }

  get statuses(): readonly SourceStatus[] {
    return this.#sources.flatMap(source => source.statuses)
  }

  /** Rounds up, so a single change in the window gives a rate of 1. */
  get changesPerSecond(): number {
    const now = this.#options.deps.clock.elapsed()
    // Count only the elapsed part of the current second.
    return Math.ceil(this.#recentChanges.total(now) / (rateWindowSeconds - 1 + (now % 1000) / 1000))
  }

  get columns(): readonly Column[] {
    return this.#viewColumns.columns
  }

  rows(start: number, count: number): readonly StoredRow[] {
    return this.#sorted.rows.slice(start, count)
  }

  toRow(row: StoredRow): Row {
    return this.#viewColumns.toRow(row)
  }

  update(filter: string | undefined, sort: Sort | undefined): void {
    const isUnchanged =
      (filter ?? this.#filter) === this.#filter &&
      (sort === undefined || (sort.column === this.#sort.column && sort.descending === this.#sort.descending))
    this.#filter = filter ?? this.#filter
    this.#sort = sort ?? this.#sort
    this.#metrics.watchColumn(this.#sort.column)
    if (!isUnchanged) this.#reorder()
  }

  close(): void {
    this.#nextSorted?.cancel()
    this.#rateTimer?.cancel()
    this.#metrics.close()
    for (const source of this.#sources) source.close()
  }

  onPut(row: StoredRow, previous: StoredRow | undefined): void {
    this.#sorted.put(row, previous)
    this.#nextSorted?.put(row, previous)
    if (row.changedAt > 0) this.#recordChange()
    this.#options.onChange()
  }

  onRemove(row: StoredRow): void {
    this.#sorted.remove(row)
    this.#nextSorted?.remove(row)
    this.#recordChange()
    this.#options.onChange()
  }

  onStoreOpen(store: RowStore): void {
    this.#stores.add(store)
    this.#metrics.watchColumn(this.#sort.column)
    this.onColumnsChange()
  }

  onStoreClose(store: RowStore): void {
    this.#stores.delete(store)
    this.onColumnsChange()
  }

  /** Rebuilds the rows immediately, because their order may depend on a removed column. */
  onColumnsChange(): void {
    this.#columns = null
    this.#nextSorted?.cancel()
    this.#nextSorted = null
    this.#sorted.cancel()
    this.#sorted = this.#createSortedRows()
    const fillResult = this.#fill(this.#sorted)
    if (fillResult !== true) void fillResult.then(() => this.#options.onChange())
    this.#options.onChange()
  }

  onStatusChange(): void {
    const { onStatusChange = this.#options.onChange } = this.#options
    onStatusChange()
  }

  get #viewColumns(): ViewColumns {
    const contexts = new Set(this.#spec.sources.map(({ context }) => context))
    this.#columns ??= new ViewColumns([...this.#stores], {
      showContext: contexts.size > 1,
      showNamespace: this.#isNamespaced(),
      getContextName: this.#options.contextName,
    })
    return this.#columns
  }

  #isNamespaced(): boolean {
    return this.#spec.sources.some(({ context, resource, namespaces }) => {
      if (namespaces.length > 0) return true
      for (const store of this.#stores)
        if (store.context === context && resourceKey(store.resource) === resourceKey(resource))
          return store.isNamespaced
      return false
    })
  }

  #createSortedRows(): SortedRows {
    return new SortedRows(
      parseFilter(this.#filter, this.#options.contextName, this.#options.contextLabel),
      createRowComparator(this.#sort, this.#metrics.createLookup()),
    )
  }

  #fill(sorted: SortedRows): true | Promise<boolean> {
    const sources = [...this.#stores].map(store => ({ [Symbol.iterator]: () => store.rows() }))
    return sorted.fill(sources, this.total, this.#options.slicer)
  }

  /** Filters and sorts the rows in the background, then swaps in the result. */
  #reorder(): void {
    this.#nextSorted?.cancel()
    const next = this.#createSortedRows()
    this.#nextSorted = next
    const fillResult = this.#fill(next)
    if (fillResult === true) this.#swapSortedRows(next)
    else void fillResult.then(isDone => isDone && this.#swapSortedRows(next))
  }

  #swapSortedRows(next: SortedRows): void {
    if (this.#nextSorted !== next) return
    this.#sorted.cancel()
    this.#sorted = next
    this.#nextSorted = null
    this.#options.onChange()
  }

  #recordChange(): void {
    const { clock } = this.#options.deps
    this.#recentChanges.add(1, clock.elapsed())
    if (this.#rateTimer === null) this.#scheduleRateUpdate()
  }

  /** Keeps notifying while the rate decays to zero. */
  #scheduleRateUpdate(): void {
    this.#rateTimer = this.#options.deps.clock.after(1000, () => {
      this.#rateTimer = null
      this.#options.onChange()
      if (this.changesPerSecond > 0) this.#scheduleRateUpdate()
    })
  }
}

/** Returns one target per context and namespace, skipping those covered by a cluster-wide source. */
function getWatchTargets(spec: ViewSpec) {
  const { labelSelector, fieldSelector } = spec
  const keyOf = ({ context, resource }: ViewSpec['sources'][number]): string =>
    JSON.stringify([context, resourceKey(resource)])
  const clusterWideKeys = new Set(spec.sources.filter(source => source.namespaces.length === 0).map(keyOf))
  const seen = new Set<string>()
  return spec.sources.flatMap(source => {
    const { context, resource, namespaces } = source
    return (namespaces.length === 0 ? [''] : namespaces).flatMap(namespace => {
      const key = JSON.stringify([keyOf(source), namespace])
      if (seen.has(key) || (namespace !== '' && clusterWideKeys.has(keyOf(source)))) return []
      seen.add(key)
      return [{ context, target: { resource, namespace, labelSelector, fieldSelector } }]
    })
  })
}
