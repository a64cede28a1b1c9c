import { SummaryStore } from '#main/cluster/live/index.ts'
import type { StoreFactory } from '#main/cluster/watch/index.ts'
import { RewriteTracker } from './churn.ts'
import { type GraphResource, type Kind, toGraphResource } from './graphResource.ts'

function createStoreFactory(format: 'objects' | 'metadata'): StoreFactory<SummaryStore<GraphResource>> {
  return {
    format,
    create: (api, { resource }) => {
      const info = api.find(resource)
      let previous: GraphResource | null = null
      let rewrites: RewriteTracker | undefined
      const store: SummaryStore<GraphResource> = new SummaryStore(item => {
        previous = info && item.object && toGraphResource(api, info, item.object, previous)
        if (!previous || !item.object || !store.summaries.has(`${item.namespace}/${item.name}`))
          return previous
        rewrites ??= new RewriteTracker()
        const churn = rewrites.observe(item.object, Date.now())
        return churn === null || previous.churn !== null ? previous : { ...previous, churn }
      })
      return store
    },
  }
}

const objectStoreFactory = createStoreFactory('objects')
const metadataStoreFactory = createStoreFactory('metadata')

/** Kinds watched as metadata only, because their content is large or sensitive and not needed. */
const metadataKindPattern =
  /^(\/(ConfigMap|Secret|ServiceAccount)|apps\/ControllerRevision|rbac\.[^/]+\/(Cluster)?Role|coordination\.k8s\.io\/Lease)$/

export function getStoreFactory(kind: Kind): StoreFactory<SummaryStore<GraphResource>> {
  return metadataKindPattern.test(kind.key) ? metadataStoreFactory : objectStoreFactory
}
