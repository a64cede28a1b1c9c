import { isAppError } from '#shared/errors/index.ts'
import type { ContextId, Resource } from '#shared/kube/index.ts'
import type { StoredRow } from './rowStore.ts'

/** Per-row values from outside the table that a view can be sorted by. */
export interface FollowedNumbers {
  /** Keyed by `namespace/name`. The map is immutable and is replaced on change. */
  values(): ReadonlyMap<string, number>
  close(): void
}

/**
 * Returns null if the column is not a metric.
 * @throws AppError `notOpen`
 */
export type FollowNumbers = (
  context: ContextId,
  resource: Resource,
  namespaces: readonly string[],
  column: string,
  changed: () => void,
) => FollowedNumbers | null

interface NumberedSource {
  readonly context: ContextId
  readonly resource: Resource
  readonly namespaces: readonly string[]
}

/** Watches the metric that a view is sorted by, in all its contexts. */
export class ViewNumbers {
  readonly #follow: FollowNumbers
  readonly #sources: readonly NumberedSource[]
  readonly #changed: () => void
  readonly #followed = new Map<ContextId, FollowedNumbers>()
  #column = ''

  constructor(follow: FollowNumbers, sources: readonly NumberedSource[], changed: () => void) {
    this.#follow = follow
    this.#sources = sources
    this.#changed = changed
  }

  /** Starts watching the column in every context that is currently open. */
  look(column: string): void {
    if (column !== this.#column) this.close()
    this.#column = column
    for (const { context, resource, namespaces } of this.#sources) {
      if (this.#followed.has(context)) continue
      const followed = this.#tried(context, resource, namespaces)
      if (followed !== null) this.#followed.set(context, followed)
    }
  }

  /** Returns a lookup frozen at the current values, or null if the column is not a metric. */
  ofRows(): ((row: StoredRow) => number | null) | null {
    if (this.#followed.size === 0) return null
    const values = new Map([...this.#followed].map(([context, followed]) => [context, followed.values()]))
    return ({ store, namespace, name }) => values.get(store.context)?.get(`${namespace}/${name}`) ?? null
  }

  close(): void {
    for (const followed of this.#followed.values()) followed.close()
    this.#followed.clear()
  }

  #tried(context: ContextId, resource: Resource, namespaces: readonly string[]): FollowedNumbers | null {
    try {
      return this.#follow(context, resource, namespaces, this.#column, this.#changed)
    } catch (error) {
      if (isAppError(error)) return null
      throw error
    }
  }
}
