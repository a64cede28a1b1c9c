import { fieldsOf, type KubeObject, listAt } from '#shared/kube/index.ts'
import type { KindWatchOptions } from './kindWatch.ts'
import { ReducedObjectWatch } from './reducedObjects.ts'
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
export class CrdSummaryWatch extends ReducedObjectWatch {
  constructor(options: KindWatchOptions, storeFactory = withoutSchemas) {
    super(options, { group, kind, storeFactory })
  }
}
