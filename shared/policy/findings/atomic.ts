import { podTemplatePath } from '#shared/apiserver/request/podTemplates.ts'
import type { KubeObject } from '#shared/kube/index.ts'
import { type Fields, fieldsOf, isMapping, listOf, ownValue, stringOf } from '#shared/kube/index.ts'
import { atomicInKind, atomicInPodSpec } from './atomicPaths.ts'

/** Returns the atomic field paths of a built-in resource. Paths omit list indices. */
function builtInPaths(resource: string): readonly string[] {
  const template = podTemplatePath(resource)
  return [
    ...(template === undefined ? [] : atomicInPodSpec.map(field => [...template, 'spec', field].join('.'))),
    ...(atomicInKind.get(resource) ?? []),
  ]
}

/** Returns the atomic field at or above a path, for a built-in kind or a CRD. Null if none is known. */
export function atomicAt(
  resource: string,
  path: readonly string[],
  definition: KubeObject | null,
): string | null {
  if (definition !== null) return atomicInDefinition(definition, path)
  const paths = new Set(builtInPaths(resource))
  for (let length = 1; length <= path.length; length += 1) {
    const text = path.slice(0, length).join('.')
    if (paths.has(text)) return text
  }
  return null
}

// Lists are atomic by default. Maps and structs are atomic only if marked.
function atomicInDefinition(definition: KubeObject, path: readonly string[]): string | null {
  const versions = listOf(fieldsOf(definition.spec).versions).map(fieldsOf)
  const version = versions.find(each => each.storage === true) ?? versions[0]
  let schema: Fields = fieldsOf(fieldsOf(version?.schema).openAPIV3Schema)
  for (const [at, step] of path.entries()) {
    const next = ownValue(fieldsOf(schema.properties), step)
    if (!isMapping(next)) return null
    const isList = next.type === 'array'
    const isAtomic = isList
      ? !['map', 'set'].includes(stringOf(next['x-kubernetes-list-type']))
      : next['x-kubernetes-map-type'] === 'atomic'
    if (isAtomic) return path.slice(0, at + 1).join('.')
    schema = isList ? fieldsOf(next.items) : next
  }
  return null
}
