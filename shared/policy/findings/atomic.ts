import { podTemplatePath } from '#shared/apiserver/request/podTemplates.ts'
import type { KubeObject } from '#shared/kube/index.ts'
import { type Fields, fieldsOf, isMapping, listOf, ownValue, stringOf } from '#shared/kube/index.ts'
import { atomicPathsByResource, atomicPodSpecPaths } from './atomicPaths.ts'

/** Returns the fields that server-side apply replaces whole instead of merging. Paths omit list indices. */
function getBuiltInAtomicPaths(resource: string): readonly string[] {
  const template = podTemplatePath(resource)
  return [
    ...(template === undefined
      ? []
      : atomicPodSpecPaths.map(field => [...template, 'spec', field].join('.'))),
    ...(atomicPathsByResource.get(resource) ?? []),
  ]
}

/** Returns the atomic field at or above a path, for a built-in kind or a CRD. Null if none is known. */
export function findAtomicField(
  resource: string,
  path: readonly string[],
  crd: KubeObject | null,
): string | null {
  if (crd !== null) return findAtomicFieldInCrd(crd, path)
  const paths = new Set(getBuiltInAtomicPaths(resource))
  for (let length = 1; length <= path.length; length += 1) {
    const prefix = path.slice(0, length).join('.')
    if (paths.has(prefix)) return prefix
  }
  return null
}

// Lists are atomic by default. Maps and structs are atomic only if marked.
function findAtomicFieldInCrd(crd: KubeObject, path: readonly string[]): string | null {
  const versions = listOf(fieldsOf(crd.spec).versions).map(fieldsOf)
  const version = versions.find(candidate => candidate.storage === true) ?? versions[0]
  let schema: Fields = fieldsOf(fieldsOf(version?.schema).openAPIV3Schema)
  for (const [index, segment] of path.entries()) {
    const property = ownValue(fieldsOf(schema.properties), segment)
    if (!isMapping(property)) return null
    const isList = property.type === 'array'
    const isAtomic = isList
      ? !['map', 'set'].includes(stringOf(property['x-kubernetes-list-type']))
      : property['x-kubernetes-map-type'] === 'atomic'
    if (isAtomic) return path.slice(0, index + 1).join('.')
    schema = isList ? fieldsOf(property.items) : property
  }
  return null
}
