import { isAppError } from '#shared/errors/index.ts'
import type { ContextId, Resource } from '#shared/kube/index.ts'
import type { StoredRow } from './rowStore.ts'

/** Per-row values from outside the table that a view can be sorted by. */
export interface MetricWatch {
  /** Keyed by `namespace/name`. The map is immutable and is replaced on change. */
  values(): ReadonlyMap<string, number>
  close(): void
}

/**
 * Returns null if the column is not a metric.
 * @throws AppError `notOpen`
 */
export type WatchMetric = (
  context: ContextId,
  resource: Resource,
  namespaces: readonly string[],
  column: string,
  onChange: () => void,
) => MetricWatch | null

export interface SourceSpec {
  readonly context: ContextId
  readonly resource: Resource
  readonly namespaces: readonly string[]
}

/** Watches the metric that a view is sorted by, in all its contexts. */
export class ViewMetrics {
  readonly #watchMetric: WatchMetric
  readonly #sources: readonly SourceSpec[]
  readonly #onChange: () => void
  readonly #watches = new Map<ContextId, MetricWatch>()
  #column = ''

  constructor(watchMetric: WatchMetric, sources: readonly SourceSpec[], onChange: () => void) {
    this.#watchMetric = watchMetric
    this.#sources = sources
    this.#onChange = onChange
  }

  /** Starts watching the column in every context that is currently open. */
  watchColumn(column: string): void {
    if (column !== this.#column) this.close()
    this.#column = column
    for (const { context, resource, namespaces } of this.#sources) {
      if (this.#watches.has(context)) continue
      const watch = this.#tryWatch(context, resource, namespaces)
      if (watch !== null) this.#watches.set(context, watch)
    }
  }

  /** Returns a lookup frozen at the current values, or null if the column is not a metric. */
  createLookup(): ((row: StoredRow) => number | null) | null {
    if (this.#watches.size === 0) return null
    const values = new Map([...this.#watches].map(([context, watch]) => [context, watch.values()]))
    return ({ store, namespace, name }) => values.get(store.context)?.get(`${namespace}/${name}`) ?? null
  }

  close(): void {
    for (const watch of this.#watches.values()) watch.close()
    this.#watches.clear()
  }

  #tryWatch(context: ContextId, resource: Resource, namespaces: readonly string[]): MetricWatch | null {
    try {
      return this.#watchMetric(context, resource, namespaces, this.#column, this.#onChange)
    } catch (error) {
      if (isAppError(error)) return null
      throw error
    }
  }
}
