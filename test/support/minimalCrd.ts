import type { KubeObject } from '#shared/kube/index.ts'

/** A cluster-scoped CRD with string fields in its spec. The last version is the storage version. */
export function minimalCrd(group: string, fields: readonly string[], versions = ['v1']): KubeObject {
  const properties = Object.fromEntries(fields.map(name => [name, { type: 'string' }]))
  const schema = { openAPIV3Schema: { type: 'object', properties: { spec: { type: 'object', properties } } } }
  return {
    apiVersion: 'apiextensions.k8s.io/v1',
    kind: 'CustomResourceDefinition',
    metadata: { name: `widgets.${group}` },
    spec: {
      group,
      scope: 'Cluster',
      names: { plural: 'widgets', kind: 'Widget' },
      versions: versions.map(name => ({ name, served: true, storage: name === versions.at(-1), schema })),
    },
  }
}
