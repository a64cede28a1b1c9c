import { podTemplatePath } from '#shared/apiserver/request/podTemplates.ts'
import type { KubeObject } from '#shared/kube/index.ts'
import { type Fields, fieldsOf, isMapping, listOf, ownValue, stringOf } from '#shared/kube/index.ts'
import { atomicPathsByResource, atomicPodSpecPaths } from './atomicPaths.ts'

/** Returns the fields that server-side apply replaces whole instead of merging. Paths omit list indices. */
function builtInPaths(resource: string): readonly string[] {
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
  const paths = new Set(builtInPaths(resource))
  for (let length = 1; length <= path.length; length += 1) {
    const text = path.slice(0, length).join('.')
    if (paths.has(text)) return text
  }
  return null
}

// Lists are atomic by default. Maps and structs are atomic only if marked.
function findAtomicFieldInCrd(crd: KubeObject, path: readonly string[]): string | null {
  const versions = listOf(fieldsOf(crd.spec).versions).map(fieldsOf)
  const version = versions.find(candidate => candidate.storage === true) ?? versions[0]
  let schema: Fields = fieldsOf(fieldsOf(version?.schema).openAPIV3Schema)
  for (const [index, step] of path.entries()) {
    const next = ownValue(fieldsOf(schema.properties), step)
    if (!isMapping(next)) return null
    const isList = next.type === 'array'
    const isAtomic = isList
      ? !['map', 'set'].includes(stringOf(next['x-kubernetes-list-type']))
      : next['x-kubernetes-map-type'] === 'atomic'
    if (isAtomic) return path.slice(0, index + 1).join('.')
    schema = isList ? fieldsOf(next.items) : next
  }
  return null
}
