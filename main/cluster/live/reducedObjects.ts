import type { KubeObject, ObjectListState } from '#shared/kube/index.ts'
import { type KindQuery, KindWatch, type KindWatchOptions } from './kindWatch.ts'
import type { Sources } from './sources.ts'

/** Watches a kind, and keeps only some fields of each object. */
export class ReducedObjectWatch extends KindWatch<KubeObject> {
  readonly #query: KindQuery<KubeObject>

  constructor(options: KindWatchOptions, query: KindQuery<KubeObject>) {
    super(options, query)
    this.#query = query
  }

  /** Wraps `sources` so that queries for the kind without a field selector are served from this watch. */
  wrapSources(sources: Sources): Sources {
    return {
      ...sources,
      readKind: (group, kind, options) =>
        group === this.#query.group && kind === this.#query.kind && !options?.fieldSelector
          ? this.#getResult()
          : sources.readKind(group, kind, options),
    }
  }

  #getResult(): ObjectListState {
    if (this.isFallbackLoading) return { state: 'loading' }
    const { state, since, error, namespaces } = this.getStatus()
    if (state === 'loading' || state === 'notServed') return { state }
    if (state === 'unreadable' && error !== null) return { state, error }
    const isFallback = namespaces.length > 0
    return {
      state: 'known',
      // The store of a namespace whose watch has failed is out of date.
      items: this.summaries.filter(
        ({ metadata }) => !isFallback || namespaces.includes(metadata.namespace ?? ''),
      ),
      staleSince: state === 'stale' ? since : null,
      ...(state === 'live' && error && { partialError: error }),
      ...(isFallback && { readIn: namespaces }),
    }
  }
}
