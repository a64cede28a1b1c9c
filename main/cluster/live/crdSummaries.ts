import { fieldsOf, type KubeObject, listAt, type ObjectListState } from '#shared/kube/index.ts'
import { KindWatch, type KindWatchOptions } from './kindWatch.ts'
import type { Sources } from './sources.ts'
import { defineSummaryStore } from './summaryStore.ts'

const group = 'apiextensions.k8s.io'
const kind = 'CustomResourceDefinition'
const withoutSchemas = defineSummaryStore<KubeObject>('objects', ({ object }) => {
  if (object === null) return null
  const versions = listAt(object, 'spec', 'versions').map(version => ({ ...fieldsOf(version), schema: null }))
  const annotations = {
    ...object.metadata.annotations,
    'kubectl.kubernetes.io/last-applied-configuration': '',
  }
  return {
    apiVersion: `${group}/v1`,
    kind,
    metadata: { ...object.metadata, annotations },
    spec: { ...fieldsOf(object.spec), versions },
    status: object.status,
  }
})

/** Watches all CRDs but drops their schemas, which can be a megabyte each. */
export class CrdSummaryWatch extends KindWatch<KubeObject> {
  constructor(options: KindWatchOptions, storeFactory = withoutSchemas) {
    super(options, { group, kind, storeFactory })
  }

  /** Wraps `sources` so that unfiltered CRD queries are served from this watch. */
  wrapSources(sources: Sources): Sources {
    return {
      ...sources,
      readKind: (...query) =>
        query[1] === kind && !query[2]?.fieldSelector ? this.#getResult() : sources.readKind(...query),
    }
  }

  #getResult(): ObjectListState {
    const { state, since, error } = this.getStatus()
    if (state === 'loading' || state === 'notServed') return { state }
    if (state === 'unreadable' && error !== null) return { state, error }
    return {
      state: 'known',
      items: this.summaries,
      staleSince: state === 'stale' ? since : null,
      ...(state === 'live' && error && { partialError: error }),
    }
  }
}
