import type { KubeObject } from '#shared/kube/index.ts'

/** A dry run keeps the stored `resourceVersion`, so caches would mistake its result for the stored object. */
export function withoutResourceVersion(object: KubeObject): KubeObject {
  const { resourceVersion: _version, ...metadata } = object.metadata
  return { ...object, metadata }
}
