import type { KubeObject } from './object.ts'
import { type Resource, resourceKey } from './resource.ts'

/** An opaque ID built from the kubeconfig path and the context name. */
export type ContextId = string

/** Identifies an object within a context. `namespace` is empty for cluster-scoped kinds. */
export interface ObjectRef {
  readonly resource: Resource
  readonly namespace: string
  readonly name: string
}

/** A unique key within a context. The separator is `|` because RBAC names can contain `:`. */
export function refKey(ref: ObjectRef): string {
  return `${resourceKey(ref.resource)}|${ref.namespace}|${ref.name}`
}

/** Like `refKey`, but the same in every API version. */
export function toObjectKey(ref: ObjectRef): string {
  return refKey({ ...ref, resource: { ...ref.resource, version: '' } })
}

/** Drops the discovery fields of a `ResourceInfo`. */
export function toResource({ group, version, resource }: Resource): Resource {
  return { group, version, resource }
}

export function toRef(resource: Resource, namespace: string, name: string): ObjectRef {
  return { resource: toResource(resource), namespace, name }
}

/** Identifies an object as its manifest does, without API discovery. */
export interface ManifestRef {
  readonly apiVersion: string
  readonly kind: string
  readonly namespace: string
  readonly name: string
}

export function toManifestRef({ apiVersion, kind, metadata }: KubeObject): ManifestRef {
  return { apiVersion, kind, namespace: metadata.namespace ?? '', name: metadata.name }
}

/** `namespace/name`, or only the name of a cluster-scoped object. */
export function namespacedName({ namespace, name }: Pick<ObjectRef, 'namespace' | 'name'>): string {
  return namespace === '' ? name : `${namespace}/${name}`
}

/** The live object that an operation applies to. */
export interface Target {
  readonly ref: ObjectRef
  readonly kind: string
  readonly object: KubeObject
}

export interface ContainerRef {
  readonly namespace: string
  readonly pod: string
  readonly container: string
}
