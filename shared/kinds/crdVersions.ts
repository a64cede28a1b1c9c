import { at, type ObjectRef, objectsAt, stringsOf, textAt } from '#shared/kube/index.ts'

export interface CrdVersions {
  /** Every version in the spec, served or not. */
  readonly defined: readonly string[]
  readonly served: readonly string[]
  readonly deprecated: readonly string[]
  /** `status.storedVersions` */
  readonly stored: readonly string[]
  readonly storage: string
}

export function getCrdVersions(crd: unknown): CrdVersions {
  const namesWith = (field: string): readonly string[] =>
    objectsAt(crd, 'spec', 'versions').flatMap(version => (at(version, field) ? textAt(version, 'name') : []))
  return {
    defined: namesWith('name'),
    served: namesWith('served'),
    deprecated: namesWith('deprecated'),
    stored: stringsOf(at(crd, 'status', 'storedVersions')),
    storage: namesWith('storage')[0] ?? '',
  }
}

export function crdRef(name: string): ObjectRef {
  const resource = { group: 'apiextensions.k8s.io', version: 'v1', resource: 'customresourcedefinitions' }
  return { resource, namespace: '', name }
}
