import type { Fields, Json, JsonObject } from '#shared/kube/index.ts'

export const objectSchema = (properties: Fields, keywords: Fields = {}): Fields => ({
  type: 'object',
  properties,
  ...keywords,
})

/** `v1` is the storage version, unless `fields` says otherwise. */
export const widgetVersion = (name: string, spec: unknown, fields: Fields = {}): Fields => ({
  name,
  served: true,
  storage: name === 'v1',
  schema: { openAPIV3Schema: objectSchema({ spec }) },
  ...fields,
})

export const widgetCrd = (versions: readonly Fields[], spec: Fields = {}): Fields => ({
  apiVersion: 'apiextensions.k8s.io/v1',
  kind: 'CustomResourceDefinition',
  metadata: { name: 'widgets.example.com' },
  spec: {
    group: 'example.com',
    scope: 'Namespaced',
    names: { kind: 'Widget', plural: 'widgets' },
    versions,
    ...spec,
  },
})

export const widget = (
  spec: Json,
  version = 'v1',
  managedFields: readonly JsonObject[] = [],
): JsonObject => ({
  apiVersion: `example.com/${version}`,
  kind: 'Widget',
  metadata: { name: 'a', managedFields },
  spec,
})
