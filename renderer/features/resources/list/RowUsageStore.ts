import type { ComputeResource } from '#renderer/components/charts/format.ts'
import {
  buildSparklinePath,
  type LimitLabel,
  toUsageDisplay,
} from '#renderer/components/charts/usageDisplay.ts'
import type { CellMetric, RowMetrics } from '#renderer/components/table/index.ts'
import { engine, type OpenedStream } from '#renderer/platform/bridge/index.ts'
import type { MetricsState, ResourceUsage, Row, RowUsage, TableUsage } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'

/** The minimum interval between requests while scrolling. */
const throttleMs = 120
/** The maximum number of rows that the main process accepts per request. */
const maxRows = 400

export type UsageKind = 'pods' | 'nodes'

interface Subscription {
  readonly stream: OpenedStream<{ readonly rows: string[] }>
  metrics: MetricsState | null
  rows: Readonly<Record<string, RowUsage>>
  requestKey: string
}

interface CachedCells {
  readonly usage: RowUsage
  readonly cells: ReadonlyMap<string, CellMetric>
}

export interface UsageTarget {
  readonly contexts: readonly ContextId[]
  readonly kind: UsageKind
  readonly namespaces: readonly string[]
}

/** Maps each usage column to its unit. */
const units: Readonly<Record<string, ComputeResource>> = { CPU: 'cpu', Memory: 'memory' }

/** Provides CPU and memory usage for a list, requesting only the visible rows. */
export class RowUsageStore implements RowMetrics {
  readonly #subscriptions: ReadonlyMap<ContextId, Subscription>
  readonly #boundLabel: LimitLabel
  readonly #onMetrics: (metrics: readonly MetricsState[]) => void
  readonly #listeners = new Set<() => void>()
  readonly #cache = new Map<string, CachedCells>()
  #visibleRows: readonly Row[] = []
  #timer: ReturnType<typeof setTimeout> | undefined

  /** @param onMetrics called whenever a context's metrics state changes */
  constructor(target: UsageTarget, onMetrics: (metrics: readonly MetricsState[]) => void) {
    this.#boundLabel = target.kind === 'nodes' ? 'allocatable' : 'limit'
    this.#onMetrics = onMetrics
    this.#subscriptions = new Map(target.contexts.map(context => [context, this.#open(context, target)]))
  }

  get(row: Row, column: string): CellMetric | undefined {
    const usage = this.usageOf(row)
    const unit = units[column]
    if (usage === undefined || unit === undefined) return undefined
    const cached = this.#cache.get(row.key)
    if (cached?.usage === usage) return cached.cells.get(column)
    const cells = new Map(
      Object.entries(units).map(
        ([name, cellUnit]) => [name, toCell(cellUnit, usage[cellUnit], this.#boundLabel)] as const,
      ),
    )
    this.#cache.set(row.key, { usage, cells })
    return cells.get(column)
  }

  usageOf(row: Row): RowUsage | undefined {
    return this.#subscriptions.get(row.context)?.rows[keyOf(row)]
  }

  setVisibleRows(rows: readonly Row[]): void {
    const previous = new Set(this.#visibleRows.map(({ key }) => key))
    this.#visibleRows = rows
    // While the user pages quickly, wait for a pause: most rows would be gone before their metrics arrive.
    if (rows.filter(({ key }) => previous.has(key)).length < rows.length / 2) {
      clearTimeout(this.#timer)
      this.#timer = undefined
    }
    this.#timer ??= setTimeout(() => this.#requestVisibleRows(), throttleMs)
  }

  subscribe(listener: () => void): () => void {
    this.#listeners.add(listener)
    return () => this.#listeners.delete(listener)
  }

  setBackground(isBackground: boolean): void {
    for (const { stream } of this.#subscriptions.values()) stream.setBackground(isBackground)
  }

  close(): void {
    clearTimeout(this.#timer)
    this.#listeners.clear()
    for (const { stream } of this.#subscriptions.values()) stream.close()
  }

  #open(context: ContextId, { kind, namespaces }: UsageTarget): Subscription {
    const params = { context, kind, namespaces: [...namespaces], rows: [] }
    const stream = engine.openStream('usage.rows', params, {
      value: value => this.#onValue(context, value),
    })
    return { stream, metrics: null, rows: {}, requestKey: '' }
  }

  #requestVisibleRows(): void {
    this.#timer = undefined
    for (const [context, subscription] of this.#subscriptions) {
      if (subscription.metrics === null || subscription.metrics.sampledAt === 0) continue
      const rows = this.#visibleRows
        .filter(row => row.context === context)
        .map(keyOf)
        .slice(0, maxRows)
      const requestKey = rows.join()
      if (requestKey === subscription.requestKey) continue
      subscription.requestKey = requestKey
      subscription.stream.update({ rows })
    }
  }

  #onValue(context: ContextId, { metrics, isReset, rows }: TableUsage): void {
    const subscription = this.#subscriptions.get(context)
    if (subscription === undefined) return
    const previous = subscription.metrics
    subscription.metrics = metrics
    subscription.rows = isReset ? rows : { ...subscription.rows, ...rows }
    if (isReset) this.#cache.clear()
    if (JSON.stringify(previous) !== JSON.stringify(metrics)) {
      this.#onMetrics([...this.#subscriptions.values()].flatMap(entry => entry.metrics ?? []))
      this.setVisibleRows(this.#visibleRows)
    }
    for (const listener of [...this.#listeners]) listener()
  }
}

function toCell(
  unit: ComputeResource,
  { history, ...usage }: ResourceUsage & { readonly history: readonly (number | null)[] },
  boundLabel: LimitLabel,
): CellMetric {
  return { ...toUsageDisplay(unit, usage, boundLabel), path: buildSparklinePath(history) }
}

function keyOf({ namespace, name }: Row): string {
  return `${namespace}/${name}`
}
