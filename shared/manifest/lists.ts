import { isMapping, type KubeObject } from '../kube/index.ts'

/** An object of a text and where it stands in it. */
export interface ManifestObject {
  readonly document: number
  /** In its document: empty, or the way through Lists. */
  readonly path: readonly (string | number)[]
  readonly object: KubeObject
}

/** Lists within Lists that are opened. */
const deepestList = 8

/** The objects of the documents, those in Lists (`kind: List`, `PodList` …) one by one. Each has metadata. */
export function expandLists(
  documents: readonly { readonly index: number; readonly object: KubeObject | null }[],
): readonly ManifestObject[] {
  return documents.flatMap(({ index: document, object: whole }) =>
    objectsIn(whole).flatMap(({ path, object }) =>
      object === null ? [] : [{ document, path, object: { ...object, metadata: object.metadata ?? {} } }],
    ),
  )
}

/** The object itself, or the items of a List; null for an item that is no object. */
export function objectsIn(
  object: KubeObject | null,
  path: ManifestObject['path'] = [],
): readonly { readonly path: ManifestObject['path']; readonly object: KubeObject | null }[] {
  if (!object?.kind.endsWith('List') || !Array.isArray(object.items) || path.length / 2 >= deepestList)
    return [{ path, object }]
  // Items of a PodList, as a server answers it, do not name their kind.
  const type = { apiVersion: object.apiVersion, kind: object.kind.slice(0, -'List'.length) }
  return object.items.flatMap((item: unknown, index) =>
    objectsIn(objectOf(isMapping(item) && item.kind === undefined ? { ...type, ...item } : item), [
      ...path,
      'items',
      index,
    ]),
  )
}

export function objectOf(value: unknown): KubeObject | null {
  const isNamed =
    isMapping(value) && [value.apiVersion, value.kind].every(name => typeof name === 'string' && name !== '')
  return isNamed ? (value as KubeObject) : null
}
